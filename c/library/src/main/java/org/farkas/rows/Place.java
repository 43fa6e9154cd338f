package org.farkas.rows;

import org.jspecify.annotations.NullMarked;

/**
 * An argument or the result of a step.
 *
 * @param step the id of the step
 * @param part the index of a parameter, or {@link #RESULT}
 */
@NullMarked
public record Place(int step, int part) {
  /** No operation has so many parameters. */
  public static final int RESULT = 40;

  public static final Place NOWHERE = new Place(0, 0);

  public static Place result(int step) {
    return new Place(step, RESULT);
  }

  public boolean isResult() {
    return part == RESULT;
  }
}
