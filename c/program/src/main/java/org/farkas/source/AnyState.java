package org.farkas.source;

import org.jspecify.annotations.NullMarked;

/**
 * The body of a C++ function, entered with objects whose members have any values. No test can do
 * that, so this entry only serves proofs. It is in {@link SourceModel#sequences}, but neither in
 * the program's text nor in its module.
 */
@NullMarked
public final class AnyState {
  static final String PREFIX = "__farkas_state_";

  private AnyState() {}

  /** The name of a function's entry. */
  public static String nameOf(String function) {
    return PREFIX + function;
  }
}
