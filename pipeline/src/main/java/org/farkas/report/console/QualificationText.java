package org.farkas.report.console;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.farkas.report.Qualification;
import org.farkas.report.coverage.BoardResult;
import org.farkas.report.coverage.Printable;
import org.jspecify.annotations.NullMarked;

/** The summary of {@code farkas doctor --qualify}. */
@NullMarked
public final class QualificationText {
  private QualificationText() {}

  public static String of(Qualification result) {
    StringBuilder text = new StringBuilder();
    text.append(
        "Self-check on %s with %s\n"
            .formatted(result.board(), BoardResult.describe(result.compiler())));
    Map<String, List<Qualification.Check>> topics =
        result.checks().stream()
            .collect(
                Collectors.groupingBy(
                    Qualification.Check::topic, LinkedHashMap::new, Collectors.toList()));
    topics.forEach(
        (topic, checks) -> {
          List<Qualification.Check> failed =
              checks.stream().filter(Qualification.Check::failed).toList();
          text.append(
              "%-7s %-22s %s\n".formatted(word(checks), topic, Qualification.totalsOf(checks)));
          for (Qualification.Check each : failed) {
            text.append(
                "          %s: expected %s, but: %s\n"
                    .formatted(each.name(), each.expected(), Printable.line(each.actual())));
          }
        });
    if (result.checks().stream()
        .anyMatch(each -> each.result() == Qualification.Result.NOT_APPLICABLE)) {
      text.append(
          "Farkas makes no proofs for this target, so the checks that need one do not apply.\n");
    }
    if (result.checks().stream()
        .anyMatch(each -> each.failed() && each.topic().equals(Qualification.DATA_MODEL))) {
      text.append(
          "If the data model differs, give the target's compiler flags after --, as for"
              + " generate.\n");
    }
    return text.append(
            "The self-check %s: %s.\n"
                .formatted(result.passed() ? "passed" : "FAILED", result.totals()))
        .toString();
  }

  private static String word(List<Qualification.Check> checks) {
    if (checks.stream().anyMatch(Qualification.Check::failed)) {
      return "FAILED";
    }
    return checks.stream().allMatch(each -> each.result() == Qualification.Result.PASSED)
        ? "ok"
        : "partly";
  }
}
