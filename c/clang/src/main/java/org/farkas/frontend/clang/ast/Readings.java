package org.farkas.frontend.clang.ast;

import java.io.IOException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.bytedeco.javacpp.PointerScope;
import org.farkas.frontend.clang.driver.ClangTools;
import org.jspecify.annotations.NullMarked;

/**
 * Runs the work that uses libclang. Several readings may parse at once. Only one walks its trees,
 * because JavaCPP does not guard its callbacks against threads.
 */
@NullMarked
public final class Readings {
  /** A reading has up to three units, and JavaCPP allows ten callbacks of a class. */
  static final int MOST_OPEN = 3;

  private static final Semaphore OPEN = new Semaphore(MOST_OPEN, true);
  private static final ReentrantLock WALKING = new ReentrantLock(true);

  private Readings() {}

  /** Runs a reading on a large stack, and frees its cursors afterwards. */
  public static <T> T run(LargeStack.Action<T> reading) throws IOException {
    ClangTools.loadLibraries();
    return LargeStack.call(
        () -> {
          OPEN.acquireUninterruptibly();
          WALKING.lock();
          try (PointerScope _ = new PointerScope()) {
            return reading.run();
          } finally {
            WALKING.unlock();
            OPEN.release();
          }
        });
  }

  /** Lets other readings walk while this thread parses, or waits for a parser. */
  @SuppressWarnings("LockNotBeforeTry") // the caller held the lock, and gets it back
  static <T> T parsing(Supplier<T> work) {
    if (!WALKING.isHeldByCurrentThread()) {
      return work.get();
    }
    WALKING.unlock();
    try {
      return work.get();
    } finally {
      WALKING.lock();
    }
  }
}
