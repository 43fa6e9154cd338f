package org.farkas.spark;

import java.io.IOException;
import java.io.OutputStream;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.apache.hadoop.fs.FileSystem;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaSparkContext;
import org.jspecify.annotations.NullMarked;

/** Spark's driver, as {@code farkas generate --spark} starts it: {@code Driver FOLDER}. */
@NullMarked
public final class Driver {
  /** A folder of any Hadoop file system, from which executors fetch the archives. */
  private static final String STAGING = "spark.farkas.staging";

  private static final long STOP_MILLIS = 10_000;

  private Driver() {}

  /** Runs the {@link Job} in a folder. It ends early if its standard input does. */
  public static void main(String[] arguments) throws IOException, URISyntaxException {
    Thread input = new Thread(Driver::endWithInput, "farkas");
    input.setDaemon(true);
    input.start();
    Job job = new Job(Path.of(arguments[0]));
    SparkConf conf = new SparkConf().set("spark.ui.enabled", "false");
    if (job.settings().getOrDefault("spark.master", "").startsWith("local")) {
      conf.set("spark.driver.host", "127.0.0.1").set("spark.driver.bindAddress", "127.0.0.1");
    } else {
      conf.set(
          "spark.jars",
          Driver.class.getProtectionDomain().getCodeSource().getLocation().toURI().toString());
    }
    run(job, conf, () -> true);
    System.exit(0);
  }

  /** Spark's shutdown hook stops the tasks. It can hang while Spark is still connecting. */
  private static void endWithInput() {
    try {
      System.in.transferTo(OutputStream.nullOutputStream());
      new Thread(() -> System.exit(0)).start();
      Thread.sleep(STOP_MILLIS);
    } catch (IOException | InterruptedException e) {
      System.err.println("stopping at once: " + e);
    }
    Runtime.getRuntime().halt(1);
  }

  /** Runs a job, and tells Farkas if that fails. */
  static void run(Job job, SparkConf conf, BooleanSupplier wanted) throws IOException {
    conf.setIfMissing("spark.app.name", "Farkas");
    // Without a locale, an executor cannot unpack a file whose name is not ASCII.
    conf.setIfMissing("spark.executorEnv.LC_ALL", "C.UTF-8");
    job.settings().forEach(conf::set);
    // Tasks must start in their order.
    conf.set("spark.scheduler.mode", "FIFO");
    try (JavaSparkContext spark = new JavaSparkContext(conf)) {
      if (spark.sc().isStopped()) {
        throw new IOException("the master does not answer");
      }
      if (conf.contains(STAGING)) {
        runStaged(
            spark,
            job,
            new org.apache.hadoop.fs.Path(conf.get(STAGING), "farkas-" + UUID.randomUUID()),
            wanted);
      } else {
        job.archives().forEach(archive -> spark.sc().addArchive(archive.toUri().toString()));
        schedule(spark, job, wanted);
      }
    } catch (Exception e) { // Scala throws checked exceptions without declaring them
      System.err.println("the campaign failed: " + e);
      job.tell("error", reason(e));
    }
  }

  private static void runStaged(
      JavaSparkContext spark, Job job, org.apache.hadoop.fs.Path folder, BooleanSupplier wanted)
      throws IOException, InterruptedException {
    FileSystem files = folder.getFileSystem(spark.hadoopConfiguration());
    files.mkdirs(folder);
    files.deleteOnExit(folder);
    for (Path archive : job.archives()) {
      org.apache.hadoop.fs.Path copy =
          files.makeQualified(
              new org.apache.hadoop.fs.Path(folder, archive.getFileName().toString()));
      files.copyFromLocalFile(new org.apache.hadoop.fs.Path(archive.toUri()), copy);
      spark.sc().addArchive(copy.toUri().toString());
    }
    schedule(spark, job, wanted);
  }

  private static void schedule(JavaSparkContext spark, Job job, BooleanSupplier wanted)
      throws IOException, InterruptedException {
    job.tell("ready", "");
    new Scheduler(spark, job).run(wanted);
  }

  /** The first line of what went wrong. */
  static String reason(Throwable failure) {
    Throwable cause =
        failure instanceof java.util.concurrent.ExecutionException
            ? Objects.requireNonNullElse(failure.getCause(), failure)
            : failure;
    return Objects.requireNonNullElse(cause.getMessage(), cause.toString())
        .lines()
        .findFirst()
        .orElse("");
  }
}
