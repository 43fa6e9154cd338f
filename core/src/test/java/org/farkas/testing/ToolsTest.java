package org.farkas.testing;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.opentest4j.TestAbortedException;

/** What happens to a test whose tool is missing. */
class ToolsTest {
  @Test
  void aMissingToolFailsTheTestInCi() {
    assertThatThrownBy(() -> Tools.missing("gradle", true))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("gradle");
  }

  @Test
  void aMissingToolSkipsTheTestElsewhere() {
    assertThatThrownBy(() -> Tools.missing("gradle", false))
        .isInstanceOf(TestAbortedException.class)
        .hasMessageContaining("gradle");
  }
}
