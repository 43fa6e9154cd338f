package org.farkas.jvm.run;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.farkas.base.ChildProcess;
import org.farkas.base.DebugLog;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps JVMs and the compiler's open jars for the next class of a module, because they start more
 * slowly than a small class is searched. Safe for several threads.
 */
@NullMarked
public final class WarmTools implements AutoCloseable {
  /** Closes each tool after its first use. */
  public static final WarmTools NONE = new WarmTools(0);

  /** As many as two classes each of two modules need at once. */
  private static final int MAX_IDLE = 28;

  /** A contained process dies with the thread that has started it, so that one never ends. */
  private static final ExecutorService STARTER =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("jvm-starter").factory());

  private final List<Map.Entry<Object, Closeable>> idle = new ArrayList<>();
  private int capacity;

  public WarmTools() {
    this(MAX_IDLE);
  }

  private WarmTools(int capacity) {
    this.capacity = capacity;
  }

  static Process start(ProcessBuilder command) throws IOException {
    try {
      return CompletableFuture.supplyAsync(
              () -> {
                try {
                  return ChildProcess.start(command);
                } catch (IOException e) {
                  throw new CompletionException(e);
                }
              },
              STARTER)
          .join();
    } catch (CompletionException e) {
      throw new IOException(Objects.requireNonNullElse(e.getCause(), e).getMessage(), e);
    }
  }

  /** Takes the tool that was last kept under an equal key. */
  public synchronized <T extends Closeable> Optional<T> take(Object key, Class<T> type) {
    Optional<Map.Entry<Object, Closeable>> found =
        idle.reversed().stream()
            .filter(it -> it.getKey().equals(key) && type.isInstance(it.getValue()))
            .findFirst();
    found.ifPresent(idle::remove);
    return found.map(it -> type.cast(it.getValue()));
  }

  public synchronized void keep(Object key, Closeable tool) {
    idle.add(Map.entry(key, tool));
    trim();
  }

  private void trim() {
    while (idle.size() > capacity) {
      try {
        idle.removeFirst().getValue().close();
      } catch (IOException e) {
        DebugLog.failure("an idle tool cannot be closed", e);
      }
    }
  }

  @Override
  public synchronized void close() {
    capacity = 0;
    trim();
  }
}
