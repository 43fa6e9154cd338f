package org.farkas.cli;

import java.io.PrintStream;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import org.farkas.app.c.ClangEngine;
import org.farkas.base.Budget;
import org.farkas.base.DebugLog;
import org.farkas.base.Diagnostic;
import org.farkas.job.CrashReport;
import org.farkas.job.ExitStatus;
import org.farkas.job.RunCosts;
import org.farkas.report.console.Style;

/** The program. */
public final class Main {
  private Main() {}

  /** Runs a command and ends the process with its exit code. */
  public static void main(String[] arguments) {
    Optional<LauncherProcess> launcher = LauncherProcess.find();
    launcher.ifPresent(LauncherProcess::haltWhenKilled);
    Budget budget = Budget.ofMillis(Long.MAX_VALUE);
    Interrupts interrupts = Interrupts.cancelling(budget);
    ExitStatus status = ExitStatus.INTERNAL;
    try {
      status = run(List.of(arguments), budget);
    } catch (RuntimeException | Error e) {
      Diagnostic diagnostic = CrashReport.of(e, List.of(arguments));
      status = ExitStatus.of(diagnostic.category());
      System.err.println("farkas: " + diagnostic.printed("error").strip());
    } finally {
      // Even if the report fails too, the JVM must not end with its own code 1.
      interrupts.finished();
      System.exit(launcher.isPresent() ? status.codeForLauncher() : status.code());
    }
  }

  public static ExitStatus run(List<String> arguments, Budget budget) {
    boolean verbose = !VerboseLog.without(arguments).equals(arguments);
    Style style = TerminalStyle.of(System.console(), System.getenv());
    if (verbose) {
      style = new Style(false, style.columns()); // the log would run into a status line
    }
    PrintWriter err = writer(System.err);
    TerminalConsole console = new TerminalConsole(writer(System.out), err, style, arguments);
    if (verbose) {
      VerboseLog.start(err, console, arguments, System.getenv());
    }
    ExitStatus status = Cli.run(arguments, console, ClangEngine::open, budget);
    RunCosts.writeIfAsked();
    DebugLog.log("exit code %d", status.code());
    return status;
  }

  private static PrintWriter writer(PrintStream stream) {
    return new PrintWriter(stream, false, stream.charset());
  }
}
