package org.farkas.jvm.agent.container;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import org.jspecify.annotations.NullMarked;

/** Makes system calls. The numbers in this package are those of Linux on x86-64. */
@NullMarked
public final class Kernel {
  private static final ValueLayout WORD = ValueLayout.JAVA_LONG;
  private static final MethodHandle SYSCALL =
      Linker.nativeLinker()
          .downcallHandle(
              Linker.nativeLinker().defaultLookup().findOrThrow("syscall"),
              FunctionDescriptor.of(WORD, WORD, WORD, WORD, WORD, WORD, WORD));

  private static final int CLOSE = 3;

  private Kernel() {}

  /** Returns the result of the call, or -1 if it fails. */
  public static long call(long number, long first, long second, long third) {
    try {
      return (long) SYSCALL.invokeExact(number, first, second, third, 0L, 0L);
    } catch (Throwable e) {
      throw new IllegalStateException("system call " + number, e);
    }
  }

  public static void close(long descriptor) {
    call(CLOSE, descriptor, 0, 0);
  }
}
