package org.farkas.criteria.pairs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.farkas.criteria.DecisionTrees;
import org.farkas.criteria.UniqueCausePairing;
import org.farkas.model.Decision;
import org.farkas.model.DecisionTree;
import org.farkas.trace.DecisionRow;
import org.farkas.trace.EvaluationTree;
import org.farkas.trace.SourceSketch;
import org.junit.jupiter.api.Test;

class MinimalRowsTest {
  @Test
  void everyDecisionHasAllItsPairsInOneRowMoreThanItHasConditions() {
    for (int leaves = 1; leaves <= 4; leaves++) {
      for (DecisionTree tree : DecisionTrees.withLeaves(leaves)) {
        Decision decision =
            new SourceSketch().decision(tree, leaves).build().decisions().getFirst();
        List<DecisionRow> rows = MinimalRows.of(decision);
        assertThat(rows)
            .hasSize(leaves + 1)
            .isSubsetOf(EvaluationTree.of(decision).rows(64).orElseThrow());
        for (int position = 0; position < leaves; position++) {
          assertThat(new UniqueCausePairing().pair(rows, position)).as("%s", tree).isPresent();
        }
      }
    }
  }
}
