package org.farkas.report.coverage;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.farkas.report.Untested;
import org.jspecify.annotations.NullMarked;

/**
 * Code that a project run has not tested.
 *
 * @param criteria those of the run
 * @param justification empty if there is none
 */
@NullMarked
public record Omission(Untested code, List<String> criteria, String justification) {
  private static final String KIND = "not tested";

  public Status status() {
    return justification.isEmpty() ? Status.OPEN : Status.JUSTIFIED;
  }

  /** Its first line. */
  public int line() {
    return Math.max(1, code.line());
  }

  /** Its targets, so that every format counts them. Only their number is known. */
  public Site site(String id) {
    String name = code.function().isEmpty() ? "(whole file)" : code.function();
    List<TargetResult> targets =
        LongStream.rangeClosed(1, code.targets()).mapToObj(each -> target(name, each)).toList();
    return new Site(id, name, KIND, line(), 0, name, targets, Optional.empty());
  }

  private TargetResult target(String name, long number) {
    Set<String> own =
        criteria.stream()
            .filter(each -> number <= code.targetsOf(each))
            .collect(Collectors.toSet());
    return new TargetResult(
        "",
        KIND,
        line(),
        0,
        name,
        code.targets() == 1 ? "" : "target %d of %d".formatted(number, code.targets()),
        "",
        false,
        own,
        status(),
        new TestList(List.of()),
        Explanation.of("not tested: " + code.reason(), "", justification),
        Optional.empty(),
        false,
        List.of());
  }
}
