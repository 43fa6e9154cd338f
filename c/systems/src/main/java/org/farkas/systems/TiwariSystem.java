package org.farkas.systems;

import java.util.List;
import org.farkas.search.portfolio.Strategy;
import org.farkas.search.spi.Search;
import org.farkas.strategy.levelling.CdgSearch;
import org.farkas.strategy.levelling.LevellingOptions;
import org.farkas.strategy.levelling.LevellingSearch;
import org.farkas.strategy.levelling.LevellingThenCdg;
import org.jspecify.annotations.NullMarked;

/**
 * Levelling, and search by control dependence.
 *
 * <p>Source: S. Tiwari, "Automatic Generation of Test Cases for High MCDC Coverage" (IIT Kanpur,
 * 2014).
 */
@NullMarked
public final class TiwariSystem {
  private TiwariSystem() {}

  /** The strategies {@code levelling}, {@code cdg} and {@code levelling-cdg}. */
  public static List<Strategy> strategies(LevellingOptions options) {
    Search.Factory levelling =
        (task, confirmer, statistics) -> new LevellingSearch(task, confirmer, statistics, options);
    Search.Factory cdg =
        (task, confirmer, statistics) -> new CdgSearch(task, confirmer, statistics, options);
    Search.Factory both =
        (task, confirmer, statistics) ->
            new LevellingThenCdg(
                task,
                levelling.open(task, confirmer, statistics),
                cdg.open(task, confirmer, statistics));
    return List.of(alone("levelling", levelling), alone("cdg", cdg), alone("levelling-cdg", both));
  }

  private static Strategy alone(String name, Search.Factory search) {
    return new Strategy(name, List.of(search), Strategy.RandomUse.NEVER);
  }
}
