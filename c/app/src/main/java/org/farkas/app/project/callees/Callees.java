package org.farkas.app.project.callees;

import org.jspecify.annotations.NullMarked;

/** The values of {@code --callees}: which functions of the project's other files run for real. */
@NullMarked
public enum Callees {
  /** None. */
  STUB,
  /** Constructors, accessors and small helpers; see {@link AutoChoice}. */
  AUTO,
  /** All. */
  REAL
}
