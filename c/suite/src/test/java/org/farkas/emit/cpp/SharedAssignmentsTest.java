package org.farkas.emit.cpp;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SharedAssignmentsTest {
  private static SharedAssignments.Body test(String name, int mode) {
    String text =
        """
        @.mode = %d;
        @.next = &other;
        @.low = 1;
        @.high = 2;
        FARKAS_FILL(@.table, 3, 4);
        EXPECT_EQ(@.run(), 0);
        """
            .formatted(mode);
    return new SharedAssignments.Body(
        text.replace("@", name).lines().toList(), Set.of(name, "other"), false);
  }

  @Test
  void aTestKeepsWhatDiffersAndWhatNamesItsVariables() {
    SharedAssignments shared =
        new SharedAssignments(List.of(test("pump", 0), test("pump", 0), test("pump_2", 5)));

    assertThat(shared.functions())
        .contains("void farkas_set_up_pump(Object &pump)", "pump.mode = 0;", "(pump.table, 3, 4);")
        .doesNotContain("other");
    assertThat(shared.lines(2))
        .containsExactly(
            "farkas_set_up_pump(pump_2);",
            "pump_2.mode = 5;",
            "pump_2.next = &other;",
            "EXPECT_EQ(pump_2.run(), 0);");
  }

  @Test
  void assignmentsThatMayOverlapKeepTheirOrder() {
    SharedAssignments.Body usual = test("pump", 0);
    SharedAssignments.Body union =
        new SharedAssignments.Body(test("pump", 5).lines(), usual.locals(), true);

    SharedAssignments shared = new SharedAssignments(List.of(usual, usual, usual, union));

    assertThat(shared.lines(0)).contains("farkas_set_up_pump(pump);");
    assertThat(shared.lines(3)).isEqualTo(union.lines());
  }

  @Test
  void aFunctionMustSaveLines() {
    SharedAssignments shared = new SharedAssignments(Collections.nCopies(2, test("pump", 0)));

    assertThat(shared.functions()).isEmpty();
    assertThat(shared.lines(0)).isEqualTo(test("pump", 0).lines());
  }
}
