package org.farkas.evolve.fitness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RelationTest {
  private static final Gene SMALL = Gene.integer(-99, 100);

  @Test
  void theThesisCountsComeOut() {
    assertThat(Relation.EQUAL.tightness(SMALL, SMALL)).isEqualTo(200 / 40_000.0);
    assertThat(Relation.NOT_EQUAL.tightness(SMALL, SMALL)).isEqualTo(39_800 / 40_000.0);
    assertThat(Relation.GREATER.tightness(SMALL, 0)).isEqualTo(100 / 200.0);
    // The thesis prints 101, but only 100 values remain.
    assertThat(Relation.GREATER.negated().tightness(SMALL, 0)).isEqualTo(100 / 200.0);
    assertThat(Relation.EQUAL.tightness(SMALL, 10)).isEqualTo(1 / 200.0);
    assertThat(Relation.NOT_EQUAL.tightness(SMALL, 10)).isEqualTo(199 / 200.0);
  }

  @ParameterizedTest
  @EnumSource(Relation.class)
  void countingAgreesWithEnumeration(Relation relation) {
    Gene left = Gene.integer(-1, 2);
    for (long least = -4; least <= 4; least++) {
      for (long greatest = least; greatest <= 4; greatest++) {
        double solutions = 0;
        for (long x = -1; x <= 2; x++) {
          for (long y = least; y <= greatest; y++) {
            solutions += holds(relation, x, y) ? 1 : 0;
          }
        }
        Gene right = Gene.integer(least, greatest);
        double share = solutions / (double) (4 * (greatest - least + 1));
        assertThat(relation.tightness(left, right)).isEqualTo(share);
        assertThat(relation.negated().tightness(left, right)).isCloseTo(1 - share, within(1e-12));
      }
    }
  }

  private static boolean holds(Relation relation, long x, long y) {
    return switch (relation) {
      case EQUAL -> x == y;
      case NOT_EQUAL -> x != y;
      case LESS -> x < y;
      case LESS_OR_EQUAL -> x <= y;
      case GREATER -> x > y;
      case GREATER_OR_EQUAL -> x >= y;
    };
  }

  @Test
  void wideDomainsDoNotOverflow() {
    Gene wide = Gene.integer(Long.MIN_VALUE, Long.MAX_VALUE);

    assertThat(Relation.EQUAL.tightness(wide, wide)).isEqualTo(0x1p-64);
    assertThat(Relation.LESS.tightness(wide, 0)).isEqualTo(0.5);
  }

  @Test
  void floatingDomainsCountTheirRepresentableNumbers() {
    Gene floats = Gene.floating(Gene.Kind.FLOAT, 1, Math.nextDown(4f));

    assertThat(Relation.LESS.tightness(floats, Double.doubleToLongBits(2))).isEqualTo(0.5);
    assertThat(Relation.EQUAL.tightness(floats, Double.doubleToLongBits(2))).isEqualTo(0x1p-24);
    assertThat(Relation.LESS.tightness(floats, Gene.integer(4, 9))).isEqualTo(1.0);
  }

  @Test
  void arityCountsDistinctVariables() {
    List<Gene> genes = List.of(SMALL, SMALL);

    assertThat(Relation.EQUAL.ofGenes(genes, 0, 1)).isEqualTo(new Branch(Set.of(0, 1), 2, 0.005));
    assertThat(Relation.EQUAL.ofGenes(genes, 1, 1)).isEqualTo(new Branch(Set.of(1), 1, 1));
    assertThat(Relation.LESS.ofGeneAndConstant(genes, 0, 1))
        .isEqualTo(new Branch(Set.of(0), 1, 0.5));
  }
}
