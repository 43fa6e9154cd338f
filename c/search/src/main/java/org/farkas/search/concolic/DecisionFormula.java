package org.farkas.search.concolic;

import java.util.stream.IntStream;
import org.farkas.criteria.Label;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.model.Decision;
import org.farkas.model.DecisionTree;
import org.farkas.model.FlatDecision;
import org.farkas.trace.ConditionValue;
import org.farkas.trace.DecisionRow;
import org.jspecify.annotations.NullMarked;

/** The rows and MC/DC labels of a decision as formulas over the values of its conditions. */
@NullMarked
public final class DecisionFormula {
  /** When the condition at a position has a value. */
  @FunctionalInterface
  public interface Literals {
    Term of(int position, boolean value);
  }

  private final TermContext terms;
  private final Decision decision;
  private final Literals literals;

  /** By position: when short-circuit evaluation reaches the condition. */
  private final Term[] evaluated;

  /** By position and value: when no later operand masks the condition. */
  private final Term[][] unmasked;

  private final Term[] outcomes;

  public DecisionFormula(TermContext terms, Decision decision, Literals literals) {
    this.terms = terms;
    this.decision = decision;
    this.literals = literals;
    this.evaluated = new Term[decision.conditions().size()];
    this.unmasked = new Term[decision.conditions().size()][];
    FlatDecision flat = FlatDecision.of(decision.tree());
    Term[][] values = values(flat);
    this.outcomes = values[flat.root()];
    descend(flat, values);
  }

  /** By node and value (false is 0): when the node has that value. */
  private Term[][] values(FlatDecision flat) {
    Term[][] values = new Term[flat.size()][];
    int position = 0;
    for (int i = 0; i < flat.size(); i++) {
      values[i] =
          switch (flat.node(i)) {
            case DecisionTree.Leaf _ ->
                new Term[] {literals.of(position, false), literals.of(position++, true)};
            case DecisionTree.Not _ -> swapped(values[flat.left(i)]);
            case DecisionTree.And _ -> and(values[flat.left(i)], values[flat.right(i)]);
            case DecisionTree.Or _ ->
                swapped(and(swapped(values[flat.left(i)]), swapped(values[flat.right(i)])));
          };
    }
    return values;
  }

  private Term[] and(Term[] left, Term[] right) {
    return new Term[] {
      terms.or(left[0], terms.and(left[1], right[0])), terms.and(left[1], right[1])
    };
  }

  private static Term[] swapped(Term[] byValue) {
    return new Term[] {byValue[1], byValue[0]};
  }

  /** Fills {@link #evaluated} and {@link #unmasked}, from the root to the leaves. */
  private void descend(FlatDecision flat, Term[][] values) {
    Term[] reached = new Term[flat.size()];
    Term[][] decides = new Term[flat.size()][];
    reached[flat.root()] = terms.bool(true);
    decides[flat.root()] = new Term[] {terms.bool(true), terms.bool(true)};
    int position = evaluated.length;
    for (int i = flat.root(); i >= 0; i--) {
      int left = flat.left(i);
      int right = flat.right(i);
      switch (flat.node(i)) {
        case DecisionTree.Leaf _ -> {
          evaluated[--position] = reached[i];
          unmasked[position] = decides[i];
        }
        case DecisionTree.Not _ -> {
          reached[left] = reached[i];
          decides[left] = swapped(decides[i]);
        }
        case DecisionTree.And _, DecisionTree.Or _ -> {
          int neutral = flat.node(i) instanceof DecisionTree.And ? 1 : 0;
          reached[left] = reached[i];
          reached[right] = terms.and(reached[i], values[left][neutral]);
          decides[right] = decides[i];
          decides[left] = decides[i].clone();
          decides[left][neutral] = terms.and(decides[i][neutral], values[right][neutral]);
        }
      }
    }
  }

  /** When an evaluation satisfies a label of this decision. */
  public Term of(Label label) {
    if (label instanceof Label.ConditionOutcome each) {
      int position = decision.conditions().indexOf(each.condition());
      return each.unmasked() ? decides(position, each.outcome()) : has(position, each.outcome());
    }
    if (label instanceof Label.DecisionOutcome each) {
      return outcomes[each.outcome() ? 1 : 0];
    }
    if (label instanceof Label.Row(DecisionRow row)) {
      return terms.all(
          IntStream.range(0, evaluated.length)
              .filter(position -> row.values().get(position).evaluated())
              .mapToObj(
                  position ->
                      literals.of(position, row.values().get(position) == ConditionValue.TRUE))
              .toList());
    }
    throw new IllegalArgumentException(label + " is no label of a decision");
  }

  /** When the condition at a position is evaluated and has a value. */
  public Term has(int position, boolean value) {
    return terms.and(evaluated[position], literals.of(position, value));
  }

  /** When it also decides the outcome. */
  public Term decides(int position, boolean value) {
    return terms.and(has(position, value), unmasked[position][value ? 1 : 0]);
  }
}
