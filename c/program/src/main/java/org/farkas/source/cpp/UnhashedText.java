package org.farkas.source.cpp;

import org.jspecify.annotations.NullMarked;

/**
 * The parts of an instrumented C++ text that its hashes leave out: Farkas's run-time code, stubs
 * and entries. They follow from the rest of the text and from the {@link CppOptions}.
 */
@NullMarked
public final class UnhashedText {
  /** All that follows it is left out. */
  public static final String REST = "\n/* farkas: the rest is not hashed */\n";

  /** The implicit return of {@code main}. */
  public static final String RETURN_ZERO = " /* farkas: not hashed */ return 0; ";

  private UnhashedText() {}

  /** The text without these parts. */
  public static String removed(String text) {
    int rest = text.lastIndexOf(REST);
    return rest < 0 ? text : text.substring(0, rest).replace(RETURN_ZERO, "");
  }
}
