package org.farkas.strategy.levelling;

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
}
