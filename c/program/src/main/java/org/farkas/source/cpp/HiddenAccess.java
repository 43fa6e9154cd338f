package org.farkas.source.cpp;

import org.jspecify.annotations.NullMarked;

/** The names of the generated functions through which tests use members that are not public. */
@NullMarked
public final class HiddenAccess {
  /** Calls a protected method, or a handler through its base class. Any subclass could do that. */
  public static final String CALL = "call_protected_";

  public static final String CALL_PRIVATE = "call_private_";
  public static final String SET_PRIVATE = "set_private_";

  /** Ends the name of the selector that is 1 if a test sets the private members of an object. */
  public static final String SELECTOR = "_private_members";

  private HiddenAccess() {}

  public static boolean isGenerated(String function) {
    return function.startsWith(CALL) || isPrivate(function);
  }

  /** Whether only {@code --private-access} allows it. */
  public static boolean isPrivate(String function) {
    return function.startsWith(CALL_PRIVATE) || function.startsWith(SET_PRIVATE);
  }
}
