package org.farkas.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SideBySideTest {
  @Test
  void aLineStandsBesideTheOneThatReplacesIt(@TempDir Path folder) throws IOException {
    SideBySide sides =
        SideBySide.of(
            Files.writeString(folder.resolve("old"), "a\nb\nc\nd\ne\n"),
            Files.writeString(folder.resolve("new"), "a\r\nx\r\n  c\r\ne\r\n"));

    assertThat(sides.rows())
        .map(it -> it.oldText() + "|" + it.newText())
        .containsExactly("a|a", "b|x", "c|  c", "d|", "e|e");
    assertThat(sides.changedLines()).contains(2, 4).doesNotContain(1, 3);
  }
}
