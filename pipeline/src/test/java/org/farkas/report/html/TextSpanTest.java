package org.farkas.report.html;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextSpanTest {
  private static String shown(String line, Optional<TextSpan> span) {
    return span.map(each -> line.substring(each.start(), each.end())).orElse("nothing");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      value = {
        "if (a  <b && c) # a < b # a  <b",
        "if (f(a, # f(a, b) > 0 # f(a,",
        "if (INSIDE(a)) # (a) < 9 # INSIDE",
        "if (*p) # x # nothing"
      })
  void aConditionOfCStartsAtItsColumn(String line, String text, String expected) {
    assertThat(shown(line, TextSpan.at(line, 4, text, true))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      value = {
        "if (size > 1 || n > 1) # n > 1 # n > 1",
        "if (n >= max(A, B) && ok) # n < 7 # n >= max(A, B)",
        "if (n > 10 && n > 1) # n > 1 # n > 1",
        "if (done) # one # nothing",
        "run(); // n > 1 # n > 1 # nothing"
      })
  void aConditionOfJavaIsFoundByItsText(String line, String text, String expected) {
    String classes = Highlighter.classes("A.java", List.of(line)).getFirst();
    assertThat(shown(line, TextSpan.search(line, classes, 0, text))).isEqualTo(expected);
  }
}
