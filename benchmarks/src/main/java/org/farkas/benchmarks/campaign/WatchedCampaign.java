package org.farkas.benchmarks.campaign;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/** A run of {@code farkas generate}. With {@code --verbose}, its log shows the tasks. */
@NullMarked
final class WatchedCampaign {
  private static final long POLL_MILLIS = 50;
  private static final String TASK = "a task took \\d+ ms for (.*)";
  private static final String STARTED = "Spark has started a task with ";
  private static final String SEARCH_ROUND = "round starts: .* done";

  private final long startNanos = System.nanoTime();
  private final Path output;
  private final Process farkas;
  private double seconds;
  private RunLog log = new RunLog(List.of());

  /** A finished task, with the time at which the driver took its result. */
  record Task(String file, double received) {}

  WatchedCampaign(List<String> command, Path project) throws IOException {
    this.output = project.resolve("output.txt");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(project.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().put("SPARK_LOCAL_IP", LoopbackCluster.HOST);
    this.farkas = builder.start();
  }

  /** Watches until something is true, or the run has ended. Returns whether it still runs. */
  boolean until(BooleanSupplier stop) throws InterruptedException {
    while (farkas.isAlive() && !stop.getAsBoolean()) {
      Thread.sleep(POLL_MILLIS);
    }
    seconds = (System.nanoTime() - startNanos) / 1e9;
    return farkas.isAlive();
  }

  WatchedCampaign whole() throws InterruptedException, IOException {
    if (until(() -> false) || farkas.exitValue() > 1) {
      throw new IllegalStateException("exit code " + farkas.exitValue() + "; see " + output);
    }
    log = RunLog.read(output);
    return this;
  }

  /** Kills Farkas and Spark's driver without warning. */
  void kill() throws InterruptedException {
    LoopbackCluster.kill(farkas);
    farkas.waitFor();
  }

  double seconds() {
    return seconds;
  }

  /** The tasks that have read a module. The driver takes their results before the next round. */
  List<Task> readings() {
    double start = time(SEARCH_ROUND);
    return tasks().stream().filter(each -> each.received() <= start).toList();
  }

  /** The tasks that have searched a module, in the order of their results. */
  List<Task> searches() {
    return tasks().stream().skip(readings().size()).toList();
  }

  /** The file whose search Spark has started first. */
  String firstSearched() {
    double round = time(SEARCH_ROUND);
    return log.matching(STARTED + ".*").stream()
        .filter(line -> line.seconds() > round)
        .map(line -> line.text().substring(STARTED.length()))
        .findFirst()
        .orElseThrow();
  }

  private List<Task> tasks() {
    return log.matching(TASK).stream()
        .map(line -> new Task(line.text().replaceFirst(TASK, "$1"), line.seconds()))
        .toList();
  }

  private double time(String pattern) {
    return log.first(pattern)
        .orElseThrow(() -> new IllegalStateException(output + " has no line: " + pattern));
  }
}
