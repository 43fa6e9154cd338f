package org.farkas.testcase;

import java.util.Optional;
import org.farkas.base.SourceSpan;
import org.jspecify.annotations.NullMarked;

/**
 * A native run under AddressSanitizer and UndefinedBehaviorSanitizer.
 *
 * @param problem what ended it
 * @param readsEnvironment whether it read a clock, random numbers or a usual environment variable
 */
@NullMarked
public record SanitizedRun(NativeRun run, Optional<Problem> problem, boolean readsEnvironment) {
  /** What a check has found, in the order of {@code farkas_problem} in {@code sanitizer.h}. */
  public enum Kind {
    BEYOND_OBJECT,
    BEYOND_INPUT,
    USE_AFTER_FREE,
    USE_AFTER_SCOPE,
    DOUBLE_FREE,
    INVALID_FREE,
    NULL_POINTER,
    MISALIGNED,
    SIGNED_OVERFLOW,
    DIVISION_BY_ZERO,
    SHIFT,
    POINTER_OVERFLOW,
    INVALID_VALUE,
    FLOAT_CAST,
    INVALID_ARGUMENT,
    UNREACHABLE,
    ARRAY_SIZE,
    ASSERTION,
    STUB_OVERFLOW,
    SYSTEM_CALL,
    TOO_MUCH_MEMORY
  }

  /**
   * A failed check.
   *
   * @param where the innermost line of the user's files; it has no column
   * @param assertion the text of the assertion, or empty
   * @param input for {@link Kind#BEYOND_INPUT}, the input object that is nearest to the access
   * @param beforeInput whether the access is before the start of that object
   */
  public record Problem(
      Kind kind,
      SourceSpan where,
      String assertion,
      Optional<InputObject> input,
      boolean beforeInput) {}
}
