package org.farkas.app.project.function;

import org.jspecify.annotations.NullMarked;

/**
 * The stages of a run, in order. A module and a named function both switch over all of them, so
 * neither can miss a new one. The names are stored in {@code state.json}.
 */
@NullMarked
public enum Stage {
  /** Runs the tests of earlier runs. */
  RESTORE,
  SEARCH,
  /** Does nothing; stored states name it. */
  SEQUENCES,
  /** Tries proofs for any state of an object. */
  PROOFS,
  /** Looks for faults near the chosen tests, and simplifies their inputs. */
  SHRINKING,
  /** Ranks the findings. */
  RANKING,
  STRENGTHENING,
  /** Chooses, writes and tries the suite. */
  DELIVERY
}
