package org.farkas.solve.milp;

import org.jspecify.annotations.NullMarked;

/** The formulas that imply a Boolean term and its negation. */
@NullMarked
record Truth(Formula holds, Formula fails) {
  Truth not() {
    return new Truth(/* holds= */ fails, /* fails= */ holds);
  }

  Truth and(Truth other) {
    return new Truth(Formula.all(holds, other.holds), Formula.any(fails, other.fails));
  }

  Truth choose(Truth whenTrue, Truth whenFalse) {
    return new Truth(
        Formula.any(Formula.all(holds, whenTrue.holds), Formula.all(fails, whenFalse.holds)),
        Formula.any(Formula.all(holds, whenTrue.fails), Formula.all(fails, whenFalse.fails)));
  }

  Truth where(LinearValue left, LinearValue right) {
    return new Truth(
        Formula.all(left.valid(), right.valid(), holds),
        Formula.all(left.valid(), right.valid(), fails));
  }
}
