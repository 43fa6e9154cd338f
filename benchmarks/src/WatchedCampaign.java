import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * A run of {@code farkas generate}, with the times of its tasks as the process table shows them.
 */
@NullMarked
final class WatchedCampaign {
  private static final long POLL_MILLIS = 50;

  private final long startNanos = System.nanoTime();
  private final LoopbackCluster cluster;
  private final Process farkas;
  private final Map<Long, Task> tasks = new HashMap<>();
  private double sparkStart;
  private double seconds;

  /** A task's child process; times are seconds since the start of the run. */
  record Task(String file, double start, double end) {}

  WatchedCampaign(List<String> command, Path project, LoopbackCluster cluster) throws Exception {
    this.cluster = cluster;
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(project.toFile())
            .redirectErrorStream(true)
            .redirectOutput(
                ProcessBuilder.Redirect.appendTo(project.resolve("output.txt").toFile()));
    builder.environment().put("SPARK_LOCAL_IP", LoopbackCluster.HOST);
    this.farkas = builder.start();
  }

  /** Watches until something is true, or the run has ended. Returns whether it still runs. */
  boolean until(BooleanSupplier stop) throws InterruptedException {
    while (farkas.isAlive() && !stop.getAsBoolean()) {
      Thread.sleep(POLL_MILLIS);
      seconds = (System.nanoTime() - startNanos) / 1e9;
      if (sparkStart == 0
          && farkas.children().anyMatch(each -> words(each).contains("org.farkas.spark.Driver"))) {
        sparkStart = seconds;
      }
      cluster
          .processes()
          .filter(each -> words(each).contains("org.farkas.cli.TaskMain"))
          .filter(
              each ->
                  each.parent()
                      .filter(parent -> !words(parent).contains("org.farkas.cli.TaskMain"))
                      .isPresent())
          .forEach(
              each ->
                  words(each).reversed().stream()
                      .findFirst()
                      .ifPresent(
                          file ->
                              tasks.merge(
                                  each.pid(),
                                  new Task(file, seconds, seconds),
                                  (first, now) ->
                                      new Task(first.file(), first.start(), now.end()))));
    }
    return farkas.isAlive();
  }

  WatchedCampaign whole() throws InterruptedException {
    if (until(() -> false) || farkas.exitValue() > 1) {
      throw new IllegalStateException(
          "exit code " + farkas.exitValue() + "; see output.txt in the project");
    }
    return this;
  }

  /** Kills Farkas and Spark's driver without warning. */
  void kill() throws InterruptedException {
    LoopbackCluster.kill(farkas);
    farkas.waitFor();
  }

  private static List<String> words(ProcessHandle process) {
    try {
      return List.of(
          Files.readString(Path.of("/proc/%d/cmdline".formatted(process.pid()))).split("\0", 0));
    } catch (IOException _) {
      return List.of(); // it has ended
    }
  }

  List<Task> tasks() {
    return new ArrayList<>(tasks.values());
  }

  double seconds() {
    return seconds;
  }

  /** The time in which the driver read the project. */
  double reading() {
    return sparkStart;
  }

  /** From the start of the first task to the end of the last. */
  double span() {
    return tasks().stream().mapToDouble(Task::end).max().orElse(0)
        - tasks().stream().mapToDouble(Task::start).min().orElse(0);
  }
}
