package org.farkas.expr.simplify;

import java.math.BigInteger;
import java.util.Optional;
import org.farkas.expr.Application;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;

/**
 * Choices between constants: of one and zero it is the condition extended, of other neighbouring
 * ones and zero the condition repeated and placed; an operator on a choice between constants and a
 * constant, or another choice on the same condition, chooses between the results.
 */
final class ConstantChoices extends Rule {
  ConstantChoices() {
    super(
        Operator.ITE,
        Operator.ZERO_EXTEND,
        Operator.SIGN_EXTEND,
        Operator.CONCAT,
        Operator.NOT,
        Operator.ADD,
        Operator.SUB,
        Operator.MUL,
        Operator.AND,
        Operator.OR,
        Operator.XOR);
  }

  @Override
  Optional<Term> apply(TermContext terms, Application application) {
    return switch (application.operator()) {
      case ITE -> canonical(terms, application);
      case NOT -> {
        Term choice = application.first();
        yield Shapes.isConstantChoice(choice)
            ? Optional.of(Shapes.onSides(terms, choice, terms::not))
            : Optional.empty();
      }
      case ZERO_EXTEND, SIGN_EXTEND -> {
        Term choice = application.first();
        int width = application.widthBits();
        Operator operator = application.operator();
        yield Shapes.isConstantChoice(choice)
            ? Optional.of(
                Shapes.onSides(terms, choice, side -> terms.convert(operator, side, width)))
            : Optional.empty();
      }
      default -> Shapes.intoChoices(terms, application, Shapes::isConstantChoice);
    };
  }

  private static Optional<Term> canonical(TermContext terms, Application application) {
    Term condition = application.first();
    Term whenTrue = application.operand(1);
    Term whenFalse = application.operand(2);
    int width = application.widthBits();
    if (width <= 1 || !whenTrue.isConstant() || !whenFalse.isConstant()) {
      return Optional.empty();
    }
    if (Shapes.isZero(whenFalse)) {
      return extended(terms, condition, whenTrue);
    }
    return Shapes.isZero(whenTrue)
        ? extended(terms, terms.not(condition), whenFalse)
        : Optional.empty();
  }

  /** The choice of a constant or else zero: if its ones are neighbours, each is the condition. */
  private static Optional<Term> extended(TermContext terms, Term condition, Term constant) {
    BigInteger value = constant.bigValue();
    int low = value.getLowestSetBit();
    int length = value.bitLength() - low;
    if (value.bitCount() != length) {
      return Optional.empty();
    }
    Term ones = Shapes.signExtend(terms, condition, length);
    Term placed = low == 0 ? ones : Shapes.concat(terms, ones, Shapes.zero(terms, low));
    return Optional.of(Shapes.zeroExtend(terms, placed, constant.widthBits()));
  }
}
