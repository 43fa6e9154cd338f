package org.farkas.criteria;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PurposesTest {
  @Test
  void aGoalThatOneTestGivesUpBecomesThePurposeOfTheOther() {
    Purposes<String> purposes = new Purposes<>();
    purposes.put(0, List.of("C", "sharp"));
    purposes.put(1, List.of("D", "sharp"));
    assertThat(purposes.of(1)).containsExactly("D");

    purposes.put(0, List.of("C"));

    assertThat(purposes.of(1)).containsExactlyInAnyOrder("D", "sharp");
  }
}
