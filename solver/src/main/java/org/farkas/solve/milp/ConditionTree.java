package org.farkas.solve.milp;

import java.util.ArrayList;
import java.util.List;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.eval.Evaluator;
import org.jspecify.annotations.NullMarked;

/**
 * The condition of a tree of paths, factored by shared prefixes: all conjuncts hold, and so does
 * one of the alternatives if there are any. This is the PBCC of Lapierre (1998).
 *
 * @param conjuncts Boolean terms
 * @param length the number of branches that the paths take along the conjuncts
 */
@NullMarked
public record ConditionTree(List<Term> conjuncts, int length, List<ConditionTree> alternatives) {
  public ConditionTree {
    conjuncts = List.copyOf(conjuncts);
    alternatives = List.copyOf(alternatives);
  }

  /** The same condition as a list of terms that must all hold. */
  public List<Term> constraints(TermContext terms) {
    List<Term> all = new ArrayList<>(conjuncts);
    if (!alternatives.isEmpty()) {
      all.add(
          terms.any(
              alternatives.stream().map(each -> terms.all(each.constraints(terms))).toList()));
    }
    return all;
  }

  /** Whether some path of the tree satisfies all its conjuncts. */
  boolean holds(Evaluator evaluator) {
    return evaluator.holdAll(conjuncts)
        && (alternatives.isEmpty()
            || alternatives.stream().anyMatch(each -> each.holds(evaluator)));
  }
}
