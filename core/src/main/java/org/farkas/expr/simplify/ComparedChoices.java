package org.farkas.expr.simplify;

import java.util.Optional;
import org.farkas.expr.Application;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;

/**
 * A comparison of a choice between constants with a constant is decided on either branch, and one
 * of two choices by the same condition, as states have that were joined, compares what each
 * chooses: what the same terms were compared with elsewhere is known then.
 */
final class ComparedChoices extends Rule {
  ComparedChoices() {
    super(Operator.COMPARISONS);
  }

  @Override
  Optional<Term> apply(TermContext terms, Application application) {
    return Shapes.intoChoices(
        terms, application, term -> Shapes.is(term, Operator.ITE) && term.widthBits() > 1);
  }
}
