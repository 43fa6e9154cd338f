package org.farkas.jvm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.Opcodes;

/** Edge 0 falls through, and edge 1 jumps. */
class DistancesTest {
  @BeforeEach
  void wantBothEdges() {
    Distances.prepare(
        new Messages.Setup(List.of(), "", Map.of(), Map.of(), Map.of(), 2, List.of(), 0));
    Distances.want(BitSet.valueOf(new long[] {0b11}));
  }

  private static List<Double> distances() {
    return Distances.takeComparisons().stream().map(Messages.Comparison::distance).toList();
  }

  @Test
  void theClosestEvaluationCounts() {
    List.of(90, 12, 50).forEach(value -> Distances.ints(value, 10, Opcodes.IF_ICMPLT));
    assertThat(distances()).containsExactly(0.0, 3.0);
    assertThat(distances()).isEmpty();
  }

  @Test
  void equalValuesTakeOnlyAJumpThatIncludesThem() {
    Distances.ints(10, 10, Opcodes.IF_ICMPLT);
    assertThat(distances()).containsExactly(0.0, 1.0);
    Distances.ints(10, 10, Opcodes.IF_ICMPLE);
    assertThat(distances()).containsExactly(1.0, 0.0);
  }

  @Test
  void replacedComparisonsKeepTheirResults() {
    assertThat(Distances.doubles(Double.NaN, 1, -1, Opcodes.IFLT)).isEqualTo(-1);
    assertThat(Distances.doubles(0.0, -0.0, 1, Opcodes.IFLT)).isZero();
    assertThat(Distances.longs(Long.MIN_VALUE, 1, Opcodes.IFLT)).isEqualTo(-1);
  }
}
