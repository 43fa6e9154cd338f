package org.farkas.app.campaign;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.farkas.base.ChildProcess;
import org.farkas.base.DiagnosticException;
import org.farkas.base.NativeLibraries;
import org.farkas.base.OwnSession;
import org.farkas.job.Version;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The process of Spark's driver. It has a class path of its own, so Farkas never loads Spark.
 * Farkas starts it, unless {@code spark-submit} did and it has started Farkas. The two talk through
 * the files of one folder, which {@code org.farkas.spark.Job} describes.
 */
@NullMarked
public final class SparkDriver implements AutoCloseable {
  /** Set by a driver that starts Farkas: its process ID, a colon, and the folder. */
  private static final String SUBMITTED = "FARKAS_SPARK_DRIVER";

  private static final String HOME = "FARKAS_SPARK_HOME";
  private static final long STOP_SECONDS = 15;

  private final Path folder;
  private final Path log =
      NativeLibraries.cacheDirectory()
          .resolve("spark-%d.log".formatted(ProcessHandle.current().pid()));
  private @Nullable Process started;
  private boolean failed;

  SparkDriver(Path scratch) {
    folder =
        submitted().map(each -> Path.of(each.substring(each.indexOf(':') + 1))).orElse(scratch);
  }

  /**
   * Checks that Spark is installed.
   *
   * @throws DiagnosticException if it is not
   */
  public static void requireInstalled() {
    if (!isSubmitted() && !Files.isRegularFile(jar())) {
      throw DiagnosticException.resources(
          "spark-missing",
          "--spark needs the Spark module, but there is no " + jar(),
          "unpack farkas-spark-%s.tar.gz where you unpacked Farkas; see docs/guides/projects-and-ci.md"
              .formatted(Version.text()));
    }
  }

  /** Whether {@code spark-submit} has started the driver, and with it this process. */
  public static boolean isSubmitted() {
    return submitted().isPresent();
  }

  private static Optional<String> submitted() {
    return Optional.ofNullable(System.getenv(SUBMITTED));
  }

  private static Path jar() {
    return Path.of(System.getenv().getOrDefault(HOME, "spark"), "farkas-spark.jar")
        .toAbsolutePath();
  }

  Path folder() {
    return folder;
  }

  /** Hands over the job, whose files must be in the folder. */
  void start(Properties job) throws IOException {
    Files.createDirectories(folder.resolve("events"));
    tell("job.properties", job);
    if (!isSubmitted()) {
      Files.createDirectories(NativeLibraries.cacheDirectory());
      List<String> command =
          List.of(
              Path.of(System.getProperty("java.home"), "bin", "java").toString(),
              "-Xmx" + job.getProperty("conf.spark.driver.memory", "1g"),
              "-XX:+UseSerialGC",
              "-XX:TieredStopAtLevel=1",
              "-Djava.io.tmpdir=" + folder,
              "--enable-native-access=ALL-UNNAMED",
              "--sun-misc-unsafe-memory-access=allow",
              "-cp",
              jar() + File.pathSeparator + jar().resolveSibling("jars/*"),
              "org.farkas.spark.Driver",
              folder.toString());
      ProcessBuilder builder =
          new ProcessBuilder(OwnSession.of(command))
              .redirectErrorStream(true)
              .redirectOutput(log.toFile());
      // The command holds a value of --spark-conf.
      started = ChildProcess.start(builder, "Spark's driver from " + jar() + ", log in " + log);
    }
  }

  /** Writes a file for the driver. It appears whole or not at all. */
  void tell(String name, Properties content) throws IOException {
    Path part = folder.resolve("message.part");
    try (OutputStream out = Files.newOutputStream(part)) {
      content.store(out, null);
    }
    Files.move(part, folder.resolve(name), StandardCopyOption.ATOMIC_MOVE);
  }

  boolean isAlive() {
    return started != null
        ? started.isAlive()
        : submitted()
            .flatMap(each -> ProcessHandle.of(Long.parseLong(each.substring(0, each.indexOf(':')))))
            .isPresent();
  }

  /** The files that the driver has written and that were not deleted since, by name. */
  List<Path> events() throws IOException {
    try (Stream<Path> files = Files.list(folder.resolve("events"))) {
      return files.sorted().toList();
    }
  }

  /** The error for a driver that ended before all tasks did. */
  DiagnosticException failure(String why) {
    failed = true;
    return DiagnosticException.resources(
        "spark-failed",
        "Spark stopped: " + why,
        "check the cluster, --spark-conf and "
            + SparkOptions.SECRET
            + ", then run again; finished results are kept"
            + (isSubmitted() ? "" : "; Spark's log is " + log));
  }

  /** The driver stops its tasks when its input ends, also if Farkas is killed. */
  @Override
  public void close() {
    if (started == null) {
      return;
    }
    try {
      started.getOutputStream().close();
      if (!started.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
        started.destroyForcibly();
      }
      if (!failed) {
        Files.deleteIfExists(log);
      }
    } catch (IOException _) {
      started.destroyForcibly();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
