package org.farkas.app.campaign;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Function;
import org.farkas.job.ExitStatus;
import org.jspecify.annotations.NullMarked;

/**
 * The child process of an executor. It runs one task after the other, so only the first one pays
 * for starting Java and for loading clang and the solvers. Each line of its input names a folder
 * with {@code task.zip}, and the task is finished when {@code result.zip} is there.
 */
@NullMarked
public final class TaskServer {
  private TaskServer() {}

  /**
   * Serves until the input ends, as it does when the executor is killed.
   *
   * @param work runs a task in its language
   * @param end ends the process at once
   */
  public static void serve(Path mirror, Function<TaskPlace, Record> work, Consumer<ExitStatus> end)
      throws IOException {
    Path real = mirror.toRealPath();
    Toolchain toolchain = new Toolchain();
    ExecutorService thread =
        Executors.newSingleThreadExecutor(
            Thread.ofPlatform().uncaughtExceptionHandler(crash(end)).factory());
    try {
      new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
          .lines()
          .forEach(folder -> thread.execute(() -> run(real, Path.of(folder), toolchain, work)));
    } finally {
      end.accept(ExitStatus.INTERRUPTED);
    }
  }

  private static void run(
      Path mirror, Path folder, Toolchain toolchain, Function<TaskPlace, Record> work) {
    try {
      TaskRun.run(mirror, folder, toolchain, work);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Without an end, the executor would wait for the result for ever. */
  private static Thread.UncaughtExceptionHandler crash(Consumer<ExitStatus> end) {
    return (thread, failure) -> {
      try {
        Thread.currentThread().getThreadGroup().uncaughtException(thread, failure);
      } finally {
        end.accept(ExitStatus.INTERNAL);
      }
    };
  }
}
