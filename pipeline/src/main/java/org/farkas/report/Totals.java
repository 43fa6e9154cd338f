package org.farkas.report;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.stream.Stream;
import org.farkas.criteria.Verdict;
import org.jspecify.annotations.NullMarked;

/**
 * Numbers of targets by their verdicts.
 *
 * @param notInSuite covered targets that no test of the delivered suite shows; part of {@code
 *     covered}
 * @param byExistingTests the targets that the project's own tests cover; part of {@code covered}
 */
@NullMarked
public record Totals(
    long all, long covered, long infeasible, long open, long notInSuite, long byExistingTests) {
  static final Totals NONE = new Totals(0, 0, 0, 0, 0, 0);

  public static Totals of(Collection<Report.Item> items) {
    return new Totals(
        items.size(),
        count(items, Verdict.Covered.class),
        count(items, Verdict.Infeasible.class),
        count(items, Verdict.Open.class),
        items.stream().filter(Report.Item::notInSuite).count(),
        items.stream().filter(Report.Item::byExistingTests).count());
  }

  private static long count(Collection<Report.Item> items, Class<? extends Verdict> verdict) {
    return items.stream().map(Report.Item::verdict).filter(verdict::isInstance).count();
  }

  public static Totals sum(Stream<Totals> parts) {
    return parts.reduce(NONE, Totals::plus);
  }

  public Totals plus(Totals other) {
    return new Totals(
        all + other.all,
        covered + other.covered,
        infeasible + other.infeasible,
        open + other.open,
        notInSuite + other.notInSuite,
        byExistingTests + other.byExistingTests);
  }

  /** The targets that the delivered suite adds to the existing tests. */
  public long byGeneratedTests() {
    return inSuite() - byExistingTests;
  }

  /** The targets that a test of the delivered suite, or an existing test, covers. */
  public long inSuite() {
    return covered - notInSuite;
  }

  /** A number of targets as a percentage of all. */
  public BigDecimal percentOfAll(long targets) {
    return percent(targets, all);
  }

  /** The same among the feasible ones; an open target counts as feasible. */
  public BigDecimal percentOfFeasible(long targets) {
    return percent(targets, all - infeasible);
  }

  /** Rounded down to one decimal, so that 100.0 means that none is missing. */
  public static BigDecimal percent(long part, long whole) {
    return BigDecimal.valueOf(whole == 0 ? 1_000 : 1_000 * part / whole, 1);
  }
}
