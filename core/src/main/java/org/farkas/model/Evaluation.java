package org.farkas.model;

import org.jspecify.annotations.NullMarked;

/**
 * When a decision or switch is evaluated. Marks record only what happens at run time, and proofs
 * are about marks. Where several values apply, the last one counts.
 */
@NullMarked
public enum Evaluation {
  RUN_TIME,

  /** At run time, unless the compiler evaluates or discards it; the compiled code shows which. */
  UNLESS_OMITTED,

  /** In a function that the compiler may call too. A proof must hold for all its inputs. */
  CONSTEXPR_FUNCTION,

  /** The compiler may evaluate it too, so no proof about its marks counts. */
  BOTH,

  /** The compiler evaluates or discards it. It keeps its number and marks, but has no targets. */
  COMPILE_TIME
}
