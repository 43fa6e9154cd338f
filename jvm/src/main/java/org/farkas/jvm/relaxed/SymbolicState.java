package org.farkas.jvm.relaxed;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.tree.analysis.Frame;

/**
 * All paths that reach one instruction in given iterations of its loops.
 *
 * @param frame not changed once the state exists
 * @param path the conjuncts of the path condition, outermost first
 * @param after the edges of the decision graph that can come last; {@link #ENTRY} for none
 */
@NullMarked
record SymbolicState(Frame<Symbol> frame, List<Term> path, Set<Integer> after) {
  static final int ENTRY = -1;

  SymbolicState assuming(Term condition) {
    return condition.isTrue()
        ? this
        : new SymbolicState(
            frame, Stream.concat(path.stream(), Stream.of(condition)).toList(), after);
  }

  SymbolicState with(Frame<Symbol> changed) {
    return new SymbolicState(changed, path, after);
  }

  SymbolicState following(int edge) {
    return new SymbolicState(frame, path, Set.of(edge));
  }

  /** Joins the states that arrive at one place. The latest have the most conditions in common. */
  static SymbolicState merge(List<SymbolicState> arrivals, TermContext terms) {
    return arrivals.reversed().stream()
        .reduce((later, earlier) -> earlier.merge(later, terms))
        .orElseThrow();
  }

  /**
   * Joins two states. Values are chosen only by the conditions in which the paths differ, so they
   * keep their meaning for arguments that fail an outer condition.
   */
  private SymbolicState merge(SymbolicState other, TermContext terms) {
    int common = 0;
    while (common < Math.min(path.size(), other.path.size())
        && path.get(common).equals(other.path.get(common))) {
      common++;
    }
    Term own = terms.all(path.subList(common, path.size()));
    Term others = terms.all(other.path.subList(common, other.path.size()));
    Frame<Symbol> merged = new Frame<>(frame);
    for (int i = 0; i < frame.getLocals(); i++) {
      merged.setLocal(i, choice(terms, own, frame.getLocal(i), other.frame.getLocal(i)));
    }
    for (int i = 0; i < frame.getStackSize(); i++) {
      merged.setStack(i, choice(terms, own, frame.getStack(i), other.frame.getStack(i)));
    }
    Set<Integer> edges = new TreeSet<>(after);
    edges.addAll(other.after);
    return new SymbolicState(merged, path.subList(0, common), edges)
        .assuming(terms.or(own, others));
  }

  private static Symbol choice(TermContext terms, Term condition, Symbol first, Symbol second) {
    if (!first.type().equals(second.type())) {
      return Symbol.UNUSED;
    }
    if (first.object() != null && !first.equals(second)) {
      return Symbol.of(Reference.choice(terms, condition, first.reference(), second.reference()));
    }
    return first.term() == null || first.equals(second)
        ? first
        : Symbol.of(terms.ite(condition, first.integer(), second.integer()));
  }
}
