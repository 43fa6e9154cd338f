package org.farkas.strategy.levelling;

import java.util.List;
import org.farkas.search.portfolio.Strategy;
import org.farkas.search.spi.Search;
import org.jspecify.annotations.NullMarked;

/**
 * The parameters of the strategies of this package.
 *
 * @param topPaths K: how many paths of the control-dependence graph compete for each test
 * @param retries a search stops after this many tries in a row that bring nothing
 */
@NullMarked
public record LevellingOptions(int topPaths, int retries) {
  /** The values of the thesis. */
  public static final LevellingOptions DEFAULT = new LevellingOptions(5, 10);

  /** The strategies {@code levelling}, {@code cdg} and {@code levelling-cdg}. */
  public List<Strategy> strategies() {
    Search.Factory levelling =
        (task, confirmer, statistics) -> new LevellingSearch(task, confirmer, statistics, this);
    Search.Factory cdg =
        (task, confirmer, statistics) -> new CdgSearch(task, confirmer, statistics, this);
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
