package org.farkas.expr;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;

/** Walks over terms, without recursion. */
public final class Terms {
  private static final int MOST_SUMMANDS = 16;

  private Terms() {}

  /** All that can be reached from some terms by a relation, they included, depth first. */
  public static SequencedSet<Term> reachable(
      Collection<Term> roots, Function<Term, List<Term>> next) {
    SequencedSet<Term> seen = new LinkedHashSet<>();
    List<Term> open = new ArrayList<>(List.copyOf(roots).reversed());
    while (!open.isEmpty()) {
      Term term = open.removeLast();
      if (seen.add(term)) {
        List<Term> below = next.apply(term);
        for (int i = below.size() - 1; i >= 0; i--) {
          open.add(below.get(i));
        }
      }
    }
    return seen;
  }

  /** Whether the roots hold more than {@code limit} counted terms. The walk stops at the limit. */
  public static boolean exceed(Collection<Term> roots, long limit, Predicate<Term> counted) {
    Set<Term> seen = new HashSet<>();
    List<Term> open = new ArrayList<>(roots);
    while (!open.isEmpty() && seen.size() <= limit) {
      Term term = open.removeLast();
      if (counted.test(term) && seen.add(term)) {
        open.addAll(term.operands());
      }
    }
    return seen.size() > limit;
  }

  /** The variables in a term. */
  public static List<Term> variables(Term root) {
    return reachable(List.of(root), Term::operands).stream()
        .filter(term -> term.operator() == Operator.VARIABLE)
        .toList();
  }

  /** The operands of nested conjunctions, each once; a term that is none is its own. */
  public static List<Term> conjuncts(Term bool) {
    return reachable(
            List.of(bool), term -> term.operator() == Operator.AND ? term.operands() : List.of())
        .stream()
        .filter(term -> term.operator() != Operator.AND)
        .toList();
  }

  /** {@code left - right}, without the summands that both have: the distance of two addresses. */
  public static Term difference(TermContext terms, Term left, Term right) {
    List<Term> added = summands(left);
    List<Term> subtracted = summands(right);
    subtracted.removeIf(added::remove);
    Term zero = terms.constant(left.widthBits(), 0);
    BinaryOperator<Term> plus = (one, other) -> terms.make(Operator.ADD, one, other);
    return terms.make(
        Operator.SUB, added.stream().reduce(zero, plus), subtracted.stream().reduce(zero, plus));
  }

  /** Sums share their parts, so that all summands could be exponentially many. */
  private static List<Term> summands(Term sum) {
    List<Term> result = new ArrayList<>(List.of(sum));
    for (int i = 0; i < result.size() && result.size() < MOST_SUMMANDS; ) {
      if (result.get(i).operator() == Operator.ADD) {
        result.addAll(result.remove(i).operands());
      } else {
        i++;
      }
    }
    return result;
  }
}
