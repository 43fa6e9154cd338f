package org.farkas.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.text.MessageFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.ResourceBundle;
import org.farkas.base.DebugLog;
import org.farkas.job.CrashReport;
import org.farkas.job.Secrets;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Writes the {@link DebugLog} of {@code --verbose}. Every line has the same prefix. */
@NullMarked
final class VerboseLog implements System.Logger {
  static final String OPTION = "--verbose";

  private final long startNanos = System.nanoTime();
  private final PrintWriter err;
  private final TerminalConsole console;
  private final Secrets secrets;

  private VerboseLog(PrintWriter err, TerminalConsole console, Secrets secrets) {
    this.err = err;
    this.console = console;
    this.secrets = secrets;
  }

  /**
   * The arguments without the option. No command sees it, so it cannot change a result or prevent
   * its reuse.
   */
  static List<String> without(List<String> arguments) {
    List<String> rest = new ArrayList<>(arguments);
    int end = rest.indexOf("--");
    rest.subList(0, end < 0 ? rest.size() : end).removeAll(List.of(OPTION));
    return rest;
  }

  /** Turns the log on. It takes the console's lock, so that their lines do not mix. */
  static void start(
      PrintWriter err,
      TerminalConsole console,
      List<String> arguments,
      Map<String, String> environment) {
    DebugLog.sendTo(new VerboseLog(err, console, new Secrets(arguments, environment)));
    DebugLog.log("%s", CrashReport.header(arguments));
  }

  @Override
  public String getName() {
    return "org.farkas";
  }

  @Override
  public boolean isLoggable(Level level) {
    return true;
  }

  @Override
  public void log(
      Level level, @Nullable ResourceBundle bundle, String message, @Nullable Throwable thrown) {
    StringWriter text = new StringWriter().append(message);
    if (thrown != null) {
      thrown.printStackTrace(new PrintWriter(text.append(": ")));
    }
    String prefix =
        String.format(
            Locale.ROOT,
            "farkas: debug: %.3f [%s] ",
            (System.nanoTime() - startNanos) / 1e9,
            Thread.currentThread().getName());
    // The output of a tool or of the code under test must not control the terminal.
    String shown = secrets.hiddenIn(text.toString()).replaceAll("[\\p{Cc}&&[^\\t\\n]]", "?");
    synchronized (console) {
      shown.lines().forEach(line -> err.println(prefix + line));
      err.flush();
    }
  }

  @Override
  public void log(
      Level level, @Nullable ResourceBundle bundle, String format, Object @Nullable ... values) {
    String message = values == null ? format : MessageFormat.format(format, values);
    log(level, bundle, message, (Throwable) null);
  }
}
