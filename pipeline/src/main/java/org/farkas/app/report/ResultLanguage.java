package org.farkas.app.report;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.model.OpenReason;
import org.farkas.model.Remedy;
import org.farkas.model.RunFault;
import org.farkas.report.coverage.Proof;
import org.jspecify.annotations.NullMarked;

/** What only its language can say about one stored result. */
@NullMarked
public interface ResultLanguage {
  /** The advice if no option helps. */
  String JUSTIFY = "a test of your own, or a justification in farkas.yaml";

  /** How the advice starts for a target that only tests outside the suite reach. */
  String OTHER_TEST = "a longer --budget to find another test; or fix the fault";

  /** The advice for a mutant that survives. */
  String STRONGER_TEST =
      "a test of your own that fails on this change; if no test can, a justification in"
          + " farkas.yaml";

  /** Chooses the language of a result. */
  @FunctionalInterface
  interface Choice {
    ResultLanguage of(String language, Path folder, JsonNode result);
  }

  /**
   * What a result was made from.
   *
   * @param sourceHash of the tested file
   * @param roots the folders from which relative paths may start, the most likely first
   * @param options those that {@code result.json} does not name
   * @param flags an array of compiler flags or class path entries; a missing node if not recorded
   */
  record Origin(
      Optional<String> sourceHash, List<Path> roots, List<String> options, JsonNode flags) {}

  Origin origin();

  /**
   * The headers and other files that were compiled with the tested one.
   *
   * @param hashes by file, its SHA-256 when it was tested
   * @param problem why they are unknown, as a sentence; or empty
   */
  record Dependencies(Map<String, String> hashes, String problem) {
    public static final Dependencies NONE = new Dependencies(Map.of(), "");
  }

  /** This may have to compile the source. */
  default Dependencies dependencies() {
    return Dependencies.NONE;
  }

  /** The option that may cover an open target. It must be one that the result's run accepts. */
  String advice(OpenReason.Kind kind, Remedy remedy);

  /** The same for a target that only tests outside the suite reach. */
  String advice(RunFault.Kind fault);

  /** The code of a stored test; empty if reports are to list its inputs. */
  default Optional<String> source(JsonNode test) {
    return Optional.empty();
  }

  /** How a certificate argues; empty if it is missing or damaged. */
  default Optional<String> argument(Path certificate) {
    return Optional.empty();
  }

  /** Checks a claim of the certificate with this id in a function's folder. */
  default Proof.Check check(Path function, String id, String target) {
    return Proof.Check.NOT_RUN;
  }
}
