package org.farkas.benchmarks.field;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.NullMarked;

/** Runs tasks in the order of their start, one on each processor. Closing waits for all. */
@NullMarked
public final class Workers implements AutoCloseable {
  /** The result of a task. Another task may wait for it only if that task was started later. */
  public record Pending<T>(Future<T> future) {
    public T get() throws IOException {
      try {
        return future.get();
      } catch (ExecutionException e) {
        if (e.getCause() instanceof IOException cause) {
          throw cause;
        }
        throw new IllegalStateException(e.getCause());
      } catch (InterruptedException e) {
        throw new InterruptedIOException("the benchmark was interrupted");
      }
    }
  }

  private final ExecutorService pool =
      Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());

  public <T> Pending<T> start(Callable<T> task) {
    return new Pending<>(pool.submit(task));
  }

  @Override
  public void close() {
    pool.close();
  }
}
