package org.farkas.spark;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** A process of Farkas on an executor; {@code org.farkas.app.campaign.TaskServer} is its side. */
@NullMarked
final class Child {
  private static final long POLL_MILLIS = 10;
  private static final int SIGNAL_BASE = 128;
  private static final int SHOWN_CHARACTERS = 200;

  private final Path log;
  private final Process process;

  /** Starts it, with a log in the folder. */
  Child(ProcessBuilder builder, Path folder) throws IOException {
    log = Files.createTempFile(folder, "child", ".txt");
    process =
        builder
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
            .start();
  }

  /** Runs the task in a folder. Returns its result, or nothing if the process has ended. */
  Optional<byte[]> run(Path task) throws IOException, InterruptedException {
    Path result = task.resolve("result.zip");
    Optional<byte[]> content = Optional.empty();
    try {
      Files.write(log, new byte[0]);
      send(task);
      while (content.isEmpty() && !process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
        if (Files.exists(result)) {
          content = Optional.of(Files.readAllBytes(result));
        }
      }
      return content;
    } finally {
      Files.deleteIfExists(result);
      if (content.isEmpty() && process.isAlive()) {
        process.getOutputStream().close(); // Spark has cancelled the task; this ends the process
      }
    }
  }

  private void send(Path task) {
    try {
      process.getOutputStream().write((task + "\n").getBytes(StandardCharsets.UTF_8));
      process.getOutputStream().flush();
    } catch (IOException e) {
      process.destroyForcibly(); // it has crashed, which the caller notices
    }
  }

  /** The exit status, and the first line that the process wrote during its last task. */
  String whyEnded() throws IOException {
    String said =
        new String(Files.readAllBytes(log), StandardCharsets.UTF_8)
            .lines()
            .map(line -> line.replaceAll("^[#\\s]+|\\p{Cntrl}", ""))
            .filter(line -> !line.isEmpty())
            .findFirst()
            .map(line -> " (" + line.substring(0, Math.min(line.length(), SHOWN_CHARACTERS)) + ")")
            .orElse("");
    int status = process.exitValue();
    return (status > SIGNAL_BASE ? "signal " + (status - SIGNAL_BASE) : "exit code " + status)
        + said;
  }
}
