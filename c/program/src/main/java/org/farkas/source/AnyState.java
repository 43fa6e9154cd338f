package org.farkas.source;

import org.jspecify.annotations.NullMarked;

/**
 * The body of a C++ function, entered with objects whose members have any values. No test can do
 * that, so this entry only serves proofs. It is in {@link SourceModel#sequences}, but neither in
 * the program's text nor in its module.
 */
@NullMarked
public final class AnyState {
  private static final String PREFIX = "__farkas_state_";

  private AnyState() {}

  /** The name of a function's entry. */
  public static String nameOf(String function) {
    return PREFIX + function;
  }

  public static boolean isEntry(String name) {
    return name.startsWith(PREFIX);
  }

  /** The function that an entry runs; any other name itself. */
  public static String runBy(String name) {
    return isEntry(name) ? name.substring(PREFIX.length()) : name;
  }
}
