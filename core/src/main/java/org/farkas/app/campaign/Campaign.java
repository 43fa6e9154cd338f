package org.farkas.app.campaign;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.farkas.app.ScratchFolder;
import org.farkas.base.Budget;
import org.farkas.base.DiagnosticException;
import org.farkas.base.FullDisk;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.job.ExitStatus;
import org.farkas.job.UserInterface;
import org.farkas.job.project.Cluster;
import org.farkas.job.project.Parcel;
import org.farkas.job.project.Project;
import org.jspecify.annotations.NullMarked;

/** A project run whose modules are tasks of Apache Spark; see {@code docs/campaigns.md}. */
@NullMarked
public final class Campaign implements Cluster {
  private static final long POLL_NANOS = 50_000_000;

  private final SparkOptions spark;
  private final Command command;
  private final UserInterface user;
  private final ScratchFolder scratch = ScratchFolder.create();
  private final Shipment shipment = new Shipment(scratch.path());
  private final Toolchain toolchain = new Toolchain(scratch.path());
  private final Path workingFolder = ProjectFiles.real(Path.of(""));
  private final List<Task> tasks = new ArrayList<>();
  private final SparkDriver driver;
  private boolean started;

  /**
   * How a task's process gets the user's options.
   *
   * @param mainClass of that process
   * @param arguments see {@link TaskOrder}
   * @param out absolute and without links, like {@code configuration}
   */
  public record Command(
      String mainClass, List<String> arguments, Optional<Path> configuration, Path out) {}

  /**
   * A module that was added.
   *
   * @param sent the files of its folder that went with it, with their hashes
   */
  private record Task(
      String file,
      Parcel parcel,
      Path archive,
      Map<Path, String> sent,
      CompletableFuture<Project.Opened> done) {}

  /** Prepares a campaign; Spark starts only if there are tasks. */
  public Campaign(SparkOptions spark, Command command, UserInterface user) {
    this.spark = spark;
    this.command = command;
    this.user = user;
    this.driver = new SparkDriver(scratch.path());
  }

  @Override
  public CompletableFuture<Project.Opened> add(
      Project.Source source, Parcel parcel, long totalWeight) {
    TaskOrder order =
        new TaskOrder(
            parcel.work().getClass().getSimpleName(),
            RecordJson.write(parcel.work()),
            command.arguments(),
            command.configuration().map(Path::toString).orElse(""),
            command.out().toString(),
            parcel.folder(),
            source.weight(),
            totalWeight,
            parcel.required().stream()
                .map(Path::toString)
                .collect(Collectors.toMap(each -> each, toolchain::hash)),
            parcel.compilers().stream()
                .collect(Collectors.toMap(each -> each, toolchain::version)));
    Path archive = driver.folder().resolve("task-%d.zip".formatted(tasks.size()));
    Path folder = command.out().resolve(parcel.folder());
    try {
      for (Path path : parcel.sent()) {
        shipment.add(path);
      }
      Map<Path, String> sent = TaskArchive.hashesIn(folder);
      TaskArchive.write(archive, order, Optional.of(folder));
      tasks.add(new Task(source.file(), parcel, archive, sent, new CompletableFuture<>()));
    } catch (IOException e) {
      throw notCopied(e);
    }
    return tasks.getLast().done();
  }

  @Override
  public void run(Budget whole) {
    tasks.sort(Comparator.comparingLong(task -> -task.parcel().size()));
    try {
      if (!tasks.isEmpty() && !whole.cancelled()) {
        user.status("", "starting Spark");
        spark.exposedSecret().ifPresent(user::note);
        spark.requireMaster();
        driver.start(job());
        follow(whole);
      }
      completeAll(_ -> new Project.Done(Optional.empty(), ExitStatus.INTERRUPTED));
    } catch (IOException e) {
      completeAll(failing(notCopied(e)));
    } catch (DiagnosticException e) {
      completeAll(failing(e));
    }
  }

  private Properties job() throws IOException {
    if (command.configuration().isPresent()) {
      shipment.add(command.configuration().get());
    }
    shipment.addFolder(workingFolder);
    shipment.packSources(driver.folder().resolve("sources.zip"));
    List<String> start =
        new ArrayList<>(
            spark.local()
                ? Shipment.localCommand()
                : shipment.packTool(driver.folder().resolve("tool.zip")));
    start.add(command.mainClass());
    Properties job = new Properties();
    job.setProperty("conf.spark.master", spark.master());
    spark.settings().forEach((key, value) -> job.setProperty("conf." + key, value));
    job.setProperty("folder", workingFolder.toString());
    for (int i = 0; i < start.size(); i++) {
      job.setProperty("command." + i, start.get(i));
    }
    for (int i = 0; i < tasks.size(); i++) {
      job.setProperty("name." + i, tasks.get(i).file());
      job.setProperty("task." + i, tasks.get(i).archive().toString());
    }
    return job;
  }

  private void follow(Budget whole) throws IOException {
    String status = "starting Spark";
    while (finished() < tasks.size() && !whole.cancelled()) {
      boolean alive = driver.isAlive();
      // Events are sorted, and numbers come before words: results are stored before an error ends
      // the run.
      for (Path event : driver.events()) {
        String name = event.getFileName().toString();
        status =
            switch (name) {
              case "error" -> throw driver.failure(Files.readString(event));
              case "auth-off" -> {
                user.note(SparkOptions.NO_AUTHENTICATION);
                yield status;
              }
              case "ready" ->
                  !started && !spark.local()
                      ? "waiting for an executor; a worker needs free cores and"
                          + " spark.executor.memory"
                      : status;
              default -> handle(name, event).orElse(status);
            };
        Files.delete(event);
      }
      if (!alive && finished() < tasks.size()) {
        throw driver.failure("its driver process has ended");
      }
      user.status(
          "",
          !started
              ? status
              : "%d of %d files done; %s".formatted(finished(), tasks.size(), status));
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  private long finished() {
    return tasks.stream().filter(task -> task.done().isDone()).count();
  }

  /** Returns the new status line, if there is one. */
  private Optional<String> handle(String name, Path event) throws IOException {
    int dot = name.indexOf('.');
    Task task = tasks.get(Integer.parseInt(name.substring(0, dot)));
    switch (name.substring(dot + 1)) {
      case "begun" -> {
        started = true;
        return Optional.of("last started: " + task.file());
      }
      case "zip" -> task.done().complete(_ -> store(task, event));
      default ->
          task.done()
              .complete(
                  failing(
                      DiagnosticException.resources(
                          "task-crashed",
                          "its task crashed in every attempt: " + Files.readString(event),
                          "check the executors' memory; if a local run of this file crashes too,"
                              + " please report it")));
    }

    return Optional.empty();
  }

  private Project.Done store(Task task, Path result) {
    try {
      TaskOutcome outcome = TaskArchive.message(result, TaskOutcome.class);
      List<TaskOutcome.Problem> problems = new ArrayList<>(outcome.problems());
      Optional<TaskOutcome.Problem> failure =
          outcome.result().isEmpty() ? Optional.of(problems.removeLast()) : Optional.empty();
      outcome.notes().forEach(user::note);
      problems.forEach(each -> user.failed(each.unit(), each.asException()));
      if (failure.isPresent()) {
        throw failure.get().asException();
      }
      TaskArchive.unpack(result, command.out().resolve(task.parcel().folder()), task.sent());
      return task.parcel().receive().apply(outcome.result());
    } catch (IOException e) {
      throw notCopied(e);
    }
  }

  private void completeAll(Project.Opened ending) {
    tasks.forEach(task -> task.done().complete(ending));
    user.finished("");
  }

  private static Project.Opened failing(DiagnosticException failure) {
    return _ -> {
      throw failure;
    };
  }

  private DiagnosticException notCopied(IOException cause) {
    return FullDisk.caused(cause, scratch.path())
        ? FullDisk.failure(scratch.path(), "free some disk space", cause)
        : DiagnosticException.resources(
            "spark-failed",
            "cannot copy the files of a task: " + cause,
            "check that they are readable");
  }

  @Override
  public void close() {
    driver.close();
    scratch.close();
  }
}
