package org.farkas.report.ci;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.report.coverage.Site;
import org.farkas.report.coverage.Status;
import org.farkas.report.coverage.TargetResult;
import org.jspecify.annotations.NullMarked;

/**
 * The MC/DC of one condition.
 *
 * @param whenTrue how many tests of the suite show that it decides when it is true
 * @param whenFalse the same when it is false
 */
@NullMarked
record ConditionCoverage(int line, String text, long whenTrue, long whenFalse) {
  private static final String MASKING = "mcdc";
  private static final String UNIQUE_CAUSE = "mcdc-unique-cause";

  /** The conditions of some sites that have MC/DC targets, by line. */
  static SortedMap<Integer, List<ConditionCoverage>> of(List<Site> sites) {
    return sites.stream()
        .flatMap(ConditionCoverage::of)
        .collect(Collectors.groupingBy(ConditionCoverage::line, TreeMap::new, Collectors.toList()));
  }

  private static Stream<ConditionCoverage> of(Site site) {
    boolean masking = site.targets().stream().anyMatch(each -> each.criteria().contains(MASKING));
    return site.targets().stream()
        .filter(each -> !each.condition().isEmpty() && each.line() > 0)
        .filter(each -> each.criteria().contains(masking ? MASKING : UNIQUE_CAUSE))
        .collect(
            Collectors.groupingBy(TargetResult::condition, LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream()
        .flatMap(targets -> ofTargets(targets).stream());
  }

  /**
   * lcov always counts both values of a condition. So one with an infeasible or justified value is
   * left out, unless its other value still needs a test.
   */
  private static Optional<ConditionCoverage> ofTargets(List<TargetResult> targets) {
    boolean allCount = targets.stream().allMatch(each -> each.status().counts());
    boolean needsTest =
        targets.stream()
            .anyMatch(each -> each.status().counts() && each.status() != Status.COVERED);
    TargetResult first = targets.getFirst();
    return allCount || needsTest
        ? Optional.of(
            new ConditionCoverage(
                first.line(),
                first.text(),
                hitsExcept("false", targets),
                hitsExcept("true", targets)))
        : Optional.empty();
  }

  /** A unique-cause pair has neither outcome, and counts for both values. */
  private static long hitsExcept(String outcome, List<TargetResult> targets) {
    return targets.stream()
        .filter(each -> !each.outcome().equals(outcome))
        .mapToLong(LineCoverage::hits)
        .max()
        .orElse(0);
  }
}
