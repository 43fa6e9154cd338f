package org.farkas.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ExtendedFloatTest {
  @ParameterizedTest
  @ValueSource(
      doubles = {
        0,
        -0.0,
        0.1,
        -3,
        1e-310,
        Double.MIN_VALUE,
        Double.MAX_VALUE,
        Double.NEGATIVE_INFINITY,
        Double.NaN
      })
  void everyDoubleIsOne(double value) {
    assertThat(Double.valueOf(ExtendedFloat.of(value).approximately()))
        .isEqualTo(Double.valueOf(value));
  }

  @ParameterizedTest
  @CsvSource({
    "3ffbcccccccccccccccd, 0.1",
    "c005c800000000000000, -100.0",
    "3fff8000000000000001, 1.0000000000000000001",
    "1, 4E-4951"
  })
  void itsTextHasNoMoreDigitsThanAreNeeded(String bits, String text) {
    assertThat(ExtendedFloat.ofBits(new BigInteger(bits, 16))).hasToString(text);
  }

  @Test
  void rangesAreExact() {
    assertThat(ExtendedFloat.of(-0.0).within(0, 1)).isTrue();
    assertThat(new ExtendedFloat(0x3fff, 1).within(0, 1)).isFalse();
    assertThat(ExtendedFloat.of(Double.NaN).within(0, Double.POSITIVE_INFINITY)).isFalse();
  }
}
