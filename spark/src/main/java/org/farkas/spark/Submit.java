package org.farkas.spark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.hadoop.fs.FileUtil;
import org.apache.spark.SparkConf;
import org.jspecify.annotations.NullMarked;

/**
 * Spark's driver, as {@code spark-submit farkas-spark.jar generate ...} starts it. It starts
 * Farkas.
 */
@NullMarked
public final class Submit {
  private static final String COMMAND = "spark.farkas.command";
  private static final long POLL_MILLIS = 50;

  /** Exit codes of Farkas. */
  private static final int USER = 2;

  private static final int RESOURCES = 5;

  private Submit() {}

  /** Takes the arguments of {@code farkas}, and ends with its exit code. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    SparkConf conf = new SparkConf();
    if (arguments.length == 0
        || !arguments[0].equals("generate")
        || !conf.contains("spark.master")) {
      System.err.println(
          "farkas: error: the usage is spark-submit [OPTION]... farkas-spark.jar generate PROJECT"
              + " [OPTION]... [bad-option]");
      System.exit(USER);
    }
    List<String> command =
        new ArrayList<>(
            List.of(
                conf.get(COMMAND, "farkas"), "generate", "--spark=" + conf.get("spark.master")));
    command.addAll(List.of(arguments).subList(1, arguments.length));
    Path folder = Files.createTempDirectory("farkas-spark");
    int status;
    try {
      status = run(command, folder, conf);
    } finally {
      FileUtil.fullyDelete(folder.toFile());
    }
    System.exit(status);
  }

  private static int run(List<String> command, Path folder, SparkConf conf)
      throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
    builder.environment().put("FARKAS_SPARK_DRIVER", ProcessHandle.current().pid() + ":" + folder);
    Process farkas;
    try {
      farkas = builder.start();
    } catch (IOException e) {
      System.err.println("farkas: error: cannot start " + command.get(0) + " [spark-failed]");
      System.err.println("  put farkas on the PATH, or add --conf " + COMMAND + "=PATH");
      return RESOURCES;
    }
    // Farkas writes no job if all results are up to date.
    while (!farkas.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
      if (Files.exists(folder.resolve(Job.FILE))) {
        Driver.run(new Job(folder), conf, farkas::isAlive);
        break;
      }
    }
    return farkas.waitFor();
  }
}
