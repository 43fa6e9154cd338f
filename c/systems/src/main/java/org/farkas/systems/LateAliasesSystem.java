package org.farkas.systems;

import java.util.Optional;
import org.farkas.search.UnitTask;
import org.farkas.search.portfolio.Strategy;
import org.farkas.strategy.allpaths.AllPathsOptions;
import org.farkas.strategy.allpaths.AllPathsSearch;
import org.farkas.strategy.allpaths.EarlierPaths;
import org.farkas.strategy.allpaths.PathSink;
import org.jspecify.annotations.NullMarked;

/**
 * Enumeration of all paths, with late aliases.
 *
 * <p>Source: N. Kosmatov, "All-Paths Test Generation for Programs with Internal Aliases" (2008).
 */
@NullMarked
public final class LateAliasesSystem {
  private LateAliasesSystem() {}

  /**
   * Enumerates the paths of a unit.
   *
   * @param strategy replaces symbolic execution if it has an enumerator of its own
   * @param earlier the checkpoint to resume from
   */
  public static AllPathsSearch.Result enumerate(
      UnitTask task,
      AllPathsOptions options,
      PathSink sink,
      Strategy strategy,
      Optional<EarlierPaths> earlier) {
    return new AllPathsSearch(task, options, sink).run(strategy, earlier);
  }
}
