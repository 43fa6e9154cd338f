package org.farkas.app.qualify;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import org.farkas.model.Remedy;
import org.farkas.report.Qualification;
import org.farkas.report.Qualification.Check;
import org.jspecify.annotations.NullMarked;

/** Compares the result of a program with its known verdicts. */
@NullMarked
final class VerdictChecks {
  static final String INFEASIBLE = "infeasible";
  private static final String COVERED = "covered";

  /** Open only because Farkas cannot model the board, such as one with a 16-bit {@code int}. */
  private static final String NO_PROOFS = "open: no proofs for this target processor";

  private VerdictChecks() {}

  /** One check for each expectation, and a failed one for each target that has none. */
  static List<Check> of(KnownProgram program, JsonNode result) {
    SequencedMap<String, String> targets = new LinkedHashMap<>();
    for (JsonNode item : result.path("items")) {
      String verdict = verdict(item);
      if (!item.path("kind").asText().equals("entry") || !verdict.equals(COVERED)) {
        targets.merge(
            "`%s` %s".formatted(item.path("text").asText(), item.path("outcome").asText()),
            verdict,
            (one, other) -> one + " and " + other);
      }
    }
    Map<String, String> others = rowsAndFindings(result);
    List<Check> checks = new ArrayList<>();
    for (KnownProgram.Expectation each : program.expectations()) {
      String actual =
          Objects.requireNonNullElse(
              targets.remove(each.subject()), others.getOrDefault(each.subject(), "absent"));
      String name = program.file() + ": " + each.subject();
      checks.add(
          each.verdict().equals(INFEASIBLE) && actual.equals(NO_PROOFS)
              ? new Check(
                  each.topic(), name, INFEASIBLE, actual, Qualification.Result.NOT_APPLICABLE)
              : Check.of(each.topic(), name, each.verdict(), actual));
    }
    targets.forEach(
        (subject, verdict) ->
            checks.add(
                Check.of("other targets", program.file() + ": " + subject, "absent", verdict)));
    return checks;
  }

  private static String verdict(JsonNode item) {
    if (item.path("notInSuite").asBoolean()) {
      return "not in suite";
    }
    if (item.at("/remedy/kind").asText().equals(Remedy.Kind.TARGET.name())) {
      return NO_PROOFS;
    }
    return item.path("verdict").asText()
        + (item.hasNonNull("reason") ? ": " + item.path("reason").asText() : "");
  }

  private static Map<String, String> rowsAndFindings(JsonNode result) {
    Map<String, String> found = new HashMap<>();
    for (JsonNode decision : result.path("decisions")) {
      for (JsonNode row : decision.path("rows")) {
        found.put(
            "`%s` row %s".formatted(decision.path("text").asText(), row.path("values").asText()),
            COVERED);
      }
    }
    result
        .path("findings")
        .forEach(it -> found.put("finding " + it.path("kind").asText(), "found"));
    return found;
  }
}
