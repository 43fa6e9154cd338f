package org.farkas.jvm.proof;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.jspecify.annotations.NullMarked;

/**
 * One word of the local variables or of the stack (JVMS 2.6). An integer has one term, and a
 * reference has those of {@link ObjectLayout}. A floating-point number, the second word of a {@code
 * long} and an unusable variable have none.
 */
@NullMarked
record Slot(List<Term> parts) {
  static final Slot EMPTY = new Slot(List.of());

  static Slot of(Term integer) {
    return new Slot(List.of(integer));
  }

  boolean isInteger() {
    return parts.size() == 1;
  }

  boolean isReference() {
    return parts.size() > 1;
  }

  Term integer() {
    if (!isInteger()) {
      throw new IllegalStateException("the bytecode uses something else as an integer");
    }
    return parts.getFirst();
  }

  Term part(int index) {
    return parts.get(index);
  }

  Slot with(int index, Term part) {
    List<Term> changed = new ArrayList<>(parts);
    changed.set(index, part);
    return new Slot(changed);
  }

  boolean hasTypeOf(Slot other) {
    return parts.size() == other.parts.size()
        && (!isInteger() || integer().widthBits() == other.integer().widthBits());
  }

  /** This slot if a condition holds, else the other. */
  Slot orElse(TermContext terms, Term condition, Slot other) {
    if (equals(other)) {
      return this;
    }
    return hasTypeOf(other)
        ? new Slot(
            IntStream.range(0, parts.size())
                .mapToObj(i -> terms.ite(condition, part(i), other.part(i)))
                .toList())
        : EMPTY;
  }
}
