package org.farkas.jvm.sequence;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** An argument of a {@link Step}. */
@NullMarked
public sealed interface Value {
  Value NULL = new Literal(null);

  /** A boxed primitive, a string or null. */
  record Literal(@Nullable Object value) implements Value {}

  /** The result of an earlier step. */
  record Reference(int step) implements Value {}
}
