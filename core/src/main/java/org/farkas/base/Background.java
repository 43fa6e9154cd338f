package org.farkas.base;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** Work in a thread of its own, whose result or failure the starting thread collects later. */
public final class Background<T> implements AutoCloseable {
  private final CompletableFuture<T> outcome;

  private Background(CompletableFuture<T> outcome) {
    this.outcome = outcome;
  }

  /** Starts work that ends by itself: it is never cancelled. */
  public static <T> Background<T> start(String name, Supplier<T> work) {
    return start(name, 0, work);
  }

  /** The same with a stack of this size; 0 gives the usual one. */
  public static <T> Background<T> start(String name, long stackBytes, Supplier<T> work) {
    return new Background<>(
        CompletableFuture.supplyAsync(
            work,
            task ->
                Thread.ofPlatform()
                    .daemon()
                    .name(name)
                    .stackSize(stackBytes)
                    .start(Deadline.inherited(task))));
  }

  /** Waits for the result; throws what the work has thrown. */
  public T result() {
    return resultOf(outcome);
  }

  /** The same for any work. */
  public static <T> T resultOf(CompletableFuture<T> outcome) {
    try {
      return outcome.join();
    } catch (CompletionException e) {
      switch (e.getCause()) {
        case RuntimeException failure -> throw failure;
        case Error failure -> throw failure;
        default -> throw e;
      }
    }
  }

  /** Waits for the end, so that the work does not outlive the files that it uses. */
  @Override
  public void close() {
    outcome.handle((_, _) -> true).join();
  }
}
