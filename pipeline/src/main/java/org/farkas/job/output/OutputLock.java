package org.farkas.job.output;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.farkas.base.OwnedFiles;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps other commands out of an output folder. The lock is {@code flock(2)} on the folder itself,
 * so it needs no file, and the kernel releases it however the process ends. Java's own locks work
 * only on files.
 */
@NullMarked
public final class OutputLock {
  /** {@code O_RDONLY | O_CLOEXEC}: a child process that outlives the run must not keep the lock. */
  private static final int OPEN_FLAGS = 0x80000;

  /** {@code LOCK_EX | LOCK_NB}. */
  private static final int TRY_LOCK = 2 | 4;

  private static final int UNLOCK = 8;
  private static final int EWOULDBLOCK = 11;

  /**
   * Serves {@code open}, {@code flock} and {@code close}, because each further signature costs
   * start-up time. On x86-64, a pointer and a descriptor are passed in the same register.
   */
  private static final MethodHandle CALL =
      Linker.nativeLinker()
          .downcallHandle(
              FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_INT),
              Linker.Option.captureCallState("errno"));

  private OutputLock() {}

  /**
   * Runs a command that writes into a folder. The command runs without a lock if the folder cannot
   * be made, which it reports itself, or if the file system has no locks.
   *
   * @throws DiagnosticException if another command holds the folder
   */
  public static <T> T holding(Path folder, Supplier<T> command) {
    List<Path> created =
        Stream.iterate(folder.toAbsolutePath(), Objects::nonNull, Path::getParent)
            .takeWhile(each -> Files.notExists(each, LinkOption.NOFOLLOW_LINKS))
            .toList();
    int descriptor = lock(folder);
    try {
      return command.get();
    } finally {
      deleteIfEmpty(created);
      release(descriptor);
    }
  }

  /** Returns the descriptor that holds the lock, or a negative number. */
  private static int lock(Path folder) {
    try (Arena arena = Arena.ofConfined()) {
      if (!Files.isDirectory(folder)) {
        Files.createDirectories(folder);
      }
      int descriptor =
          call("open", arena.allocateFrom(folder.toAbsolutePath() + "/").address(), OPEN_FLAGS);
      if (descriptor >= 0 && call("flock", descriptor, TRY_LOCK) == -EWOULDBLOCK) {
        release(descriptor);
        throw DiagnosticException.resources(
            "output-in-use",
            "another run of Farkas is writing into " + folder,
            "wait until it has ended, or choose another folder with --out");
      }
      return descriptor;
    } catch (IOException _) {
      return -1;
    }
  }

  private static void release(int descriptor) {
    if (descriptor >= 0) {
      // A child between fork and exec shares the descriptor, so closing it is not enough.
      var _ = call("flock", descriptor, UNLOCK);
      var _ = call("close", descriptor, 0);
    }
  }

  /** A command that wrote nothing leaves no folder. */
  private static void deleteIfEmpty(List<Path> folders) {
    try {
      for (Path each : folders) {
        OwnedFiles.deleteIfEmpty(each);
      }
    } catch (IOException _) {
      // An empty folder does no harm.
    }
  }

  /** Calls the C library. A failure gives the negated {@code errno}. */
  private static int call(String function, long first, int second) {
    MemorySegment address = Linker.nativeLinker().defaultLookup().findOrThrow(function);
    try (Arena arena = Arena.ofConfined()) {
      MemoryLayout layout = Linker.Option.captureStateLayout();
      MemorySegment state = arena.allocate(layout);
      int result = (int) CALL.invokeExact(address, state, first, second);
      long errno = layout.byteOffset(MemoryLayout.PathElement.groupElement("errno"));
      return result >= 0 ? result : -state.get(JAVA_INT, errno);
    } catch (Throwable e) {
      throw new IllegalStateException("cannot call " + function, e);
    }
  }
}
