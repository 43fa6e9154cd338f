package org.farkas.exec.library;

/**
 * The functions of libatomic, which compilers call for objects that are too large or too little
 * aligned for the processor's instructions. They are operations of the language, so never stubs.
 */
public final class AtomicLibrary {
  private AtomicLibrary() {}

  public static boolean contains(String name) {
    return name.startsWith("__atomic_");
  }
}
