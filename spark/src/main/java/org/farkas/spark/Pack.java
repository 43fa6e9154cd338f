package org.farkas.spark;

import java.io.IOException;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.hadoop.fs.FileUtil;
import org.apache.spark.SparkFiles;
import org.jspecify.annotations.NullMarked;

/**
 * A task of Spark: one or more tasks of Farkas. An executor runs them in a {@link Child}, so a
 * crash costs one attempt.
 */
@NullMarked
final class Pack implements Serializable {
  private static final int ATTEMPTS = 3;

  /** Whether this executor deletes its copies when it ends. */
  private static final AtomicBoolean CLEANS = new AtomicBoolean();

  /** The children of this executor that wait for a task. They end when it does. */
  private static final Queue<Child> IDLE = new ConcurrentLinkedQueue<>();

  private final List<String> command;
  private final EncryptedSources encrypted;
  private final String folder;
  private final List<byte[]> archives;

  Pack(List<String> command, EncryptedSources encrypted, String folder, List<byte[]> archives) {
    this.command = List.copyOf(command);
    this.encrypted = encrypted;
    this.folder = folder;
    this.archives = List.copyOf(archives);
  }

  /** What a task sends back: the end of its event's name, the event's content, and its time. */
  static final class Result implements Serializable {
    final String kind;
    final byte[] content;
    final long millis;

    Result(String kind, byte[] content, long startNanos) {
      this.kind = kind;
      this.content = content;
      this.millis = (System.nanoTime() - startNanos) / 1_000_000;
    }
  }

  Iterator<Result> run() throws IOException, InterruptedException {
    List<Result> results = new ArrayList<>();
    for (byte[] archive : archives) {
      results.add(run(archive));
    }
    return results.iterator();
  }

  private Result run(byte[] archive) throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    Path root = Path.of(SparkFiles.getRootDirectory()).toAbsolutePath();
    Path work = Files.createTempDirectory(root, "task");
    try {
      Files.write(work.resolve("task.zip"), archive);
      String reason = "";
      for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
        // An earlier task may have caused the crash, so further attempts get a new process.
        Child idle = attempt == 0 ? IDLE.poll() : null;
        Child child = idle != null ? idle : new Child(builder(), root);
        Optional<byte[]> result = child.run(work);
        if (result.isPresent()) {
          IDLE.add(child);
          return new Result("zip", result.get(), startNanos);
        }
        reason = child.whyEnded();
      }
      return new Result("crashed", reason.getBytes(StandardCharsets.UTF_8), startNanos);
    } finally {
      FileUtil.fullyDelete(work.toFile());
    }
  }

  private ProcessBuilder builder() throws IOException {
    String sources = encrypted.unpacked().toString();
    String tool = Path.of(SparkFiles.get(Job.TOOL)).toAbsolutePath().normalize().toString();
    List<String> words = new ArrayList<>();
    command.forEach(word -> words.add(word.replace("{tool}", tool)));
    words.add(sources);
    ProcessBuilder builder = new ProcessBuilder(words).directory(Path.of(sources, folder).toFile());
    // As scripts/environment.sh sets them. An executor's user often has no home folder.
    builder.environment().put("LIBCLANG_DISABLE_CRASH_RECOVERY", "1");
    builder.environment().put("LC_ALL", "C.UTF-8");
    // A task needs no secret. A worker passes it to its executors in the second variable.
    builder.environment().keySet().removeAll(List.of(Driver.SECRET, "_SPARK_AUTH_SECRET"));
    if (Files.exists(Path.of(tool))) {
      // A standalone worker would keep the sources, the tool and its cache for days.
      if (!CLEANS.getAndSet(true)) {
        Runtime.getRuntime()
            .addShutdownHook(
                new Thread(
                    () ->
                        List.of(sources, tool)
                            .forEach(each -> FileUtil.fullyDelete(Path.of(each).toFile()))));
      }
      // A zip file does not say which files are programs.
      for (String program : List.of("java/bin/java", "java/lib/jspawnhelper")) {
        Files.setPosixFilePermissions(
            Path.of(tool, program), PosixFilePermissions.fromString("rwxr-xr-x"));
      }
      builder.environment().putIfAbsent("FARKAS_CACHE", tool + "/cache");
    }
    return builder;
  }
}
