package org.farkas.frontend.clang.ast;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.bytedeco.llvm.clang.CXIndex;
import org.bytedeco.llvm.global.clang;
import org.farkas.frontend.clang.driver.ClangTools;
import org.jspecify.annotations.NullMarked;

/** Sets libclang up for parsing in this process. */
@NullMarked
final class ParserIndex {
  private static final String NO_THREADS = "LIBCLANG_NOTHREADS";

  /** The indexes that no thread uses, by whether they show only the file's own declarations. */
  private static final Map<Boolean, Deque<CXIndex>> FREE = new HashMap<>();

  private ParserIndex() {}

  /**
   * Lends an index to one parse.
   *
   * @param excludesPrecompiled a file's children are then the declarations that clang gives its
   *     code generator, and these include the instantiated functions
   */
  static <T> T lend(boolean excludesPrecompiled, Function<CXIndex, T> parse) {
    CXIndex index = take(excludesPrecompiled);
    try {
      return parse.apply(index);
    } finally {
      giveBack(excludesPrecompiled, index);
    }
  }

  /**
   * Making an index switches libclang's crash recovery on, which would take SIGSEGV away from the
   * JVM. So all are made at once, two for each reading, and it is switched off again.
   */
  private static synchronized CXIndex take(boolean excludesPrecompiled) {
    if (FREE.isEmpty()) {
      ClangTools.loadLibraries();
      if (System.getenv(NO_THREADS) == null) {
        parseInCallingThread();
      }
      for (int i = 0; i < 2 * Readings.MOST_OPEN; i++) {
        giveBack(false, clang.clang_createIndex(0, 0));
        giveBack(true, clang.clang_createIndex(1, 0));
      }
      clang.clang_toggleCrashRecovery(0);
    }
    return free(excludesPrecompiled).pop();
  }

  private static synchronized void giveBack(boolean excludesPrecompiled, CXIndex index) {
    free(excludesPrecompiled).push(index);
  }

  private static Deque<CXIndex> free(boolean excludesPrecompiled) {
    return FREE.computeIfAbsent(excludesPrecompiled, _ -> new ArrayDeque<>());
  }

  /** Otherwise libclang parses in a thread of its own, whose stack has only 8 MiB. */
  @SuppressWarnings("restricted")
  private static void parseInCallingThread() {
    Linker linker = Linker.nativeLinker();
    try (Arena arena = Arena.ofConfined()) {
      linker
          .downcallHandle(
              linker.defaultLookup().findOrThrow("setenv"),
              FunctionDescriptor.ofVoid(
                  ValueLayout.ADDRESS, ValueLayout.ADDRESS, ValueLayout.JAVA_INT))
          .invokeExact(arena.allocateFrom(NO_THREADS), arena.allocateFrom("1"), 1);
    } catch (Throwable e) {
      throw new IllegalStateException("cannot set " + NO_THREADS, e);
    }
  }
}
