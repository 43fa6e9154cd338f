package org.farkas.proof.invariant;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.ir.Terminator;
import org.farkas.ir.Value;
import org.farkas.proof.value.Unrepresented;
import org.jspecify.annotations.NullMarked;

/** The blocks that may follow a block, each with its condition. */
@NullMarked
public final class Successors {
  private Successors() {}

  public static Map<Integer, Term> of(
      Terminator end, TermContext terms, Function<Value, Term> values) {
    Map<Integer, Term> ways = new LinkedHashMap<>();
    switch (end) {
      case Terminator.Return _, Terminator.Unreachable _ -> {}
      case Terminator.Unsupported it -> throw new Unrepresented(it.reason());
      case Terminator.Jump it -> ways.put(it.target(), terms.bool(true));
      case Terminator.Branch it -> {
        Term condition = values.apply(it.condition());
        ways.put(it.whenTrue(), condition);
        ways.merge(it.whenFalse(), terms.not(condition), terms::or);
      }
      case Terminator.Switch it -> {
        Term operand = values.apply(it.operand());
        it.cases()
            .forEach(
                each ->
                    ways.merge(
                        each.target(),
                        terms.eq(operand, terms.constant(operand.widthBits(), each.value())),
                        terms::or));
        ways.merge(it.defaultTarget(), terms.not(terms.any(ways.values())), terms::or);
      }
    }
    return ways;
  }
}
