package org.farkas.app.project.store;

import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.farkas.app.project.function.Stage;
import org.farkas.base.SourceSpan;
import org.farkas.base.json.RecordJson;
import org.farkas.criteria.Verdict;
import org.farkas.model.OpenReason;
import org.farkas.model.Remedy;
import org.farkas.search.RequiredPrecondition;
import org.jspecify.annotations.NullMarked;

/**
 * What is stored of a function's search besides its tests and certificates. Targets are named by
 * their keys without the file.
 *
 * @param sourceHash of the module when the places in this record were true
 * @param finished whether the search is to get no further pass
 * @param roles by test; empty until the suite of the module is chosen
 * @param stages those that have ended since the last pass
 */
@NullMarked
public record FunctionState(
    int format,
    Fingerprint fingerprint,
    String sourceHash,
    int passes,
    boolean progressed,
    boolean finished,
    boolean foundWithZ3,
    Map<String, Proof> proofs,
    Map<String, Open> open,
    List<RequiredPrecondition> preconditions,
    Map<String, Role> roles,
    List<Stage> stages) {
  public static final int FORMAT = 1;
  public static final String FILE_NAME = "state.json";

  /**
   * An infeasible target, or an open one that a limited number of calls does not reach.
   *
   * @param claim its id in the certificate
   */
  public record Proof(String certificate, String claim) {}

  /**
   * What a test does for the suite of its module.
   *
   * @param kills the keys of the mutants that it is expected to kill
   */
  public record Role(boolean inSuite, List<String> kills) {}

  /** A target that was searched for in vain. */
  public record Open(OpenReason.Kind kind, String text, SourceSpan where, Remedy remedy) {
    /** The verdict again; a place that may have moved is left out. */
    public Verdict.Open verdict(boolean sameSource) {
      OpenReason reason = new OpenReason.Stored(kind, text, remedy);
      return new Verdict.Open(reason, sameSource ? where : SourceSpan.UNKNOWN);
    }
  }

  /** Delivery is the last stage, whichever ones were skipped before it. */
  public Set<Stage> finishedStages() {
    Set<Stage> finished = EnumSet.allOf(Stage.class);
    finished.removeIf(it -> !stages.contains(it) && !stages.contains(Stage.DELIVERY));
    return finished;
  }

  public static Optional<FunctionState> read(Path folder) {
    return RecordJson.read(folder.resolve(FILE_NAME), FunctionState.class)
        .filter(each -> each.format() == FORMAT);
  }
}
