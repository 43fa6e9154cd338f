package org.farkas.app.project.library;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class RowLinesTest {
  private static final String TEST =
      """
      #define ROW(call, expected) check(call, expected)
      static void test_parse(void) {
        ROW(call_parse("a, b)"), "1"); /* ROW(no, "row") */
        ROW(WITH_PLAN(int x, y; show(x)),
            "long "
            "text");
        ROW(call_parse("?"));
      }
      """;

  private final RowLines rows = new RowLines(TEST);

  @Test
  void findsRowsInAnyLayoutButNotInCommentsOrDefinitions() {
    assertThat(rows.size()).isEqualTo(3);
    assertThat(rows.callOf(0)).isEqualTo("call_parse(\"a, b)\")");
    assertThat(rows.expects(1, "long text")).isTrue();
    assertThat(rows.lineOf(2)).isEqualTo(7);
    assertThat(rows.isOpen(2)).isTrue();
    assertThat(rows.isOpen(0)).isFalse();
  }

  @Test
  void rewritesOnlyTheExpectedTexts() {
    assertThat(rows.expecting(Map.of(0, "say \"2\"\n", 2, "3")))
        .isEqualTo(
            TEST.replace("\"1\")", "\"say \\\"2\\\"\\n\")").replace("(\"?\"))", "(\"?\"), \"3\")"));
  }

  @Test
  void aRecordingKeepsTheNumbersOfTheLines() {
    assertThat(rows.recording(5).lines().toList())
        .hasSize(8)
        .element(6)
        .isEqualTo("  FARKAS_RECORD(7, call_parse(\"?\"));");
  }
}
