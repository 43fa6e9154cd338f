package org.farkas.frontend.clang.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ContinuedCommentsTest {
  @Test
  void theFirstSwallowedLineOfEachCommentIsFound() {
    assertThat(ContinuedComments.swallowedLines("a; // x\\\r\nb; \\\nc;\n'\"'; // y\\ \nd;\n"))
        .containsExactly(2, 5);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "// art \\\n// more art\nb;",
        "// path C:\\\n\nb;",
        "/* a\n // b \\\n c */",
        "#define URL \"http://a\" \\\n \"b\"",
        "s = \"a\\\"//\\\nb\";"
      })
  void noCodeIsLost(String text) {
    assertThat(ContinuedComments.swallowedLines(text)).isEmpty();
  }
}
