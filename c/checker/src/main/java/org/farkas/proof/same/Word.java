package org.farkas.proof.same;

import java.util.Optional;
import org.farkas.expr.Term;
import org.jspecify.annotations.NullMarked;

/**
 * The value of a register. An aggregate is its members joined, and a pointer is a number.
 *
 * @param unset when it comes from a local variable that has no value
 * @param area what a pointer is known to point into
 */
@NullMarked
record Word(Term bits, Term unset, Optional<Area> area) {
  enum Kind {
    /** A local variable whose address goes nowhere. It has a memory of its own. */
    PRIVATE,
    CONSTANT,
    /** Any other variable. */
    SHARED,
    /** The structure that a parameter points to. It may overlap others. */
    POINTEE
  }

  record Area(Kind kind, String name, Term start, long bytes) {}

  Optional<Area> in(Kind kind) {
    return area.filter(it -> it.kind() == kind);
  }

  Word with(Term other) {
    return new Word(other, unset, area);
  }
}
