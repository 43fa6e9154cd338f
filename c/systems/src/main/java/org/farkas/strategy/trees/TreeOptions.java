package org.farkas.strategy.trees;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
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
}
