package org.farkas.library.engine;

import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** Why the search discards a run. {@code faults.h} has the same names. */
@NullMarked
public enum LossCause {
  /** It needs more files, objects or checks than a test may have. */
  LIMIT,
  /** Ordinary calls end in a fault after which the library cannot go on. */
  FAULT,
  /** It passes a fault that the user does not tolerate. */
  PASSED_FAULT,
  /** It faults after calls that the interface probably forbids. */
  MISUSE,
  ASSERTION,
  CRASH,
  TOO_LONG,
  MEMORY,
  /** The library ends the process. */
  EXIT,
  /** No call frees what it has allocated. */
  LEAK,
  /** Its results depend on addresses, or on memory that is not initialised. */
  UNSTABLE,
  SYSTEM_CALL,
  OUTSIDE_PATH,
  /** It needs files, but writes cannot be confined or the suite cannot have a folder. */
  NO_FOLDER,
  STANDARD_STREAM,
  MISSING_FUNCTION;

  /** Its name in {@code project.json}. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
