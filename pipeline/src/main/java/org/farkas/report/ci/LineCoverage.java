package org.farkas.report.ci;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.farkas.report.coverage.Site;
import org.farkas.report.coverage.Status;
import org.farkas.report.coverage.TargetResult;
import org.farkas.report.coverage.TestCase;
import org.farkas.report.coverage.TruthTable;
import org.jspecify.annotations.NullMarked;

/**
 * A line with targets, as coverage viewers count it. Infeasible and justified targets are left out,
 * so that a suite that covers all the rest reaches 100 %.
 *
 * @param hits how many tests of the suite are known to execute it
 * @param branches for each target other than statements, entries and mutants, how many tests cover
 *     it
 */
@NullMarked
record LineCoverage(int line, long hits, List<Long> branches) {
  private static final Set<String> NO_BRANCHES = Set.of("statement", "entry", "mutant");

  /** The lines of some sites, in order. */
  static List<LineCoverage> of(List<Site> sites) {
    SortedMap<Integer, List<TargetResult>> targets = new TreeMap<>();
    Map<Integer, List<TestCase>> evaluating = new HashMap<>();
    for (Site site : sites) {
      for (TargetResult each : site.targets()) {
        // A kill shows that a line is executed, but a survivor does not show the opposite.
        boolean tells = each.mutant() ? each.status() == Status.COVERED : each.status().counts();
        if (tells && each.line() > 0) {
          targets.computeIfAbsent(each.line(), _ -> new ArrayList<>()).add(each);
        }
      }
      site.table().ifPresent(table -> addEvaluations(table, evaluating));
    }
    List<LineCoverage> lines = new ArrayList<>();
    targets.forEach(
        (line, own) -> {
          long tests =
              Stream.concat(
                      own.stream().flatMap(each -> each.tests().inSuite()),
                      evaluating.getOrDefault(line, List.of()).stream())
                  .map(TestCase::number)
                  .distinct()
                  .count();
          List<Long> branches =
              own.stream()
                  .filter(each -> !NO_BRANCHES.contains(each.kind()))
                  .map(LineCoverage::hits)
                  .toList();
          lines.add(new LineCoverage(line, tests, branches));
        });
    return lines;
  }

  /** A test can evaluate a condition without covering one of its targets. */
  private static void addEvaluations(TruthTable table, Map<Integer, List<TestCase>> evaluating) {
    for (TruthTable.Row row : table.rows()) {
      for (int i = 0; i < Math.min(row.values().length(), table.columns().size()); i++) {
        if (row.values().charAt(i) != '-') {
          evaluating
              .computeIfAbsent(table.columns().get(i).line(), _ -> new ArrayList<>())
              .addAll(row.tests().inSuite().toList());
        }
      }
    }
  }

  static long hits(TargetResult target) {
    return target.status() == Status.COVERED ? Math.max(1, target.tests().inSuite().count()) : 0;
  }

  LineCoverage withHits(long others) {
    return new LineCoverage(line, others, branches);
  }

  long coveredBranches() {
    return branches.stream().filter(each -> each > 0).count();
  }

  /** The sums of some lines. */
  record Sum(long lines, long coveredLines, long branches, long coveredBranches) {
    static Sum of(List<LineCoverage> lines) {
      return new Sum(
          lines.size(),
          lines.stream().filter(each -> each.hits() > 0).count(),
          lines.stream().mapToLong(each -> each.branches().size()).sum(),
          lines.stream().mapToLong(LineCoverage::coveredBranches).sum());
    }
  }
}
