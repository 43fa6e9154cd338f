package org.farkas.replay.build;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The build of a program with AddressSanitizer and UndefinedBehaviorSanitizer, made at its first
 * use. Its run-time is {@code sanitizer.h}, so it needs no sanitizer library. Thread-safe.
 */
@NullMarked
public final class SanitizedBuild {
  /** The checks for null pointers in the library's templates would double the time to compile. */
  static final String IGNORE_LIST = "[null|alignment|pointer-overflow]\nsrc:*/include/c++/*\n";

  private static final String CHECKS =
      "null,alignment,array-bounds,shift,bool,enum,integer-divide-by-zero,float-cast-overflow,"
          + "pointer-overflow,nonnull-attribute,vla-bound,builtin,return,unreachable";

  private @Nullable Supplier<NativeProgram> build;
  private Optional<NativeProgram> program = Optional.empty();

  SanitizedBuild(@Nullable Supplier<NativeProgram> build) {
    this.build = build;
  }

  /** Empty if the program has none. If the build fails, only the first call throws. */
  public synchronized Optional<NativeProgram> get() {
    Supplier<NativeProgram> due = build;
    build = null;
    if (due != null) {
      program = Optional.of(due.get());
    }
    return program;
  }

  /** All accesses to shadow memory are calls, so the run-time can keep it anywhere. */
  static List<String> flags(boolean wraps, String ignoreList) {
    String checks = CHECKS + (wraps ? "" : ",signed-integer-overflow");
    return List.of(
        "-fsanitize=address," + checks,
        "-fsanitize-address-outline-instrumentation",
        "-fsanitize-address-use-after-scope",
        "-fsanitize-address-use-after-return=never",
        "-fno-sanitize-address-globals-dead-stripping",
        "-fno-sanitize-address-use-odr-indicator",
        "-fsanitize-undefined-strip-path-components=-1",
        "-fsanitize-ignorelist=" + ignoreList,
        "-mllvm=-asan-mapping-offset=0",
        "-mllvm=-asan-max-inline-poisoning-size=0",
        "-mllvm=-asan-instrument-dynamic-allocas=0",
        "-funwind-tables",
        "-gdwarf-4",
        "-gline-tables-only",
        "-fdebug-compilation-dir=.");
  }
}
