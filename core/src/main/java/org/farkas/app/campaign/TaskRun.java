package org.farkas.app.campaign;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.farkas.app.ScratchFolder;
import org.farkas.base.Budget;
import org.farkas.base.Diagnostic;
import org.farkas.base.SourceSpan;
import org.farkas.base.json.RecordJson;
import org.farkas.job.CrashReport;
import org.farkas.job.ExitStatus;
import org.farkas.job.UserInterface;
import org.farkas.report.Report;
import org.farkas.schedule.Progress;
import org.jspecify.annotations.NullMarked;

/** Runs one task in its child process, and keeps what it tells the user for the driver. */
@NullMarked
public final class TaskRun implements UserInterface {
  private final Path mirror;
  private final List<String> notes = new CopyOnWriteArrayList<>();
  private final List<TaskOutcome.Problem> problems = new CopyOnWriteArrayList<>();

  private TaskRun(Path mirror) {
    this.mirror = mirror;
  }

  /**
   * Writes the result of a task, also of one that fails.
   *
   * @param module runs the module in its language
   */
  public static void run(Path mirror, Path task, Path result, Function<TaskPlace, Record> module)
      throws IOException {
    TaskRun user = new TaskRun(mirror.toRealPath());
    TaskOrder order = TaskArchive.message(task, TaskOrder.class);
    TaskPlace place = new TaskPlace(user.mirror, order, user);
    Path folder = place.of(order.out()).resolve(order.folder());
    String json = "";
    try (ScratchFolder scratch = ScratchFolder.create()) {
      new Toolchain(scratch.path()).check(order);
      // This also removes what an earlier attempt left.
      TaskArchive.unpack(task, folder, TaskArchive.hashesIn(folder));
      json = RecordJson.write(module.apply(place));
    } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
      var _ = user.failed("", e);
    }
    TaskArchive.write(
        result,
        new TaskOutcome(user.notes, user.problems, json),
        json.isEmpty() ? Optional.empty() : Optional.of(folder));
  }

  private String onDriver(String text) {
    return text.replace(mirror + "/", "/");
  }

  @Override
  public ExitStatus failed(String unit, Throwable failure) {
    Diagnostic what = CrashReport.of(failure, List.of());
    StringWriter stack = new StringWriter();
    failure.printStackTrace(new PrintWriter(stack, true));
    SourceSpan where =
        new SourceSpan(onDriver(what.where().file()), what.where().line(), what.where().column());
    problems.add(
        new TaskOutcome.Problem(
            unit,
            new Diagnostic(
                what.category(),
                what.code(),
                where,
                onDriver(what.message()),
                onDriver(what.advice())),
            stack.toString()));
    return ExitStatus.of(what.category());
  }

  @Override
  public void note(String text) {
    notes.add(onDriver(text));
  }

  @Override
  public Progress progress(String unit, Budget budget) {
    return (_, _, _, _) -> {};
  }

  @Override
  public void status(String unit, String text) {}

  @Override
  public void unitDone(Report report, List<Path> written) {}
}
