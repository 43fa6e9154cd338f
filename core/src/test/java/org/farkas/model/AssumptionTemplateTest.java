package org.farkas.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AssumptionTemplateTest {
  /** Stored results depend on the names and the stored texts of this list. */
  @Test
  void namesAndTextsAreThoseOfTheList() throws IOException {
    assertThat(Stream.of(AssumptionTemplate.values()).flatMap(AssumptionTemplateTest::lines))
        .containsExactlyElementsOf(
            Files.readAllLines(Path.of("src/test/resources/assumption-texts.txt")));
  }

  private static Stream<String> lines(AssumptionTemplate template) {
    Assumption assumption = template.of("1", "2", "3");
    return Stream.of(template.name(), "  stored: " + assumption, "  shown: " + assumption.shown());
  }

  @Test
  void argumentsStayText() {
    assertThat(AssumptionTemplate.DECLARED_ARRAY.of("a$1{1}\\", "4").shown())
        .isEqualTo("`a$1{1}\\` is not NULL and points to 4 elements, as declared");
  }

  @Test
  void anAssumptionThatOneProofLacksIsNotShared() {
    Assumption x = new Assumption(Assumption.Kind.RANGE, "x", "0..3", true);
    Assumption y = new Assumption(Assumption.Kind.RANGE, "y", "0..3", true);
    assertThat(Assumption.shared(List.of(List.of(x, y), List.of(y)))).containsExactly(y);
    assertThat(Assumption.shared(List.of())).isEmpty();
  }
}
