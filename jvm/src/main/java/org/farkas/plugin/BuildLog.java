package org.farkas.plugin;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.farkas.base.Budget;
import org.farkas.base.Diagnostic;
import org.farkas.job.CrashReport;
import org.farkas.job.ExitStatus;
import org.farkas.job.UserInterface;
import org.farkas.report.Report;
import org.farkas.schedule.Progress;
import org.jspecify.annotations.NullMarked;

/** Tells the user in whole lines, for a build tool's log. Each unit shows its first status. */
@NullMarked
final class BuildLog implements UserInterface {
  private final PrintStream out;
  private final Set<String> started = ConcurrentHashMap.newKeySet();

  BuildLog(PrintStream out) {
    this.out = out;
  }

  void print(String lines) {
    out.print(lines);
  }

  @Override
  public Progress progress(String unit, Budget budget) {
    return (_, _, _, _) -> {};
  }

  @Override
  public void status(String unit, String text) {
    if (started.add(unit)) {
      note(text);
    }
  }

  @Override
  public void unitDone(Report report, List<Path> written) {}

  @Override
  public ExitStatus failed(String unit, Throwable failure) {
    Diagnostic problem = CrashReport.of(failure, List.of("mvn"));
    String text =
        problem.printed("error").replace("--allow-uncontained", "-Dfarkas.allowUncontained");
    note((unit.isEmpty() ? "" : unit + ": ") + text);
    return ExitStatus.of(problem.category());
  }

  @Override
  public void note(String text) {
    out.println(text);
  }
}
