package org.farkas.search.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.farkas.source.CType;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.ShapeOptions;
import org.junit.jupiter.api.Test;

class DistinctNumbersTest {
  private static final CType.Int INT = new CType.Int("int", 32, true, CType.IntKind.OTHER, 4);

  @Test
  void aCellThatMustStaySmallGetsASecondChoice() {
    InputObject array =
        new InputObject(
            0, new InputObject.Global("a"), "a", INT, 3, false, false, false, List.of());
    InputVector zeros =
        InputVector.of(new InputLayout("f", List.of(array), 1), List.of(ObjectValue.zero(12)));
    List<InputCell> cells = InputCell.of(array).toList();
    List<DistinctNumbers.Group> groups =
        IntStream.range(0, 3)
            .mapToObj(i -> new DistinctNumbers.Group(List.of(cells.get(i)), i))
            .toList();

    InputVector distinct =
        DistinctNumbers.of(
            zeros,
            groups,
            new PlainValues(ShapeOptions.DEFAULT),
            each -> cells.get(1).integer(each) < 3);

    assertThat(cells).extracting(cell -> cell.integer(distinct)).containsExactly(3L, 2L, 5L);
  }
}
