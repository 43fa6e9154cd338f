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

  /** The environment variable with the cluster's shared secret. */
  static final String SECRET = "FARKAS_SPARK_SECRET";

  private static final String AUTHENTICATE = "spark.authenticate";

  private static final long STOP_MILLIS = 10_000;

  private Driver() {}

  /** Runs the {@link Job} in a folder. It ends when its standard input does. */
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
    if (!authenticate(conf)) {
      job.tell("auth-off", "");
    }
    // Tasks must start in their order.
    conf.set("spark.scheduler.mode", "FIFO");
    try (JavaSparkContext spark = new JavaSparkContext(conf)) {
      if (spark.sc().isStopped() || isUnregistered(spark)) {
        throw new IOException("the master does not answer, or refuses the secret");
      }
      String staging =
          conf.contains(STAGING) ? conf.get(STAGING) + "/farkas-" + UUID.randomUUID() : "";
      spark.sc().addFile(published(spark, job.encryptedSources(), staging));
      if (job.tool().isPresent()) {
        spark.sc().addArchive(published(spark, job.tool().get(), staging));
      }
      job.tell("ready", "");
      new Scheduler(spark, job).run(wanted);
    } catch (Exception e) { // Scala throws checked exceptions without declaring them
      System.err.println("the campaign failed: " + e);
      job.tell("error", reason(e));
    }
  }

  /** Spark makes up an ID if no standalone master gave one, and stops only a moment later. */
  private static boolean isUnregistered(JavaSparkContext spark) {
    return spark.master().startsWith("spark://")
        && spark.sc().applicationId().startsWith("spark-application-");
  }

  /**
   * Turns authentication on if there is a secret; in local mode Spark makes one itself. Without
   * authentication, anyone who connects can pose as an executor and get the sources.
   *
   * @return whether it is on
   */
  private static boolean authenticate(SparkConf conf) {
    String secret = System.getenv().getOrDefault(SECRET, "");
    if (!secret.isEmpty()) {
      conf.setIfMissing("spark.authenticate.secret", secret);
    }
    if (conf.contains("spark.authenticate.secret")
        || conf.get("spark.master", "").matches("local(\\[.*)?")) {
      conf.setIfMissing(AUTHENTICATE, "true");
    }
    return conf.getBoolean(AUTHENTICATE, false);
  }

  /** The URI of a file for the executors: that of a copy, if there is a staging folder. */
  private static String published(JavaSparkContext spark, Path file, String staging)
      throws IOException {
    if (staging.isEmpty()) {
      return file.toUri().toString();
    }
    org.apache.hadoop.fs.Path folder = new org.apache.hadoop.fs.Path(staging);
    FileSystem files = folder.getFileSystem(spark.hadoopConfiguration());
    files.mkdirs(folder);
    files.deleteOnExit(folder);
    org.apache.hadoop.fs.Path copy =
        files.makeQualified(new org.apache.hadoop.fs.Path(folder, file.getFileName().toString()));
    files.copyFromLocalFile(new org.apache.hadoop.fs.Path(file.toUri()), copy);
    return copy.toUri().toString();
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
