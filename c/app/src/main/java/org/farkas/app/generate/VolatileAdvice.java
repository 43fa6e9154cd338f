package org.farkas.app.generate;

import java.util.HashSet;
import java.util.Set;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.report.Report;

/** Tells of {@code --volatile-reads} where it may decide more. */
public final class VolatileAdvice {
  private VolatileAdvice() {}

  /**
   * Whether something in a unit that reads volatile objects is left that they may decide: open
   * targets, and those that only runs reach which go wrong, as loops do that wait for ever.
   */
  public static boolean fits(Report report) {
    Set<String> clean = new HashSet<>();
    report.tests().stream()
        .filter(Report.TestEntry::clean)
        .forEach(test -> clean.addAll(test.covers()));
    return report.paths().isEmpty()
        && report.items().stream()
            .anyMatch(
                item ->
                    switch (item.verdict()) {
                      case Verdict.Covered _ ->
                          item.kind() != Target.Kind.PAIR && !clean.contains(item.id());
                      case Verdict.Infeasible _ -> false;
                      case Verdict.Open _ -> true;
                    });
  }

  public static String of(String function) {
    return function
        + ": in tests, volatile and atomic objects change only when the program writes to them;"
        + " try --volatile-reads 4 to let volatile numbers change between reads";
  }
}
