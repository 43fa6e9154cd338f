package org.farkas.search.concolic;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import org.farkas.criteria.DecisionTrees;
import org.farkas.criteria.Label;
import org.farkas.criteria.Masking;
import org.farkas.expr.TermContext;
import org.farkas.expr.simplify.Simplifications;
import org.farkas.model.Decision;
import org.farkas.model.DecisionTree;
import org.farkas.trace.ConditionValue;
import org.farkas.trace.DecisionRow;
import org.farkas.trace.EvaluationTree;
import org.farkas.trace.SourceSketch;
import org.junit.jupiter.api.Test;

class DecisionFormulaTest {
  @Test
  void aConditionDecidesExactlyWhereMaskingSaysSo() {
    TermContext terms = Simplifications.newContext();
    for (DecisionTree tree : DecisionTrees.withLeaves(4)) {
      Decision decision = new SourceSketch().decision(tree, 4).build().decisions().getFirst();
      for (DecisionRow row : EvaluationTree.of(decision).rows(64).orElseThrow()) {
        // A condition that the row does not evaluate counts as false; that must not matter.
        DecisionFormula formula =
            new DecisionFormula(
                terms,
                decision,
                (i, value) -> terms.bool((row.values().get(i) == ConditionValue.TRUE) == value));
        BitSet deciding = new BitSet();
        for (int i = 0; i < 4; i++) {
          deciding.set(i, terms.or(formula.decides(i, true), formula.decides(i, false)).isTrue());
        }
        assertThat(deciding)
            .as("%s of %s", row, tree)
            .isEqualTo(Masking.of(decision).unmasked(row));
        assertThat(formula.of(new Label.DecisionOutcome(0, row.outcome())).isTrue()).isTrue();
      }
    }
  }
}
