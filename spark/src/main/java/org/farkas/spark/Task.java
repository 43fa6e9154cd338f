package org.farkas.spark;

import java.io.IOException;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.hadoop.fs.FileUtil;
import org.apache.spark.SparkFiles;
import org.jspecify.annotations.NullMarked;

/** One module or class. An executor runs it in a child process, so a crash costs one attempt. */
@NullMarked
final class Task implements Serializable {
  private static final int ATTEMPTS = 3;
  private static final int SIGNAL_BASE = 128;
  private static final int SHOWN_CHARACTERS = 200;

  /** Whether this executor deletes its copies when it ends. */
  private static final AtomicBoolean CLEANS = new AtomicBoolean();

  private final String name;
  private final List<String> command;
  private final EncryptedSources encrypted;
  private final String folder;
  private final byte[] archive;

  Task(
      String name,
      List<String> command,
      EncryptedSources encrypted,
      String folder,
      byte[] archive) {
    this.name = name;
    this.command = List.copyOf(command);
    this.encrypted = encrypted;
    this.folder = folder;
    this.archive = archive;
  }

  /** What a task sends back: the end of its event's name, and the event's content. */
  static final class Result implements Serializable {
    final String kind;
    final byte[] content;

    Result(String kind, byte[] content) {
      this.kind = kind;
      this.content = content;
    }
  }

  String name() {
    return name;
  }

  Result run() throws IOException, InterruptedException {
    Path work =
        Files.createTempDirectory(Path.of(SparkFiles.getRootDirectory()).toAbsolutePath(), "task");
    try {
      Path task = Files.write(work.resolve("task.zip"), archive);
      Path result = work.resolve("result.zip");
      Path log = work.resolve("log.txt");
      int status = -1;
      for (int attempt = 0; attempt < ATTEMPTS && status != 0; attempt++) {
        status = attempt(task, result, log);
      }
      return status == 0
          ? new Result("zip", Files.readAllBytes(result))
          : new Result("crashed", reason(status, log).getBytes(StandardCharsets.UTF_8));
    } finally {
      FileUtil.fullyDelete(work.toFile());
    }
  }

  private int attempt(Path task, Path result, Path log) throws IOException, InterruptedException {
    String sources = encrypted.unpacked().toString();
    String tool = Path.of(SparkFiles.get(Job.TOOL)).toAbsolutePath().normalize().toString();
    List<String> words = new ArrayList<>();
    command.forEach(word -> words.add(word.replace("{tool}", tool)));
    words.addAll(List.of(sources, task.toString(), result.toString(), name));
    ProcessBuilder builder =
        new ProcessBuilder(words)
            .directory(Path.of(sources, folder).toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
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
    Process child = builder.start();
    try {
      return child.waitFor();
    } finally {
      child.getOutputStream().close(); // ends a child that is still running
    }
  }

  private static String reason(int status, Path log) throws IOException {
    String said =
        new String(Files.readAllBytes(log), StandardCharsets.UTF_8)
            .lines()
            .map(line -> line.replaceAll("^[#\\s]+|\\p{Cntrl}", ""))
            .filter(line -> !line.isEmpty())
            .findFirst()
            .map(line -> " (" + line.substring(0, Math.min(line.length(), SHOWN_CHARACTERS)) + ")")
            .orElse("");
    return (status > SIGNAL_BASE ? "signal " + (status - SIGNAL_BASE) : "exit code " + status)
        + said;
  }
}
