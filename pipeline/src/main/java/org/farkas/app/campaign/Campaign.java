package org.farkas.app.campaign;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.farkas.app.ScratchFolder;
import org.farkas.base.Budget;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.base.FullDisk;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.job.UserInterface;
import org.farkas.job.project.Cluster;
import org.farkas.job.project.Parcel;
import org.farkas.job.project.Project;
import org.jspecify.annotations.NullMarked;

/**
 * A project run whose modules are tasks of Apache Spark; see {@code
 * docs/guides/projects-and-ci.md}.
 */
@NullMarked
public final class Campaign implements Cluster {
  private final SparkOptions spark;
  private final Command command;
  private final UserInterface user;
  private final ScratchFolder scratch = ScratchFolder.create();
  private final Shipment shipment = new Shipment(scratch.path().resolve("mirror"));
  private final Toolchain toolchain = new Toolchain();
  private final Path workingFolder = ProjectFiles.real(Path.of(""));
  private final List<TaskRounds.Task> modules = new ArrayList<>();
  private final SparkDriver driver = new SparkDriver(scratch.path());
  private final TaskRounds rounds;
  private Supplier<Collection<Path>> shared = List::of;
  private boolean started;

  /** Once the cluster has failed, all later tasks do. */
  private Optional<DiagnosticException> broken = Optional.empty();

  /**
   * How a task's process gets the user's options.
   *
   * @param mainClass of that process
   * @param arguments see {@link TaskOrder}
   * @param out absolute and without links, like {@code configuration}
   */
  public record Command(
      String mainClass, List<String> arguments, Optional<Path> configuration, Path out) {}

  /** Prepares a campaign; Spark starts only if there are tasks. */
  public Campaign(SparkOptions spark, Command command, UserInterface user) {
    this.spark = spark;
    this.command = command;
    this.user = user;
    this.rounds = new TaskRounds(driver, spark.local(), user);
  }

  @Override
  public void share(Supplier<Collection<Path>> files) {
    shared = files;
  }

  @Override
  public List<Supplier<String>> ask(List<Query> queries, Budget whole) {
    List<Supplier<String>> answers = new ArrayList<>();
    List<TaskRounds.Task> tasks = new ArrayList<>();
    for (Query query : queries) {
      CompletableFuture<Supplier<Path>> result = new CompletableFuture<>();
      TaskOrder order = order(query.file(), query.work(), "", 0, 0, Map.of(), Map.of(), Map.of());
      tasks.add(new TaskRounds.Task(order, Optional.empty(), query.size(), result));
      answers.add(() -> receive(query.file(), result.join().get()));
    }
    run(tasks, "read", whole);
    return answers;
  }

  @Override
  public CompletableFuture<Project.Opened> add(
      Project.Source source, Parcel parcel, long totalWeight) {
    Path folder = command.out().resolve(parcel.folder());
    try {
      if (!started) {
        ship(parcel.sent());
      }
      TaskOrder order =
          order(
              source.file(),
              parcel.work(),
              parcel.folder(),
              source.weight(),
              totalWeight,
              started ? shipment.missing(parcel.sent()) : Map.of(),
              parcel.required().stream()
                  .map(Path::toString)
                  .collect(Collectors.toMap(each -> each, toolchain::hash)),
              parcel.compilers().stream()
                  .collect(Collectors.toMap(each -> each, toolchain::version)));
      Map<Path, String> sent = TaskArchive.hashesIn(folder);
      CompletableFuture<Supplier<Path>> result = new CompletableFuture<>();
      modules.add(new TaskRounds.Task(order, Optional.of(folder), parcel.size(), result));
      return result.thenApply(archive -> _ -> store(source.file(), parcel, archive.get(), sent));
    } catch (IOException e) {
      throw notCopied(e);
    }
  }

  private TaskOrder order(
      String file,
      Record work,
      String folder,
      long weight,
      long totalWeight,
      Map<String, byte[]> files,
      Map<String, String> headers,
      Map<String, String> compilers) {
    return new TaskOrder(
        file,
        work.getClass().getSimpleName(),
        RecordJson.write(work),
        command.arguments(),
        command.configuration().map(Path::toString).orElse(""),
        command.out().toString(),
        folder,
        weight,
        totalWeight,
        files,
        headers,
        compilers);
  }

  @Override
  public void run(Budget whole) {
    run(modules, "done", whole);
  }

  /** Completes every task, whatever happens. */
  private void run(List<TaskRounds.Task> tasks, String verb, Budget whole) {
    try {
      if (!tasks.isEmpty() && broken.isEmpty() && !whole.cancelled()) {
        start();
        rounds.run(tasks, verb, whole);
      }
    } catch (IOException e) {
      broken = Optional.of(notCopied(e));
    } catch (DiagnosticException e) {
      broken = Optional.of(e);
    }
    for (TaskRounds.Task task : tasks) {
      task.fail(
          () ->
              broken.orElseGet(
                  () -> DiagnosticException.resources("interrupted", "interrupted", "")));
    }
    user.finished("");
  }

  private void start() throws IOException {
    if (!started) {
      started = true;
      user.status("", "starting Spark");
      spark.exposedSecret().ifPresent(user::note);
      spark.requireMaster();
      DebugLog.log("collecting the sources");
      ship(shared.get());
      DebugLog.log("starting Spark");
      driver.start(job());
    }
  }

  private void ship(Collection<Path> paths) throws IOException {
    for (Path path : paths) {
      shipment.add(path);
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
    return job;
  }

  /** Tells the user what a task has said, and returns its result or throws its failure. */
  private String receive(String file, Path archive) {
    TaskOutcome outcome;
    try {
      outcome = TaskArchive.message(archive, TaskOutcome.class);
    } catch (IOException e) {
      throw notCopied(e);
    }
    DebugLog.log("a task took %d ms for %s", outcome.millis(), file);
    List<TaskOutcome.Problem> problems = new ArrayList<>(outcome.problems());
    Optional<TaskOutcome.Problem> failure =
        outcome.result().isEmpty() ? Optional.of(problems.removeLast()) : Optional.empty();
    outcome.notes().forEach(user::note);
    problems.forEach(each -> user.failed(each.unit(), each.asException()));
    if (failure.isPresent()) {
      throw failure.get().asException();
    }
    return outcome.result();
  }

  /** The last argument has the hashes of the files that went with the task. */
  private Project.Done store(String file, Parcel parcel, Path archive, Map<Path, String> sent) {
    String json = receive(file, archive);
    try {
      TaskArchive.unpack(archive, command.out(), parcel.folder(), sent);
      Files.delete(archive);
    } catch (IOException e) {
      throw notCopied(e);
    }
    return parcel.receive().apply(json);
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
