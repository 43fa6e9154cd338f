package org.farkas.proof.query;

import java.math.BigInteger;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.expr.Operator;
import org.farkas.expr.Rewriting;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.Terms;
import org.farkas.expr.eval.Assignment;
import org.farkas.expr.eval.Evaluator;
import org.jspecify.annotations.NullMarked;

/**
 * Splits a query in which one variable goes through several divisions, as a year does in a
 * calendar. Either it is far from zero, or it has one of a list of values. Values that give the
 * rest of the query the same intermediate results form a class, and one value stands for its class.
 */
@NullMarked
final class ValueClasses {
  /** The listed values are those from minus this up to one less than this. */
  private static final long HALF = 1 << 14;

  private static final int LEAST_DIVISIONS = 3;
  private static final int MOST_TERMS = 1_000;
  private static final int MOST_CLASSES = 256;
  private static final Set<Operator> INTEGER = EnumSet.range(Operator.NOT, Operator.SIGN_EXTEND);
  private static final Set<Operator> DIVISIONS = EnumSet.range(Operator.UDIV, Operator.SREM);

  private final TermContext terms;
  private final Term query;
  private final Term variable;

  /** The terms that depend on the variable and on nothing else. */
  private final Set<Term> own = new HashSet<>();

  /** Those of them that the rest of the query uses. */
  private final List<Term> results;

  private ValueClasses(TermContext terms, Term query, List<Term> operandsFirst, Term variable) {
    this.terms = terms;
    this.query = query;
    this.variable = variable;
    own.add(variable);
    for (Term term : operandsFirst) {
      if (INTEGER.contains(term.operator())
          && term.widthBits() <= Long.SIZE
          && term.operands().stream().anyMatch(own::contains)
          && term.operands().stream().allMatch(each -> each.isConstant() || own.contains(each))) {
        own.add(term);
      }
    }
    Stream<Term> used =
        operandsFirst.stream()
            .filter(each -> !own.contains(each))
            .flatMap(each -> each.operands().stream());
    this.results = Stream.concat(Stream.of(query), used).filter(own::contains).distinct().toList();
  }

  /** Takes the variable with the most divisions. Returns nothing if the query is large. */
  static Optional<ValueClasses> of(Term query, TermContext terms) {
    List<Term> all =
        Terms.reachable(List.of(query), Term::operands).stream()
            .sorted(Comparator.comparingInt(Term::id))
            .toList();
    if (all.size() > MOST_TERMS) {
      return Optional.empty();
    }
    return all.stream()
        .filter(each -> each.operator() == Operator.VARIABLE)
        .filter(each -> each.widthBits() >= Short.SIZE && each.widthBits() <= Long.SIZE)
        .map(each -> new ValueClasses(terms, query, all, each))
        .filter(each -> each.divisions() >= LEAST_DIVISIONS)
        .max(Comparator.comparingLong(ValueClasses::divisions));
  }

  private long divisions() {
    return own.stream().filter(this::isDivision).count();
  }

  private boolean isDivision(Term term) {
    return DIVISIONS.contains(term.operator()) && own.contains(term);
  }

  /** The query where the variable has no listed value, and its divisions give any result. */
  Term outside() {
    return terms.and(
        SmallValues.far(terms, variable, HALF),
        SmallValues.forgetting(terms, query, this::isDivision));
  }

  /**
   * The query with one value of each class, unless there are too many. It lacks the variable, so
   * what is assumed of that has no effect: a solution need not solve the query.
   */
  Optional<Term> inside() {
    Map<List<Long>, Term> classes = new LinkedHashMap<>();
    BigInteger size = BigInteger.ONE.shiftLeft(variable.widthBits());
    for (long value = -HALF; value < HALF; value++) {
      BigInteger pattern = BigInteger.valueOf(value).mod(size);
      Evaluator evaluator = new Evaluator(new Assignment(Map.of(variable, pattern), Map.of()));
      List<Long> key = results.stream().map(evaluator::narrow).toList();
      if (!classes.containsKey(key)) {
        if (classes.size() == MOST_CLASSES) {
          return Optional.empty();
        }
        classes.put(key, terms.constant(variable.widthBits(), value));
      }
    }
    return Optional.of(terms.any(classes.values().stream().map(this::queryWith).toList()));
  }

  private Term queryWith(Term value) {
    return new Rewriting(terms, each -> each.equals(variable) ? value : each).of(query);
  }
}
