package org.farkas.strategy.refine;

import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.farkas.expr.Term;
import org.farkas.expr.eval.Assignment;
import org.farkas.expr.eval.Evaluator;
import org.jspecify.annotations.NullMarked;

/**
 * Replaces large numbers in a solver's answer by small ones. Asked for one more round of a loop, a
 * solver may give billions, and refinement follows every round of a test.
 */
@NullMarked
final class SmallInputs {
  /** The small numbers are the powers of two up to this exponent. */
  private static final int LARGEST_EXPONENT = 9;

  private SmallInputs() {}

  /** The answer, with a small number for each changed input where the constraints allow one. */
  static Assignment of(Assignment answer, Assignment before, List<Term> constraints) {
    Assignment result = answer;
    for (Term input : answer.values().keySet()) {
      if (isLarge(input, answer.value(input)) && !answer.value(input).equals(before.value(input))) {
        result = withSmall(result, input, constraints).orElse(result);
      }
    }
    return result;
  }

  private static boolean isLarge(Term input, BigInteger value) {
    return input.widthBits() <= Long.SIZE && value.bitLength() > LARGEST_EXPONENT + 1;
  }

  /** The last constraint is the new one, and so the most likely to fail. */
  private static Optional<Assignment> withSmall(
      Assignment inputs, Term input, List<Term> constraints) {
    return IntStream.rangeClosed(0, LARGEST_EXPONENT)
        .mapToObj(it -> new Assignment(Map.of(input, BigInteger.ONE.shiftLeft(it)), Map.of()))
        .map(inputs::overriddenBy)
        .filter(it -> new Evaluator(it).holdAll(constraints.reversed()))
        .findFirst();
  }
}
