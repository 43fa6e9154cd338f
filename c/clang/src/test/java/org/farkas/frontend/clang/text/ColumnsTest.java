package org.farkas.frontend.clang.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ColumnsTest {
  @ParameterizedTest
  @CsvSource({
    "unit.c, unit.c",
    "src/a.h, /lib/src/a.h",
    "./root.h, /lib/./root.h",
    "root.h, /lib/./root.h",
    "other.h, other.h"
  })
  void aFileOfTheDebugInformationGetsTheNameOfItsLineMarkers(String name, String marked) {
    String text = "# 1 \"/lib/./root.h\"\n# 1 \"/lib/src/a.h\"\n# 1 \"unit.c\"\n";

    assertThat(new Columns(text, text, new TreeMap<>()).fileName("/lib", name)).isEqualTo(marked);
  }
}
