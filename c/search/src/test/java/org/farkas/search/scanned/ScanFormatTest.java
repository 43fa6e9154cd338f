package org.farkas.search.scanned;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScanFormatTest {
  private static String printed(String before, String format, long... values) {
    StringBuilder text = new StringBuilder(before);
    ScanFormat.parse(format, 64).orElseThrow().print(LongStream.of(values).iterator(), text);
    return text.toString();
  }

  @Test
  void valuesArePrintedAsTheirConversionsReadThem() {
    assertThat(printed("", "%d%hhd%lu", 0xffff_ffffL, 0x80, -1))
        .isEqualTo("-1 -128 18446744073709551615");
    assertThat(printed("", "%x:%o%%", 255, 8)).isEqualTo("ff:10%");
    assertThat(printed("", "%f %lf", Float.floatToIntBits(0.1f), Double.doubleToLongBits(3)))
        .isEqualTo("0.1 3");
    assertThat(printed("", "%*d%3s", 'h', 0, 'x')).isEqualTo("0 h");
  }

  @Test
  void aCallStartsALineUnlessItReadsTheNextCharacter() {
    assertThat(printed("7", "%d", 8)).isEqualTo("7\n8");
    assertThat(printed("7", " %c", 'y')).isEqualTo("7\ny");
    assertThat(printed("7", "%c", 'y')).isEqualTo("7y");
  }

  @ParameterizedTest
  @ValueSource(strings = {"%[a-z]", "%d%n", "%Lf", "%3c", "%ls", "%hf", "%0d", "%"})
  void otherFormatsStayText(String format) {
    assertThat(ScanFormat.parse(format, 64)).isEmpty();
  }
}
