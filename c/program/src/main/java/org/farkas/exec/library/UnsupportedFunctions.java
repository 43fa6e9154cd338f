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

  private static final Set<String> REGISTERING =
      Set.of("pthread_create", "thrd_create", "signal", "sigaction", "atexit", "at_quick_exit");

  private UnsupportedFunctions() {}

  /**
   * Whether it takes code that may run at any later time. Tests may stub it, but proofs may not.
   */
  public static boolean registersCode(String name) {
    return REGISTERING.contains(name);
  }

  public static boolean contains(String name) {
    return NAMES.contains(name) || registersCode(name) || AtomicLibrary.contains(name);
  }
}
