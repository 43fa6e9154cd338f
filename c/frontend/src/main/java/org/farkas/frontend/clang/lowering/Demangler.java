package org.farkas.frontend.clang.lowering;

import static java.lang.foreign.ValueLayout.ADDRESS;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import org.jspecify.annotations.NullMarked;

/** Makes mangled names readable with libstdc++, which clang itself needs. */
@NullMarked
public final class Demangler {
  private static final Linker LINKER = Linker.nativeLinker();
  private static final MethodHandle DEMANGLE =
      LINKER.downcallHandle(
          SymbolLookup.libraryLookup("libstdc++.so.6", Arena.global())
              .findOrThrow("__cxa_demangle"),
          FunctionDescriptor.of(ADDRESS, ADDRESS, ADDRESS, ADDRESS, ADDRESS));
  private static final MethodHandle FREE =
      LINKER.downcallHandle(
          LINKER.defaultLookup().findOrThrow("free"), FunctionDescriptor.ofVoid(ADDRESS));

  private Demangler() {}

  /** The symbol itself if it is no mangled name. */
  public static String readable(String symbol) {
    if (!symbol.startsWith("_Z")) {
      return symbol;
    }
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment none = MemorySegment.NULL;
      MemorySegment text =
          (MemorySegment) DEMANGLE.invokeExact(arena.allocateFrom(symbol), none, none, none);
      String readable =
          text.equals(none) ? symbol : text.reinterpret(Integer.MAX_VALUE).getString(0);
      FREE.invokeExact(text);
      return readable;
    } catch (Throwable e) {
      throw new IllegalStateException("can't demangle " + symbol, e);
    }
  }
}
