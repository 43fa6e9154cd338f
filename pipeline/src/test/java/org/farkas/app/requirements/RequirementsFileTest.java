package org.farkas.app.requirements;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.farkas.base.DiagnosticException;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequirementsFileTest {
  @TempDir Path folder;

  private Map<String, String> read(String text, String charset) throws IOException {
    return RequirementsFile.read(
        Files.writeString(folder.resolve("list.csv"), text, Charset.forName(charset)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ID,Text\nR-1,\"Café, hot\"\nR-2,Tea",
        "sep=;\r\nKennung;Wortlaut\r\nR-1;Café, hot\r\n;\r\nR-2 ;Tea\r\n",
        "Drinks\t\t\n\nState\tDescription\tReq ID\nnew\t\"Café,\nhot\"\tR-1\nold\tTea\tR-2\n",
        "R-1;Café, hot\nR-2;Tea\n"
      })
  void tablesOfSpreadsheetsReadAlike(String text) throws IOException {
    for (String charset : List.of("UTF-8", "UTF-16", "windows-1252")) {
      assertThat(read(text, charset))
          .containsExactly(Map.entry("R-1", "Café, hot"), Map.entry("R-2", "Tea"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "ID,Text\nR-1,a\nR-1,b", "ID,Text\nR-1,\"a", "PK\0\0"})
  void otherFilesAreRefused(String text) {
    assertThatThrownBy(() -> read(text, "UTF-8"))
        .isInstanceOf(DiagnosticException.class)
        .hasMessageContaining("list.csv");
  }
}
