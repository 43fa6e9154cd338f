package org.farkas.emit.request;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Which compilers a suite is for: gcc and clang, unless gcc does not take the source under test
 * (builtins, types or flags that only clang knows), or clang does not.
 *
 * @param gccRefusal why gcc does not take it, if that is so
 * @param clangRefusal why clang does not take it, if that is so and gcc does
 * @param atomicLibrary whether compilers leave operations on atomic objects to libatomic
 * @param overridden the weak functions that the linker replaces with stubs
 */
public record SuiteCompilers(
    Optional<String> gccRefusal,
    Optional<String> clangRefusal,
    boolean atomicLibrary,
    List<String> overridden) {
  /** Starts the name of the stub for a weak function. */
  public static final String OVERRIDE = "farkas_override_";

  public static final String OVERRIDING = "-Wl,--defsym=";

  /** For sources of which nothing else is known. */
  public static final SuiteCompilers BOTH =
      new SuiteCompilers(Optional.empty(), Optional.empty(), false, List.of());

  public SuiteCompilers overriding(List<String> weak) {
    return new SuiteCompilers(gccRefusal, clangRefusal, atomicLibrary, weak);
  }

  /** The same without gcc. */
  public SuiteCompilers clangAlone(String why) {
    return new SuiteCompilers(Optional.of(why), Optional.empty(), atomicLibrary, overridden);
  }

  /** The same without clang. */
  public SuiteCompilers gccAlone(String why) {
    return new SuiteCompilers(Optional.empty(), Optional.of(why), atomicLibrary, overridden);
  }

  /** The same with the library of atomic operations. */
  public SuiteCompilers withAtomicLibrary() {
    return new SuiteCompilers(gccRefusal, clangRefusal, true, overridden);
  }

  /** What programs are linked with, as words of a command. */
  public List<String> libraries() {
    return Stream.concat(
            atomicLibrary ? Stream.of("-latomic", "-lm") : Stream.of("-lm"),
            overridden.stream().map(it -> OVERRIDING + it + "=" + OVERRIDE + it))
        .toList();
  }

  /** Whether gcc is one of them. */
  public boolean withGcc() {
    return gccRefusal.isEmpty();
  }

  /** The one that commands in comments name. */
  public String command() {
    return withGcc() ? "gcc" : "clang";
  }

  /**
   * What the comment at the top says before the commands.
   *
   * @param where they are to be run, and the like: the end of a sentence
   */
  public List<String> introduction(String where) {
    if (clangRefusal.isPresent()) {
      String why = "For gcc only, because clang rejects the source: " + clangRefusal.get();
      return List.of(why, "", where + ":");
    }
    return gccRefusal
        .map(
            why ->
                List.of("For clang only, because gcc rejects the source: " + why, "", where + ":"))
        .orElseGet(() -> List.of(where + "; clang takes the same flags as gcc:"));
  }
}
