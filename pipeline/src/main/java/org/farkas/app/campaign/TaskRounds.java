package org.farkas.app.campaign;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.farkas.base.Budget;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.job.UserInterface;
import org.farkas.job.project.Cluster;
import org.jspecify.annotations.NullMarked;

/** Gives tasks to Spark's driver, one round after the other, and follows its events. */
@NullMarked
final class TaskRounds {
  private static final long POLL_NANOS = 20_000_000;

  private final SparkDriver driver;
  private final boolean local;
  private final UserInterface user;

  /** The tasks of all rounds, by their numbers. */
  private final List<Task> tasks = new ArrayList<>();

  private String status = "starting Spark";
  private boolean begun;

  /**
   * One file's work in a round.
   *
   * @param folder travels with it
   * @param result gives the archive of its {@link TaskOutcome}, or throws why there is none
   */
  record Task(
      TaskOrder order, Optional<Path> folder, long size, CompletableFuture<Supplier<Path>> result) {
    /** Does nothing if it has a result. */
    void fail(Supplier<DiagnosticException> failure) {
      result.complete(
          () -> {
            throw failure.get();
          });
    }
  }

  TaskRounds(SparkDriver driver, boolean local, UserInterface user) {
    this.driver = driver;
    this.local = local;
    this.user = user;
  }

  /**
   * Runs tasks, the largest first. Each is completed in the calling thread.
   *
   * @param verb says in the status line what has happened to a finished file
   * @throws DiagnosticException if Spark fails
   */
  void run(List<Task> round, String verb, Budget whole) throws IOException {
    int first = tasks.size();
    Properties names = new Properties();
    for (Task task :
        round.stream().sorted(Comparator.comparingLong(each -> -each.size())).toList()) {
      Path archive = driver.folder().resolve("task-%d.zip".formatted(tasks.size()));
      TaskArchive.write(archive, task.order(), task.folder());
      names.setProperty("name." + (tasks.size() - first), task.order().name());
      tasks.add(task);
    }
    driver.tell("round-%d.properties".formatted(first), names);
    DebugLog.log("round starts: %d files to be %s", round.size(), verb);
    while (finished(round) < round.size() && !whole.cancelled()) {
      LockSupport.parkNanos(POLL_NANOS);
      boolean alive = driver.isAlive();
      // Events are sorted, and numbers come before words: results are stored before an error ends
      // the run.
      for (Path event : driver.events()) {
        handle(event);
        Files.deleteIfExists(event);
      }
      if (!alive && finished(round) < round.size()) {
        throw driver.failure("its driver process has ended");
      }
      user.status(
          "",
          begun
              ? "%d of %d files %s; %s".formatted(finished(round), round.size(), verb, status)
              : status);
    }
    DebugLog.log("round ends");
  }

  private static long finished(List<Task> round) {
    return round.stream().filter(task -> task.result().isDone()).count();
  }

  private void handle(Path event) throws IOException {
    String name = String.valueOf(event.getFileName());
    switch (name) {
      case "error" -> throw driver.failure(Files.readString(event));
      case "auth-off" -> user.note(SparkOptions.NO_AUTHENTICATION);
      case "ready" -> {
        if (!begun && !local) {
          status = "waiting for an executor; a worker needs free cores and spark.executor.memory";
        }
      }
      default -> {
        int dot = name.indexOf('.');
        handle(tasks.get(Integer.parseInt(name.substring(0, dot))), name.substring(dot + 1), event);
      }
    }
  }

  private void handle(Task task, String kind, Path event) throws IOException {
    switch (kind) {
      case "begun" -> {
        begun = true;
        status = "last started: " + task.order().name();
        DebugLog.log("Spark has started a task with %s", task.order().name());
      }
      case "zip" -> {
        Path archive = Files.move(event, driver.folder().resolve("result-" + event.getFileName()));
        task.result().complete(() -> archive);
      }
      default -> {
        String reason = Files.readString(event);
        task.fail(
            () ->
                DiagnosticException.resources(
                    Cluster.CRASHED,
                    "its task crashed in every attempt: " + reason,
                    "check the executors' memory; if a local run of this file crashes too, please"
                        + " report it"));
      }
    }
  }
}
