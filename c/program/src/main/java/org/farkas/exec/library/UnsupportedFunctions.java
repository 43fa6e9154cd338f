package org.farkas.exec.library;

import java.util.Set;

/**
 * Functions whose effect no stub can stand for: they change where the program goes on, or how it
 * rounds, or they are atomic operations.
 */
public final class UnsupportedFunctions {
  private static final Set<String> NAMES =
      Set.of(
          "longjmp",
          "__longjmp_chk",
          "_longjmp",
          "siglongjmp",
          "fork",
          "vfork",
          "pthread_create",
          "thrd_create",
          "signal",
          "sigaction",
          "atexit",
          "at_quick_exit",
          "getcontext",
          "setcontext",
          "makecontext",
          "swapcontext",
          "fesetround",
          "fesetenv",
          "feupdateenv",
          "fesetmode",
          "llvm.set.rounding",
          "llvm.x86.sse.ldmxcsr");

  private UnsupportedFunctions() {}

  public static boolean contains(String name) {
    return NAMES.contains(name) || AtomicLibrary.contains(name);
  }
}
