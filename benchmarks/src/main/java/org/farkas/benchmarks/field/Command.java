package org.farkas.benchmarks.field;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * A finished process.
 *
 * @param status its exit code, or {@link #TIMED_OUT}
 * @param output its standard output and standard error
 */
@NullMarked
public record Command(int status, String output, double seconds) {
  public static final int TIMED_OUT = -1;

  private static final String SANDBOX =
      "bwrap --unshare-all --die-with-parent --new-session --cap-drop ALL"
          + " --ro-bind / / --dev /dev --proc /proc --tmpfs /tmp";

  public static Command run(Path folder, Duration limit, List<String> words) throws IOException {
    return run(folder, limit, Map.of(), words);
  }

  /** Runs a process without input. At the limit, it is killed with all of its children. */
  public static Command run(
      Path folder, Duration limit, Map<String, String> variables, List<String> words)
      throws IOException {
    Path log = Files.createTempFile("farkas-field", ".log");
    try {
      ProcessBuilder builder =
          new ProcessBuilder(words)
              .directory(folder.toFile())
              .redirectInput(new File("/dev/null"))
              .redirectErrorStream(true)
              .redirectOutput(log.toFile());
      builder.environment().putAll(variables);
      long start = System.nanoTime();
      Process process = builder.start();
      boolean ended = process.waitFor(limit);
      if (!ended) {
        List<ProcessHandle> children = process.descendants().toList();
        process.destroyForcibly().waitFor();
        children.forEach(ProcessHandle::destroyForcibly);
      }
      return new Command(
          ended ? process.exitValue() : TIMED_OUT,
          new String(Files.readAllBytes(log), UTF_8),
          (System.nanoTime() - start) / 1e9);
    } catch (InterruptedException e) {
      throw new InterruptedIOException(words.getFirst() + " was interrupted");
    } finally {
      Files.delete(log);
    }
  }

  /**
   * Returns a command line that runs without network access, and can write only to one folder and
   * to a private /tmp. A mutant may do anything.
   *
   * @param readable what the program must be able to read even if it lies in /tmp
   */
  public static List<String> contained(Path folder, List<Path> readable, List<String> words) {
    List<String> all = new ArrayList<>(List.of(SANDBOX.split(" ", -1)));
    readable.stream()
        .map(path -> path.toAbsolutePath().toString())
        .filter(path -> path.startsWith("/tmp/"))
        .forEach(path -> all.addAll(List.of("--ro-bind", path, path)));
    all.addAll(List.of("--bind", folder.toString(), folder.toString()));
    all.addAll(words);
    return all;
  }

  /** Checks the sandbox. One that does not work would look like suites that fail. */
  public static void requireSandbox(Path folder) throws IOException {
    run(folder, Duration.ofMinutes(1), contained(folder, List.of(), List.of("true")))
        .require("starting bubblewrap");
  }

  public boolean passed() {
    return status == 0;
  }

  public String failure() {
    return status == TIMED_OUT ? "timed out" : "exit code " + status;
  }

  /** Returns the output of a process that must succeed. */
  public String require(String what) throws IOException {
    if (!passed()) {
      throw new IOException(what + " failed:\n" + output.strip());
    }
    return output;
  }
}
