package org.farkas.jvm.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages.Snapshot;
import org.farkas.jvm.agent.Snapshots.Shape;
import org.junit.jupiter.api.Test;

class ExpectedTest {
  private static Expected of(Shape shape, Object... elements) {
    List<Snapshot> parts =
        Stream.of(elements).map(each -> new Snapshot(Snapshot.Form.LITERAL, each)).toList();
    return Expected.of(
        new Snapshot(Snapshot.Form.ELEMENTS, List.of(shape.name(), "Any", parts)), 0);
  }

  @Test
  void orderMattersInAListButNotInASet() {
    assertThat(of(Shape.LIST, 1, 2).accepts(of(Shape.LIST, 2, 1))).isFalse();
    assertThat(of(Shape.SET, 1, 2).accepts(of(Shape.SET, 2, 1))).isTrue();
    assertThat(of(Shape.SET, 1, 2).accepts(of(Shape.SET, 1, 3))).isFalse();
  }

  @Test
  void aListThatVariesIsWeakenedToItsElementsAndThenToItsSize() {
    Expected list = of(Shape.LIST, "b", "a");
    assertThat(list.weakenedFor(of(Shape.LIST, "a", "b"))).contains(of(Shape.BAG, "a", "b"));
    assertThat(list.weakenedFor(of(Shape.LIST, "a", "c")))
        .contains(new Expected.Size(Shape.LIST, "Any", 2));
    assertThat(list.weakenedFor(of(Shape.LIST, "a"))).isEmpty();
  }

  @Test
  void aToleranceAcceptsOnlyNearNumbers() {
    Expected number = new Expected.Literal(0.3, 1e-11);
    assertThat(number.accepts(new Expected.Literal(0.1 + 0.2, 0))).isTrue();
    assertThat(number.accepts(new Expected.Literal(0.3001, 0))).isFalse();
    assertThat(number.accepts(new Expected.Literal(Double.NaN, 0))).isFalse();
  }
}
