package org.farkas.expr;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BottomUpTest {
  private int visits;

  @Test
  void aTermThatOutgrowsTheLimitIsNotWalkedAgainAtEachStep() {
    TermContext terms = new TermContext(Simplifier.NONE);
    BottomUp<Integer> walk = new BottomUp<>(_ -> true, _ -> visits++);
    Term sum = terms.variable("start", 8, Term.VariableKind.INPUT);

    for (int i = 0; i < 1_000; i++) {
      sum = terms.make(Operator.MUL, sum, terms.variable("x" + i, 8, Term.VariableKind.INPUT));
      walk.of(sum, 10);
    }

    assertThat(visits).isBetween(2_000, 8_000);
  }
}
