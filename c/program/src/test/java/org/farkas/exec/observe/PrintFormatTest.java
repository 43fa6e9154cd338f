package org.farkas.exec.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrintFormatTest {
  private static Optional<String> printed(String format, long bits, int widthBits) {
    return PrintFormat.of(
        format,
        List.of(new PrintFormat.Argument(Optional.of(bits), widthBits, Optional.of("abc"))));
  }

  @ParameterizedTest
  @CsvSource({
    "[%05d], 4294967254, 32, [-0042]",
    "[%-4u], 7, 32, '[7   ]'",
    "%+.3d, 7, 32, +007",
    "%hhx 100%%, 511, 32, ff 100%",
    "%02X, 10, 32, 0A",
    "%ld, -9223372036854775808, 64, -9223372036854775808",
    "%lu, -1, 64, 18446744073709551615",
    "[%.0d], 0, 32, []",
    "%c, 77, 32, M",
    "[%4.2s], 0, 64, '[  ab]'"
  })
  void conversionsAreThoseOfC(String format, long bits, int widthBits, String expected) {
    assertThat(printed(format, bits, widthBits)).contains(expected);
  }

  @Test
  void tiesRoundToEvenAndNegativeZeroKeepsItsSign() {
    assertThat(printed("%.2f", Double.doubleToLongBits(0.125), 64)).contains("0.12");
    assertThat(printed("%f", Double.doubleToLongBits(-0.0), 64)).contains("-0.000000");
  }

  @Test
  void otherConversionsAndMissingArgumentsGiveNoText() {
    for (String format : List.of("%p", "%g", "%#x", "%*d", "%d %d", "%", "%ls")) {
      assertThat(printed(format, 1, 32)).as(format).isEmpty();
    }
  }
}
