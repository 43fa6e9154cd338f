package org.farkas.search.portfolio;

import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.farkas.search.StrategyResult;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.spi.PathEnumerator;
import org.farkas.search.spi.Search;
import org.farkas.solve.chain.SolverStatistics;
import org.jspecify.annotations.NullMarked;

/**
 * A named combination of searches, with their options already applied.
 *
 * @param name the value of {@code --strategy}, also written to the result
 * @param paths its own search for the path criteria; if empty, they use symbolic execution
 * @param exports whether its searches write files for the user, so that none may be skipped
 */
@NullMarked
public record Strategy(
    String name,
    List<Search.Factory> searches,
    RandomUse random,
    Optional<PathEnumerator> paths,
    boolean exports) {
  public Strategy {
    searches = List.copyOf(searches);
  }

  /** A strategy that writes no files. */
  public Strategy(
      String name,
      List<Search.Factory> searches,
      RandomUse random,
      Optional<PathEnumerator> paths) {
    this(name, searches, random, paths, false);
  }

  /** A strategy for targets only. */
  public Strategy(String name, List<Search.Factory> searches, RandomUse random) {
    this(name, searches, random, Optional.empty());
  }

  /** When boundary and random inputs are tried. */
  public enum RandomUse {
    /** Before the searches start, and whenever they stall. */
    FIRST,
    /** Only when the searches stall. */
    ON_STALL,
    /** Never, so that the results are those of the searches alone. */
    NEVER
  }

  /** Runs the searches on one unit. Without initial random inputs they share one worker. */
  public StrategyResult run(UnitTask task, int workers) {
    return run(task, workers, (_, _) -> {});
  }

  /** The same, with a step after the searches that may confirm more tests. */
  public StrategyResult run(
      UnitTask task, int workers, BiConsumer<Confirmer, SolverStatistics> afterwards) {
    return new Portfolio(task, searches, random == RandomUse.FIRST ? workers : 1)
        .run(random, afterwards);
  }
}
