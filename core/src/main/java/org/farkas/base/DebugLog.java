package org.farkas.base;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The log for bug reports. It is off until the program that hosts Farkas gives it a {@link Logger}.
 *
 * <p>Do not use {@link System#getLogger} instead. Without a {@link System.LoggerFinder} it starts
 * {@code java.util.logging}, which is slow. A finder would be on the class path of the JVMs that
 * run Java subjects, and would change what their own loggers do.
 */
@NullMarked
public final class DebugLog {
  private static volatile @Nullable Logger logger;

  private DebugLog() {}

  /** Sends all messages of this process to a logger; null turns the log off. */
  public static void sendTo(@Nullable Logger target) {
    logger = target;
  }

  /** For messages whose arguments are expensive to compute. */
  public static boolean isOn() {
    return logger != null;
  }

  /** Logs a message in the format of {@link String#format}. */
  @SuppressWarnings("AnnotateFormatMethod") // the annotation would be a new dependency
  public static void log(String format, @Nullable Object... arguments) {
    Logger target = logger;
    if (target != null) {
      target.log(Level.DEBUG, String.format(Locale.ROOT, format, arguments));
    }
  }

  /** Logs a failure with its stack trace. A {@link DiagnosticException} has logged itself. */
  public static void failure(String what, Throwable failure) {
    if (!(failure instanceof DiagnosticException)) {
      trace(what, failure);
    }
  }

  static void trace(String what, Throwable failure) {
    Logger target = logger;
    if (target != null) {
      target.log(Level.DEBUG, what, failure);
    }
  }
}
