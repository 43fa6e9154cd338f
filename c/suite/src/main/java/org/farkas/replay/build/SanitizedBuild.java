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
  /** All accesses to shadow memory are calls, so the run-time can keep it anywhere. */
  static final List<String> FLAGS =
      List.of(
          "-fsanitize=address",
          "-fsanitize-address-outline-instrumentation",
          "-fsanitize-address-use-after-scope",
          "-fsanitize-address-use-after-return=never",
          "-fno-sanitize-address-globals-dead-stripping",
          "-fno-sanitize-address-use-odr-indicator",
          "-mllvm=-asan-mapping-offset=0",
          "-mllvm=-asan-max-inline-poisoning-size=0",
          "-mllvm=-asan-instrument-dynamic-allocas=0");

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
}
