package org.farkas.library.engine;

import java.util.Locale;
import org.farkas.exec.semantics.UndefinedKind;
import org.jspecify.annotations.NullMarked;

/** Undefined behaviour after which a program can go on. */
@NullMarked
public enum PassableFault {
  SIGNED_OVERFLOW(UndefinedKind.SIGNED_OVERFLOW),
  SHIFT(UndefinedKind.SHIFT_AMOUNT),
  NULL_ARGUMENT(UndefinedKind.PROMISED_NOT_NULL),
  MISALIGNED(UndefinedKind.MISALIGNED_ACCESS),
  POINTER_OVERFLOW(UndefinedKind.POINTER_ARITHMETIC),
  FLOAT_CONVERSION(UndefinedKind.FLOAT_TO_INTEGER),
  FUNCTION_TYPE(UndefinedKind.CALL_MISMATCH),
  INVALID_BOOL(UndefinedKind.TRUTH_VALUE),
  /** A function such as {@code memcpy} gets NULL for no bytes. */
  NULL_FOR_NO_BYTES(UndefinedKind.PROMISED_NOT_NULL),
  NULL_PLUS_ZERO(UndefinedKind.POINTER_ARITHMETIC),
  /** A project's own {@code offsetof} takes the address of a member at a constant NULL. */
  OFFSET_OF_NULL(UndefinedKind.POINTER_ARITHMETIC);

  private final UndefinedKind kind;

  PassableFault(UndefinedKind kind) {
    this.kind = kind;
  }

  public UndefinedKind kind() {
    return kind;
  }

  /** Its name in {@code farkas.yaml}. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Whether it mostly comes from an input that the library need not accept. */
  public boolean isMild() {
    return this != SIGNED_OVERFLOW && this != NULL_FOR_NO_BYTES;
  }

  /** Whether all compilers give it the expected meaning, so that it is no finding. */
  public boolean isHarmless() {
    return this == NULL_PLUS_ZERO || this == OFFSET_OF_NULL;
  }

  /** Whether it is harmless or C2y defines it. */
  public boolean isAlwaysTolerated() {
    return this == NULL_FOR_NO_BYTES || isHarmless();
  }
}
