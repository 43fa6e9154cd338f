package org.farkas.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.farkas.model.Assumption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AssumptionTextTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          data model of 32-bit int, 64-bit long, signed char | 32-bit int, 64-bit long, signed char
          declared array of a$1: leads to 4 elements and is not NULL | `a$1` is not NULL and points to 4 elements, as declared
          weak definitions of f, g: no other file of the program replaces them | no other file overrides the weak definitions of f, g
          range of x: 0..3 (fixed by the user) | range of x: 0..3 (fixed by the user)
          """)
  void theDisplayKeepsTheNamesAndNumbersOfTheStoredText(String stored, String shown) {
    assertThat(AssumptionText.of(stored)).isEqualTo(shown);
  }

  @Test
  void anAssumptionThatOneProofLacksIsNotShared() {
    Assumption x = new Assumption(Assumption.Kind.RANGE, "x", "0..3", true);
    Assumption y = new Assumption(Assumption.Kind.RANGE, "y", "0..3", true);
    assertThat(AssumptionText.shared(List.of(List.of(x, y), List.of(y)))).containsExactly(y);
    assertThat(AssumptionText.shared(List.of())).isEmpty();
  }
}
