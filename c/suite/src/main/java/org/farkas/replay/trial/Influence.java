package org.farkas.replay.trial;

import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Something outside a test that may differ when the test runs again, and that a trial varies. */
@NullMarked
public enum Influence {
  USER("the user"),
  MACHINE("the machine's processors or name"),
  TIME("the time"),
  CHANCE("random numbers"),
  BUILD_DATE("the date of the build"),
  LINE_NUMBERS("line numbers"),
  FILE_PATHS("the paths of source files"),
  UNINITIALISED("uninitialised variables");

  /** Those that {@code variation.c} varies, in its order. The others need another build. */
  static final List<Influence> AT_RUN_TIME = List.of(USER, MACHINE, TIME, CHANCE);

  private final String words;

  Influence(String words) {
    this.words = words;
  }

  /** Whether a trial draws its values at random. */
  public boolean isSampled() {
    return this == TIME || this == CHANCE;
  }

  /** Names the possible causes of a difference, as in "the time or random numbers". */
  public static String inWords(Collection<Influence> causes) {
    return causes.stream().sorted().map(it -> it.words).collect(Collectors.joining(" or "));
  }
}
