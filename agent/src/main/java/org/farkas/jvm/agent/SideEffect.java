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
  @Override
  public String toString() {
    return actor + " " + action;
  }
}
