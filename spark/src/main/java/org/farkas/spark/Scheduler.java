package org.farkas.spark;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.scheduler.SparkListener;
import org.apache.spark.scheduler.SparkListenerStageSubmitted;
import org.apache.spark.scheduler.SparkListenerTaskStart;
import org.jspecify.annotations.NullMarked;

/**
 * Gives the tasks to Spark in order and passes each result on at once. Each task is a job of its
 * own, because Spark gives up a whole job when one of its tasks keeps taking executors down.
 */
@NullMarked
final class Scheduler extends SparkListener {
  private static final String NUMBER = "farkas.task";
  private static final long POLL_MILLIS = 20;

  /** Waiting jobs keep executors busy, and tell dynamic allocation that more are wanted. */
  private static final int JOBS_PER_CORE = 2;

  private final JavaSparkContext spark;
  private final Job job;
  private final Map<Integer, Future<List<Task.Result>>> running = new HashMap<>();

  /** By stage, the number of each task that has not begun. */
  private final Map<Integer, String> waiting = new ConcurrentHashMap<>();

  Scheduler(JavaSparkContext spark, Job job) {
    this.spark = spark;
    this.job = job;
  }

  /** Runs until all tasks are done, or Farkas no longer wants them. */
  void run(BooleanSupplier wanted) throws IOException, InterruptedException {
    spark.sc().addSparkListener(this);
    int size = job.size();
    int next = 0;
    while ((next < size || !running.isEmpty()) && wanted.getAsBoolean()) {
      while (next < size && running.size() < JOBS_PER_CORE * spark.defaultParallelism()) {
        submit(next++);
      }
      Thread.sleep(POLL_MILLIS);
      collect();
    }
  }

  private void submit(int number) throws IOException {
    Task task = job.task(number);
    spark.setJobDescription(task.name());
    spark.setLocalProperty(NUMBER, String.valueOf(number));
    running.put(number, spark.parallelize(List.of(task), 1).map(Task::run).collectAsync());
  }

  private void collect() throws IOException, InterruptedException {
    for (Iterator<Integer> numbers = running.keySet().iterator(); numbers.hasNext(); ) {
      int number = numbers.next();
      Future<List<Task.Result>> future = running.get(number);
      if (future != null && future.isDone()) {
        numbers.remove();
        try {
          Task.Result result = future.get().get(0);
          job.tell(number + "." + result.kind, result.content);
        } catch (ExecutionException e) {
          String reason = Driver.reason(e);
          // Spark fails all jobs before it stops, if the master has given the application up.
          if (spark.sc().isStopped() || !reason.contains("most recent failure")) {
            throw new IOException(reason);
          }
          job.tell(number + ".crashed", reason.replaceFirst(".*most recent failure: ", ""));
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
