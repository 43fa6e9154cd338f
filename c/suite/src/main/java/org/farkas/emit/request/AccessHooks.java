package org.farkas.emit.request;

import java.util.List;
import java.util.stream.Stream;
import org.farkas.testcase.Effect;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/**
 * The flags of a build with redirected accesses. They make the compiler call the hooks of {@code
 * farkas_accesses.c}, so the source needs no edited copy. A build holds those for gcc.
 */
@NullMarked
public final class AccessHooks {
  public static final String MACRO = "-DFARKAS_ACCESSES";

  /** {@code -Wp} hides the option from the linker. gcc cannot combine it with AddressSanitizer. */
  public static final List<String> FOR_GCC =
      List.of("-fno-sanitize=address", "-Wp,-fsanitize=thread");

  public static final List<String> FOR_CLANG =
      List.of(
          "-Wp,-fsanitize-coverage-type=1,-fsanitize-coverage-trace-loads,-fsanitize-coverage-trace-stores");

  private AccessHooks() {}

  public static boolean areNeededBy(EmissionTest test) {
    return changesReads(test.inputs()) || test.accesses().hasOrder();
  }

  public static boolean changesReads(InputVector inputs) {
    return Effect.in(inputs).anyMatch(it -> it.kind() == Effect.Kind.READ);
  }

  public static boolean areIn(List<String> flags) {
    return flags.contains(MACRO);
  }

  public static List<String> added(List<String> flags) {
    return areIn(flags)
        ? flags
        : Stream.of(flags, List.of(MACRO), FOR_GCC).flatMap(List::stream).toList();
  }

  /** The flags without those that depend on the compiler. */
  public static List<String> common(List<String> flags) {
    return flags.stream().filter(it -> !areIn(flags) || !FOR_GCC.contains(it)).toList();
  }

  /**
   * Returns the flags with those that a compiler needs.
   *
   * @param compiler its name, or a command that runs it
   */
  public static List<String> forCompiler(String compiler, List<String> flags) {
    return areIn(flags) && compiler.matches("(?s).*clang[^/]*(\\s.*)?")
        ? Stream.concat(common(flags).stream(), FOR_CLANG.stream()).toList()
        : flags;
  }
}
