package org.farkas.frontend.clang.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NestingDepthTest {
  private static int depth(String format, String repeated) {
    return NestingDepth.of(format.formatted(repeated.repeat(100)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "!",
        "x + ",
        "x, ",
        "if (x) { y; } else ",
        "if (x) y; else ",
        "case 1: ",
        "T{1} + ",
        "("
      })
  void aChainIsAsDeepAsItIsLong(String link) {
    assertThat(depth("void f() { %s x; }", link)).isGreaterThan(100);
  }

  @Test
  void listsAreFlat() {
    assertThat(depth("int t[][2] = { %s };", "{1, 2}, ")).isLessThan(20);
    assertThat(depth("void f() { %s }", "if (x) { y; } z; ")).isLessThan(20);
    assertThat(depth("%s", "void f() { x; }\n")).isLessThan(20);
  }
}
