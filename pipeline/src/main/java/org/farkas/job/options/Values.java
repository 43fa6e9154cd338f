package org.farkas.job.options;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.base.Diagnostic;
import org.farkas.base.DiagnosticException;
import org.farkas.base.SourceSpan;
import org.jspecify.annotations.NullMarked;

/** Reads the values of options; see {@link Option#parse}. */
@NullMarked
public final class Values {
  private static final Pattern DURATION = Pattern.compile("(\\d{1,9})(ms|s|m|h)");
  private static final long MAX_MILLIS = 7L * 24 * 60 * 60 * 1000;

  private Values() {}

  static int intValue(String text) {
    try {
      return Integer.parseInt(text);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("'" + text + "' is not an int", e);
    }
  }

  static long longValue(String text) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("'" + text + "' is not a long", e);
    }
  }

  /** Reads {@code 500ms}, {@code 60s}, {@code 2m} or {@code 1h}. */
  public static long millis(String text) {
    Matcher matcher = DURATION.matcher(text);
    if (!matcher.matches()) {
      throw new IllegalArgumentException(
          "'" + text + "' is not a duration; write 500ms, 60s, 2m or 1h");
    }
    long unitMillis =
        switch (matcher.group(2)) {
          case "ms" -> 1;
          case "s" -> 1000;
          case "m" -> 60_000;
          default -> 3_600_000;
        };
    long millis = Long.parseLong(matcher.group(1)) * unitMillis;
    if (millis == 0 || millis > MAX_MILLIS) {
      throw new IllegalArgumentException("'" + text + "' is not between 1ms and 168h");
    }
    return millis;
  }

  public static Path path(String name) {
    if (name.isBlank()) {
      throw DiagnosticException.user("bad-path", "the file name is empty", "");
    }
    try {
      return Path.of(name);
    } catch (InvalidPathException e) {
      throw DiagnosticException.user("bad-path", "invalid file name: " + e.getMessage(), "");
    }
  }

  /** Returns the value of an option if it is in a range, and refuses it otherwise. */
  public static int between(Option<Integer> option, int value, int least, int most) {
    if (value < least || value > most) {
      throw bad("%s must be between %d and %d".formatted(option, least, most), "");
    }
    return value;
  }

  /** The same error at a place of {@code farkas.yaml}. */
  public static DiagnosticException at(SourceSpan where, DiagnosticException problem) {
    Diagnostic what = problem.diagnostic();
    return new DiagnosticException(
        new Diagnostic(what.category(), what.code(), where, what.message(), what.advice()));
  }

  /** The error for a value, or a combination of values, that is not allowed. */
  public static DiagnosticException bad(String message, String advice) {
    return DiagnosticException.user("bad-option", message, advice);
  }
}
