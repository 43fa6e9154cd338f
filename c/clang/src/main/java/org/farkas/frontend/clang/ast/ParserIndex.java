package org.farkas.frontend.clang.ast;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.util.List;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXIndex;
import org.bytedeco.llvm.global.clang;
import org.farkas.frontend.clang.driver.ClangTools;
import org.jspecify.annotations.NullMarked;

/** Sets libclang up for parsing in this process. */
@NullMarked
final class ParserIndex {
  private static final String NO_THREADS = "LIBCLANG_NOTHREADS";

  private static List<CXIndex> indices = List.of();

  private ParserIndex() {}

  /**
   * The index of one of the two threads that parse. Making an index switches libclang's crash
   * recovery on, which would take SIGSEGV away from the JVM; it has to be switched off at once.
   *
   * <p>An index for C++ excludes precompiled headers. A file's children are then the declarations
   * that clang gives its code generator, and these include the instantiated functions.
   */
  static synchronized CXIndex of(List<String> flags, int thread) {
    if (indices.isEmpty()) {
      ClangTools.loadLibraries();
      if (System.getenv(NO_THREADS) == null) {
        parseInCallingThread();
      }
      indices = Stream.of(0, 0, 1, 1).map(local -> clang.clang_createIndex(local, 0)).toList();
      clang.clang_toggleCrashRecovery(0);
    }
    return indices.get((flags.contains("c++") ? 2 : 0) + thread);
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
