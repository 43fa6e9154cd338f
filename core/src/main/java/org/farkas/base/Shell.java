package org.farkas.base;

import org.jspecify.annotations.NullMarked;

/** Quoting for a POSIX shell. */
@NullMarked
public final class Shell {
  private Shell() {}

  /** One word of a command. */
  public static String word(String word) {
    return word.matches("[A-Za-z0-9_./=+,:@%-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
