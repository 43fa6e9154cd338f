package org.farkas.jvm.relaxed;

import java.util.List;
import java.util.Objects;
import org.farkas.expr.Term;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.tree.analysis.BasicValue;
import org.objectweb.asm.tree.analysis.Value;

/**
 * A local variable or an operand on the stack.
 *
 * @param term of an {@code int} or {@code long}; null for the types that the model drops
 * @param compared the two operands, if it is the result of {@code lcmp}
 * @param object of a reference, in a model that keeps references
 */
@NullMarked
record Symbol(BasicValue type, @Nullable Term term, List<Term> compared, @Nullable Reference object)
    implements Value {
  static final Symbol UNUSED = dropped(BasicValue.UNINITIALIZED_VALUE);

  static Symbol of(Term term) {
    BasicValue type = term.widthBits() == Long.SIZE ? BasicValue.LONG_VALUE : BasicValue.INT_VALUE;
    return new Symbol(type, term, List.of(), null);
  }

  static Symbol of(Reference object) {
    return new Symbol(BasicValue.REFERENCE_VALUE, null, List.of(), object);
  }

  static Symbol dropped(BasicValue type) {
    return new Symbol(type, null, List.of(), null);
  }

  /** Its term, where the bytecode guarantees an integer. */
  Term integer() {
    return Objects.requireNonNull(term);
  }

  /** Its object, where the bytecode guarantees a reference. */
  Reference reference() {
    return Objects.requireNonNull(object);
  }

  @Override
  public int getSize() {
    return type.getSize();
  }
}
