package org.farkas.strategy.refine.invariants;

import java.util.function.UnaryOperator;
import org.farkas.expr.Term;
import org.farkas.search.graph.Place;

/**
 * All ways from the entry or a loop's header to another place that pass no header.
 *
 * @param guard over what holds before: when one of them is taken
 * @param effect from terms about what holds afterwards to terms about what holds before
 */
record Transition(Place from, Place to, Term guard, UnaryOperator<Term> effect) {

  /** The value of a term afterwards. */
  Term after(Term term) {
    return effect.apply(term);
  }
}
