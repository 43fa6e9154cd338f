package org.farkas.app.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.base.json.RecordJson;
import org.farkas.report.coverage.Proof;
import org.jspecify.annotations.NullMarked;

/** Reads the certificates of infeasible targets, and has their language check them. */
@NullMarked
final class Proofs {
  private final Path out;
  private final Predicate<Path> checked;
  private final Map<Path, Optional<String>> arguments = new HashMap<>();
  private final Map<Path, Proof.Check> answers = new HashMap<>();

  /**
   * Creates a reader.
   *
   * @param checked whether the certificates in a result's folder are to be checked
   */
  Proofs(Path out, Predicate<Path> checked) {
    this.out = out;
    this.checked = checked;
  }

  /** The proofs of an infeasible item. In a module, their names start with a function's folder. */
  Stream<Proof> of(StoredUnit unit, JsonNode item) {
    return Stream.of(item.path("certificate").asText("").split(", ", -1))
        .map(name -> proof(unit, name.replace('\0', '?'), item.path("id").asText()));
  }

  private Proof proof(StoredUnit unit, String name, String target) {
    int slash = name.lastIndexOf('/');
    Path folder = unit.folder().resolve("./" + name.substring(0, slash + 1));
    String id = name.substring(slash + 1);
    Path file = folder.resolve("certificates/" + id + ".json");
    Optional<String> argument = arguments.computeIfAbsent(file, unit.language()::argument);
    return new Proof(
        out.relativize(file).normalize().toString(),
        argument.orElse("The argument cannot be shown."),
        argument.isEmpty()
            ? Proof.Check.failed("the certificate is missing or damaged")
            : checked.test(unit.folder()) ? unit.language().check(folder, id, target) : kept(file));
  }

  /** The answer that the checker gave when the certificate was made. */
  private Proof.Check kept(Path file) {
    return answers.computeIfAbsent(
        file,
        _ ->
            RecordJson.tree(file).at("/checked/solver") instanceof TextNode solver
                ? Proof.Check.confirmed("confirmed by " + solver.asText() + " during generate")
                : Proof.Check.NOT_RUN);
  }
}
