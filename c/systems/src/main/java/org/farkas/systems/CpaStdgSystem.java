package org.farkas.systems;

import java.util.List;
import org.farkas.search.portfolio.Strategy;
import org.farkas.search.spi.LateSearch;
import org.farkas.search.spi.Search;
import org.farkas.strategy.bounded.BoundedSearch;
import org.farkas.strategy.constraints.ConstraintSearch;
import org.farkas.strategy.explore.ExploreSearch;
import org.farkas.strategy.intervals.IntervalSearch;
import org.farkas.strategy.refine.InvariantSearch;
import org.jspecify.annotations.NullMarked;

/**
 * CPA-STDG: test data from a constraint model of the whole program.
 *
 * <p>Source: A. Sakti, "Automatic Test Data Generation Using Constraint Programming and Search
 * Based Software Engineering Techniques" (PhD thesis, 2014).
 */
@NullMarked
public final class CpaStdgSystem {
  static final List<List<Search.Factory>> PROVERS =
      List.of(
          List.of(IntervalSearch::new, ExploreSearch::new),
          List.of(BoundedSearch::new, LateSearch.after(150, InvariantSearch::new)));

  private CpaStdgSystem() {}

  /** The constraint search, with the provers that get the targets for which it has no solution. */
  public static Strategy strategy() {
    return ConstraintSearch.strategy(PROVERS);
  }
}
