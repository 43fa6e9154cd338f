package org.farkas.job;

import org.farkas.base.Category;

/** How a command ends; the codes are documented in {@code docs/reference/errors.md}. Worst last. */
public enum ExitStatus {
  /** The command has done its job, although targets may be open. */
  DECIDED(0),
  /** The command has run, but a test, a comparison or a requirement has failed. */
  OPEN(1),
  /** The user's input or flags. */
  USER(2),
  /** A construct that is not supported stopped a whole unit. */
  UNSUPPORTED(3),
  /** Disk, memory, container. */
  RESOURCES(5),
  /** A bug of ours. */
  INTERNAL(4),
  /** The user interrupted; what was known was written. */
  INTERRUPTED(130);

  private static final int OPEN_FOR_LAUNCHER = 101;

  private final int code;

  ExitStatus(int code) {
    this.code = code;
  }

  public int code() {
    return code;
  }

  /**
   * The code for the launcher script and the Maven plugin, which translate it back. It is never 1,
   * because the JVM itself exits with 1 if it cannot start or runs out of native memory.
   */
  public int codeForLauncher() {
    return this == OPEN ? OPEN_FOR_LAUNCHER : code;
  }

  public static ExitStatus of(Category category) {
    return switch (category) {
      case USER -> USER;
      case UNSUPPORTED -> UNSUPPORTED;
      case INTERNAL -> INTERNAL;
      case RESOURCES -> RESOURCES;
    };
  }

  /** The worse of two: a command that did several things ends with the worst. */
  public ExitStatus and(ExitStatus other) {
    return compareTo(other) >= 0 ? this : other;
  }
}
