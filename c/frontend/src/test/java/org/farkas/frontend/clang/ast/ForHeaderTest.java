package org.farkas.frontend.clang.ast;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.farkas.frontend.clang.Load;
import org.farkas.model.Decision;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ForHeaderTest {
  @TempDir Path folder;

  @Test
  void aDigitSeparatorOrARawStringDoesNotHideTheCondition() {
    Path file =
        Load.write(
            folder,
            "unit.cpp",
            """
            int count(int n) {
              int i;
              for (i = 1'000 + sizeof R"(";)"; i < n; i++) {}
              return i;
            }
            """);

    assertThat(Load.file(file).source().decisions())
        .extracting(Decision::text)
        .containsExactly("i < n");
  }
}
