package org.farkas.jvm.source;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LineBreaksTest {
  @Test
  void aLongCallIsBrokenBetweenItsArgumentsAndNeverInsideALiteral() {
    String text = "\"a, b = (c), \\\", " + "x, ".repeat(20) + "\"";
    assertThat(LineBreaks.wrapped("    assertEquals(" + text + ", parser.parse(',', '(', '\\''));"))
        .isEqualTo(
            "    assertEquals(\n        " + text + ",\n        parser.parse(',', '(', '\\''));");
  }

  @Test
  void aLineWithoutAPlaceToBreakStaysAsItIs() {
    String line = "    return \"" + "a, ".repeat(40) + "\";";
    assertThat(LineBreaks.wrapped(line)).isEqualTo(line);
  }
}
