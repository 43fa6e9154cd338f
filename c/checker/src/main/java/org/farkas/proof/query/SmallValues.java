package org.farkas.proof.query;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.farkas.expr.Operator;
import org.farkas.expr.Rewriting;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.Terms;
import org.jspecify.annotations.NullMarked;

/**
 * Splits a query in which a few variables are divided or multiplied: either one of them is far from
 * zero, or each has one of a list of values. Where the code checks their range, a solver refutes
 * the first case at once, and in the second they are constants.
 */
@NullMarked
final class SmallValues {
  /** The variables share these bits, so there are at most 4,096 combinations. */
  private static final int BITS = 12;

  /** Solvers cope with fewer such operations. */
  private static final int LEAST_OPERATIONS = 3;

  private static final int MOST_VARIABLES = 3;
  private static final int MOST_TERMS = 1_000;
  private static final int MOST_NEW_TERMS = 200_000;
  private static final Set<Operator> COSTLY =
      EnumSet.of(Operator.MUL, Operator.UDIV, Operator.SDIV, Operator.UREM, Operator.SREM);

  private final TermContext terms;
  private final Term query;
  private final List<Term> variables;

  private SmallValues(TermContext terms, Term query, List<Term> variables) {
    this.terms = terms;
    this.query = query;
    this.variables = variables;
  }

  /** Returns nothing if the query is large or easy, or has too many such variables. */
  static Optional<SmallValues> of(Term query, TermContext terms) {
    Set<Term> all = Terms.reachable(List.of(query), Term::operands);
    List<Term> costly = all.stream().filter(SmallValues::costly).toList();
    List<Term> variables =
        Terms.reachable(costly, SmallValues::values).stream()
            .filter(each -> each.operator() == Operator.VARIABLE)
            .sorted(Comparator.comparingInt(Term::id))
            .toList();
    return all.size() > MOST_TERMS
            || costly.size() < LEAST_OPERATIONS
            || variables.isEmpty()
            || variables.size() > MOST_VARIABLES
            || variables.stream().anyMatch(each -> each.widthBits() > Long.SIZE)
        ? Optional.empty()
        : Optional.of(new SmallValues(terms, query, variables));
  }

  /** The query where some variable has no listed value, and those operations give any result. */
  Term outside() {
    List<Term> far = variables.stream().map(each -> far(terms, each, half(each))).toList();
    return terms.and(terms.any(far), forgetting(terms, query, SmallValues::costly));
  }

  /** Whether a signed variable is below {@code -half}, or at least {@code half}. */
  static Term far(TermContext terms, Term variable, long half) {
    int width = variable.widthBits();
    return terms.or(
        terms.make(Operator.SLT, variable, terms.constant(width, -half)),
        terms.make(Operator.SLT, terms.constant(width, half - 1), variable));
  }

  /** The query where some operations give any result. */
  static Term forgetting(TermContext terms, Term query, Predicate<Term> operations) {
    return new Rewriting(
            terms,
            each -> each,
            each -> Optional.of(each).filter(operations).map(it -> anyResult(terms, it)))
        .of(query);
  }

  private static Term anyResult(TermContext terms, Term operation) {
    return terms.variable(
        "result-of-" + operation.id(), operation.widthBits(), Term.VariableKind.INPUT);
  }

  private static boolean costly(Term term) {
    return COSTLY.contains(term.operator()) && term.operands().stream().noneMatch(Term::isConstant);
  }

  /** The query with each combination of the listed values, unless that takes too many terms. */
  Optional<Term> inside() {
    int limit = terms.size() + MOST_NEW_TERMS;
    Term cases = inside(query, 0, limit);
    return terms.size() > limit ? Optional.empty() : Optional.of(cases);
  }

  private Term inside(Term rest, int index, int limit) {
    if (index == variables.size() || rest.isFalse() || terms.size() > limit) {
      return rest;
    }
    Term variable = variables.get(index);
    List<Term> cases = new ArrayList<>();
    for (long value = -half(variable); value < half(variable); value++) {
      Term constant = terms.constant(variable.widthBits(), value);
      Term fixed = new Rewriting(terms, each -> each.equals(variable) ? constant : each).of(rest);
      cases.add(terms.and(terms.eq(variable, constant), inside(fixed, index + 1, limit)));
    }
    return terms.any(cases);
  }

  /** Half the number of a variable's listed values. */
  private long half(Term variable) {
    return 1L << (Math.min(BITS / variables.size(), variable.widthBits()) - 1);
  }

  /** The operands of a term, without the condition of a choice. */
  private static List<Term> values(Term term) {
    return term.operator() == Operator.ITE ? term.operands().subList(1, 3) : term.operands();
  }
}
