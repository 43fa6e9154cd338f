package org.farkas.exec.machine;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import org.farkas.base.ExtendedFloat;
import org.farkas.exec.semantics.ConcreteFloats;
import org.farkas.expr.Bits;
import org.farkas.expr.Term;
import org.farkas.expr.eval.Assignment;
import org.farkas.ir.Type;

/**
 * Functions of math.h that no standard fixes to the last bit: the result is any value, and what it
 * decides is approximate; the value that Java computes for the model's arguments is the likely one.
 */
record InexactFunctions(Execution x) {
  /** Each result takes time in proportion to the earlier ones of its run. */
  private static final int MAX_RESULTS = 2_100;

  /** After each result, the terms of the next arguments are evaluated again. */
  private static final long MAX_EVALUATIONS = 4_000_000;

  static final String TOO_LONG = "a long computation with results of math.h";

  /** Calls a function; false if it is none of these. */
  boolean call(String name, Op.Call op) {
    if (!(op.resultType() instanceof Type.Float type)) {
      return false;
    }
    int width = x.program.width(type);
    if (width != 32 && width != 64 && width != ExtendedFloat.BITS) {
      return false;
    }
    double first = argument(op, 0, width);
    double second = op.arguments().length > 1 ? argument(op, 1, width) : 0;
    String base = width != 64 ? name.substring(0, name.length() - 1) : name;
    OptionalDouble likely = value(base, first, second);
    if (likely.isEmpty()) {
      return false;
    }
    if (x.takesLikelyResults) {
      x.set(op.result(), 0, x.terms.constant(width, bitsOf(likely.getAsDouble(), width)));
      return true;
    }
    if (x.state.suggested() > MAX_RESULTS
        || (long) x.state.suggested() * x.state.evaluator().size() > MAX_EVALUATIONS) {
      throw Interruption.end(
          new PathEnd.Cut(PathEnd.Limit.INSTRUCTIONS, TOO_LONG, x.state.where()));
    }
    Term result = x.unknownResult(name, width);
    x.state.suggest(Map.of(result, bitsOf(likely.getAsDouble(), width)));
    x.set(op.result(), 0, result);
    return true;
  }

  /** Whether a variable is the result of such a function, which Java computes nearly exactly. */
  static boolean isResult(Term variable) {
    String name = variable.name().substring(0, Math.max(0, variable.name().indexOf('#')));
    return variable.kind() == Term.VariableKind.APPROXIMATE
        && !name.isEmpty()
        && !name.startsWith("erf")
        && value(variable.widthBits() == 64 ? name : name.substring(0, name.length() - 1), 0, 0)
            .isPresent();
  }

  /** Values of results that differ from a model's by more than those of any C library do. */
  static List<Assignment> perturbed(List<Term> results, Assignment model) {
    List<Assignment> all = new ArrayList<>();
    for (int pattern = 0; pattern < 4; pattern++) {
      Map<Term, BigInteger> values = new HashMap<>();
      for (int i = 0; i < results.size(); i++) {
        Term result = results.get(i);
        BigInteger bits = model.value(result);
        int width = result.widthBits();
        // Zeros, infinities and NaN are exact.
        double number =
            width == ExtendedFloat.BITS
                ? ExtendedFloat.ofBits(bits).approximately()
                : ConcreteFloats.value(width, bits.longValue());
        if (Double.isFinite(number) && number != 0) {
          double error = (width == 32 ? 1e-6 : 1e-12) * ((pattern >> (i & 1) & 1) == 0 ? 1 : -1);
          values.put(result, bitsOf(number * (1 + error), width));
        }
      }
      all.add(model.overriddenBy(new Assignment(values, Map.of())));
    }
    return all;
  }

  private static BigInteger bitsOf(double number, int width) {
    long bits = width == 32 ? ConcreteFloats.bits((float) number) : ConcreteFloats.bits(number);
    return width == ExtendedFloat.BITS ? ExtendedFloat.of(number).bits() : Bits.unsigned(bits);
  }

  private double argument(Op.Call op, int index, int width) {
    Term term = x.term(op.arguments()[index], width);
    x.taints.of(term).suggestValues(x.state);
    return width == ExtendedFloat.BITS
        ? ExtendedFloat.ofBits(x.state.evaluator().value(term)).approximately()
        : ConcreteFloats.value(width, x.state.evaluator().narrow(term));
  }

  private static OptionalDouble value(String name, double a, double b) {
    double result;
    switch (name) {
      case "sin" -> result = Math.sin(a);
      case "cos" -> result = Math.cos(a);
      case "tan" -> result = Math.tan(a);
      case "asin" -> result = Math.asin(a);
      case "acos" -> result = Math.acos(a);
      case "atan" -> result = Math.atan(a);
      case "atan2" -> result = Math.atan2(a, b);
      case "sinh" -> result = Math.sinh(a);
      case "cosh" -> result = Math.cosh(a);
      case "tanh" -> result = Math.tanh(a);
      case "asinh" -> result = Math.copySign(Math.log(Math.abs(a) + Math.sqrt(a * a + 1)), a);
      case "acosh" -> result = Math.log(a + Math.sqrt(a * a - 1));
      case "atanh" -> result = Math.log1p(2 * a / (1 - a)) / 2;
      case "exp" -> result = Math.exp(a);
      case "exp2" -> result = Math.pow(2, a);
      case "exp10" -> result = Math.pow(10, a);
      case "expm1" -> result = Math.expm1(a);
      case "log" -> result = Math.log(a);
      case "log2" -> result = Math.log(a) / Math.log(2);
      case "log10" -> result = Math.log10(a);
      case "log1p" -> result = Math.log1p(a);
      case "pow" -> result = Math.pow(a, b);
      case "cbrt" -> result = Math.cbrt(a);
      case "hypot" -> result = Math.hypot(a, b);
      case "erf" -> result = errorFunction(a);
      case "erfc" -> result = 1 - errorFunction(a);
      default -> {
        return OptionalDouble.empty();
      }
    }
    return OptionalDouble.of(result);
  }

  /** To some seven digits (M. Abramowitz, I. Stegun, 1964, 7.1.26). */
  private static double errorFunction(double x) {
    double t = 1 / (1 + 0.3275911 * Math.abs(x));
    double series =
        ((((1.061405429 * t - 1.453152027) * t + 1.421413741) * t - 0.284496736) * t + 0.254829592)
            * t;
    return Math.copySign(1 - series * Math.exp(-x * x), x);
  }
}
