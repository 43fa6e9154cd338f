package org.farkas.spark;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.scheduler.SparkListener;
import org.apache.spark.scheduler.SparkListenerStageSubmitted;
import org.apache.spark.scheduler.SparkListenerTaskStart;
import org.jspecify.annotations.NullMarked;

/**
 * Gives the tasks to Spark in order and passes each result on at once. Each {@link Pack} is a job
 * of its own, because Spark gives up a whole job when one of its tasks keeps taking executors down.
 */
@NullMarked
final class Scheduler extends SparkListener {
  private static final String NUMBER = "farkas.task";
  private static final long POLL_MILLIS = 20;

  /** Waiting jobs keep executors busy, and tell dynamic allocation that more are wanted. */
  private static final int JOBS_PER_CORE = 2;

  private final JavaSparkContext spark;
  private final Job job;
  private final Deque<Job.Task> queued = new ArrayDeque<>();
  private final List<Submitted> running = new ArrayList<>();
  private PackSize packSize = new PackSize();

  /** By stage, the number of the first task of each pack that has not begun. */
  private final Map<Integer, String> waiting = new ConcurrentHashMap<>();

  private record Submitted(List<Job.Task> tasks, Future<List<Pack.Result>> results) {}

  Scheduler(JavaSparkContext spark, Job job) {
    this.spark = spark;
    this.job = job;
  }

  /** Runs all rounds, until Farkas no longer wants any. */
  void run(BooleanSupplier wanted) throws IOException, InterruptedException {
    spark.sc().addSparkListener(this);
    while (wanted.getAsBoolean()) {
      if (queued.addAll(job.nextRound())) {
        packSize = new PackSize();
      }
      while (!queued.isEmpty() && running.size() < JOBS_PER_CORE * spark.defaultParallelism()) {
        int size = packSize.next(queued.size(), spark.defaultParallelism());
        submit(Stream.generate(queued::remove).limit(size).toList());
      }
      Thread.sleep(POLL_MILLIS);
      for (Submitted each : running.stream().filter(it -> it.results().isDone()).toList()) {
        running.remove(each);
        collect(each);
      }
    }
  }

  private void submit(List<Job.Task> tasks) throws IOException {
    spark.setJobDescription(tasks.stream().map(Job.Task::name).collect(Collectors.joining(", ")));
    spark.setLocalProperty(NUMBER, String.valueOf(tasks.get(0).number()));
    running.add(
        new Submitted(
            tasks,
            spark.parallelize(List.of(job.pack(tasks)), 1).flatMap(Pack::run).collectAsync()));
  }

  private void collect(Submitted pack) throws IOException, InterruptedException {
    try {
      Iterator<Pack.Result> results = pack.results().get().iterator();
      for (Job.Task task : pack.tasks()) {
        Pack.Result result = results.next();
        packSize.finished(result.millis);
        job.tell(task.number() + "." + result.kind, result.content);
      }
    } catch (ExecutionException e) {
      String reason = Driver.reason(e);
      // Spark fails all jobs before it stops, if the master has given the application up.
      if (spark.sc().isStopped() || !reason.contains("most recent failure")) {
        throw new IOException(reason);
      }
      for (Job.Task task : pack.tasks()) {
        if (pack.tasks().size() == 1) {
          job.tell(task.number() + ".crashed", reason.replaceFirst(".*most recent failure: ", ""));
        } else {
          submit(List.of(task)); // only the one that takes executors down is to fail
        }
      }
    }
  }

  @Override
  public void onStageSubmitted(SparkListenerStageSubmitted stage) {
    waiting.put(stage.stageInfo().stageId(), stage.properties().getProperty(NUMBER, ""));
  }

  @Override
  public void onTaskStart(SparkListenerTaskStart start) {
    String number = waiting.remove(start.stageId());
    try {
      if (number != null) {
        job.tell(number + ".begun", "");
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
