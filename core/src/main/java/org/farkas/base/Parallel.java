package org.farkas.base;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Runs one task for several inputs at once. */
@NullMarked
public final class Parallel {
  private Parallel() {}

  /** The results in the order of the inputs. It throws the first failure after all have ended. */
  public static <T, R> List<R> map(List<T> inputs, int processors, Function<T, R> task) {
    try (ExecutorService threads = Executors.newFixedThreadPool(processors)) {
      List<CompletableFuture<R>> running =
          inputs.stream()
              .map(
                  it ->
                      CompletableFuture.supplyAsync(
                          () -> task.apply(it), work -> threads.execute(Deadline.inherited(work))))
              .toList();
      return running.stream().map(CompletableFuture::join).toList();
    } catch (CompletionException e) {
      switch (e.getCause()) {
        case RuntimeException failure -> throw failure;
        case Error failure -> throw failure;
        case null, default -> throw e;
      }
    }
  }
}
