package org.farkas.app.campaign;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.farkas.base.Budget;
import org.farkas.base.Diagnostic;
import org.farkas.base.OwnedFiles;
import org.farkas.base.SourceSpan;
import org.farkas.base.json.RecordJson;
import org.farkas.job.CrashReport;
import org.farkas.job.ExitStatus;
import org.farkas.job.UserInterface;
import org.farkas.report.Report;
import org.farkas.schedule.Progress;
import org.jspecify.annotations.NullMarked;

/** Runs one task on an executor, and keeps what it tells the user for the driver. */
@NullMarked
final class TaskRun implements UserInterface {
  private final Path mirror;
  private final List<String> notes = new CopyOnWriteArrayList<>();
  private final List<TaskOutcome.Problem> problems = new CopyOnWriteArrayList<>();

  private TaskRun(Path mirror) {
    this.mirror = mirror;
  }

  /**
   * Runs the task in a folder, and writes its result there, also if it fails.
   *
   * @param toolchain of this machine; the tasks of a process share it
   * @param work runs the task in its language
   */
  static void run(Path mirror, Path folder, Toolchain toolchain, Function<TaskPlace, Record> work)
      throws IOException {
    long startNanos = System.nanoTime();
    TaskRun user = new TaskRun(mirror);
    OwnedFiles.addTemporaryFolder(mirror);
    Path task = folder.resolve("task.zip");
    TaskOrder order = TaskArchive.message(task, TaskOrder.class);
    Thread.currentThread().setName(order.name()); // for top -H
    TaskPlace place = new TaskPlace(mirror, order, user);
    Optional<Path> output =
        Optional.of(order.folder())
            .filter(each -> !each.isEmpty())
            .map(place.of(order.out())::resolve);
    String json = "";
    try {
      toolchain.check(order);
      Shipment.unpack(order.files(), mirror);
      if (output.isPresent()) {
        // This also removes what an earlier attempt left.
        TaskArchive.unpack(
            task, place.of(order.out()), order.folder(), TaskArchive.hashesIn(output.get()));
      }
      json = RecordJson.write(work.apply(place));
    } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
      var _ = user.failed("", e);
    }
    Thread.currentThread().setName("idle");
    Path part = folder.resolve("result.part");
    TaskArchive.write(
        part,
        new TaskOutcome(
            user.notes, user.problems, json, (System.nanoTime() - startNanos) / 1_000_000),
        json.isEmpty() ? Optional.empty() : output);
    Files.move(part, folder.resolve("result.zip"), StandardCopyOption.ATOMIC_MOVE);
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
