package org.farkas.strategy.trees;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.farkas.search.portfolio.Strategy;
import org.farkas.search.spi.Search;
import org.jspecify.annotations.NullMarked;

/**
 * The options of the strategy {@code trees}.
 *
 * @param maxRepeats the largest k
 * @param loopCounts by the line of a loop's condition, the loop's number of iterations
 * @param exportFolder where the integer programs are written
 */
@NullMarked
public record TreeOptions(
    Backend backend,
    int maxRepeats,
    Map<Integer, Integer> loopCounts,
    Optional<Path> exportFolder) {
  public static final TreeOptions DEFAULT =
      new TreeOptions(Backend.MILP, 8, Map.of(), Optional.empty());

  public TreeOptions {
    loopCounts = Map.copyOf(loopCounts);
  }

  /** What solves the condition of a tree. */
  public enum Backend {
    MILP,
    SMT
  }

  /** The strategy with these options. It uses no random inputs. */
  public Strategy strategy() {
    // A route may search one function several times; its programs go into one folder.
    Map<String, ProgramExport> exports = new ConcurrentHashMap<>();
    Search.Factory search =
        (task, confirmer, statistics) ->
            new TreeSearch(
                task,
                confirmer,
                statistics,
                this,
                exportFolder.map(
                    folder ->
                        exports.computeIfAbsent(
                            task.function().name(), name -> new ProgramExport(folder, name))));
    return new Strategy("trees", List.of(search), Strategy.RandomUse.NEVER);
  }
}
