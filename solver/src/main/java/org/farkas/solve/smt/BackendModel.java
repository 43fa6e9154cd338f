package org.farkas.solve.smt;

import java.math.BigInteger;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.farkas.expr.Footprint;
import org.farkas.expr.Footprints;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.Terms;
import org.farkas.expr.eval.Assignment;

/**
 * Reads a backend's model: the values of all variables of a query, and the cells of array variables
 * that its terms look at.
 */
final class BackendModel {
  /** The backend's model. */
  interface Backend {
    boolean bool(Term term);

    BigInteger bits(Term term);

    int cell(Term arrayVariable, BigInteger index);
  }

  private BackendModel() {}

  static Assignment read(List<Term> constraints, Footprints footprints, Backend backend) {
    Map<Term, BigInteger> values = new LinkedHashMap<>();
    Set<Term> reads = new LinkedHashSet<>();
    for (Term constraint : constraints) {
      Footprint footprint = footprints.of(constraint);
      for (Term variable : footprint.variables()) {
        if (variable.operator() == Operator.VARIABLE && !values.containsKey(variable)) {
          values.put(variable, value(variable, backend));
        }
      }
      reads.addAll(footprint.reads());
    }
    return new Assignment(values, cells(reads, backend));
  }

  private static BigInteger value(Term variable, Backend backend) {
    if (variable.widthBits() > 1) {
      return backend.bits(variable);
    }
    return backend.bool(variable) ? BigInteger.ONE : BigInteger.ZERO;
  }

  private static Map<Term, Map<Long, Integer>> cells(Collection<Term> reads, Backend backend) {
    Map<Term, Map<Long, Integer>> cells = new LinkedHashMap<>();
    for (Term read : reads) {
      BigInteger index = backend.bits(read.operand(1));
      for (Term array : variablesBelow(read.operand(0))) {
        cells
            .computeIfAbsent(array, it -> new TreeMap<>())
            .computeIfAbsent(index.longValue(), it -> backend.cell(array, index));
      }
    }
    return cells;
  }

  private static List<Term> variablesBelow(Term array) {
    return Terms.reachable(
            List.of(array),
            term ->
                switch (term.operator()) {
                  case ARRAY_STORE -> List.of(term.operand(0));
                  case ITE -> List.of(term.operand(2), term.operand(1));
                  default -> List.of();
                })
        .stream()
        .filter(term -> term.operator() == Operator.ARRAY_VARIABLE)
        .toList();
  }
}
