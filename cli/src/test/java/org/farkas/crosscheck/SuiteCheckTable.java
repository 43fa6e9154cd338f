package org.farkas.crosscheck;

import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The table that {@code benchmarks/benchmark crosscheck --suites} prints. */
final class SuiteCheckTable {
  static final String HEAD =
      """
      | unit | tests | targets in the suite: seen by gcov | no branch in gcc | not seen | not in the suite | other problems |
      |---|---|---|---|---|---|---|\
      """;

  private SuiteCheckTable() {}

  /** One row with the sums of these checks. */
  static String row(String name, List<SuiteCheck> checks) {
    return Stream.<ToIntFunction<SuiteCheck>>of(
            SuiteCheck::tests,
            SuiteCheck::seen,
            check -> check.targets().explanations(),
            check -> check.targets().differences().size(),
            SuiteCheck::notInSuite,
            check -> check.problems().size())
        .map(column -> Integer.toString(checks.stream().mapToInt(column).sum()))
        .collect(Collectors.joining(" | ", "| " + name + " | ", " |"));
  }

  /** The sums, and each difference. */
  static String end(List<SuiteCheck> checks, boolean explain) {
    StringBuilder text = new StringBuilder(row(checks.size() + " units", checks)).append("\n\n");
    for (SuiteCheck check : checks) {
      if (explain) {
        check
            .targets()
            .explained()
            .forEach(
                (known, list) ->
                    text.append("* %s: %s: %s%n".formatted(check.name(), known, list)));
      }
      check
          .differences()
          .forEach(what -> text.append("* DIFFERS %s: %s%n".formatted(check.name(), what)));
    }
    return text.toString();
  }
}
