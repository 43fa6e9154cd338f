package org.farkas.frontend.clang.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LineMarkersTest {
  @Test
  void eachMarkerGivesItsLineItsFileAndItsKind() {
    String text =
        """
        # 12 "gr\\303\\274n \\"3\\".c" 1
        puts("# 1 \\"no.c\\"");
        # 4294967295 "/usr/include/stdio.h" 2 3 4
        # 7 "open.c
        """;

    assertThat(
            LineMarkers.PATTERN
                .matcher(text)
                .results()
                .map(
                    it ->
                        LineMarkers.line(it)
                            + " "
                            + LineMarkers.fileName(it)
                            + " "
                            + LineMarkers.isSystem(it)))
        .containsExactly("12 gr\u00fcn \"3\".c false", "2147483647 /usr/include/stdio.h true");
  }
}
