package org.farkas.model;

import org.jspecify.annotations.NullMarked;

/** What a trace shows when a run takes an edge of a function's control-flow graph. */
@NullMarked
public sealed interface EdgeLabel {
  /** The function is entered. */
  record Entry() implements EdgeLabel {}

  /** A controlling decision has this outcome. */
  record Outcome(int decision, boolean outcome) implements EdgeLabel {}

  /** A switch selects this label. */
  record Case(int switchId, int caseIndex) implements EdgeLabel {}
}
