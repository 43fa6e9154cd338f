package org.farkas.jvm.agent;

import org.jspecify.annotations.NullMarked;

/**
 * Something that code would do outside the sandbox.
 *
 * @param actor such as "a logger"
 * @param action one of the {@link StopReasons}
 */
@NullMarked
public record SideEffect(String actor, String action) {
  static final String LOGGER = "a logger";

  /**
   * Whether new tests must do without it. No test can avoid a logger, and a setting harms no file.
   */
  public boolean isAvoidable() {
    return !actor.equals(LOGGER) && !action.equals(StopReasons.SETTINGS);
  }

  @Override
  public String toString() {
    return actor + " " + action;
  }
}
