package org.farkas.app.project.callees;

import org.jspecify.annotations.NullMarked;

/** The values of {@code --callees}: which functions of the project's other files run for real. */
@NullMarked
public enum Callees {
  /** None. */
  STUB,
  /** The default: only the value classes of C++; see {@link ValueClasses}. */
  VALUES,
  /** Constructors, accessors and small helpers; see {@link AutoChoice}. */
  AUTO,
  /** All. */
  REAL;

  /** Whether it links files that are compiled separately. */
  public boolean links() {
    return this == AUTO || this == REAL;
  }
}
