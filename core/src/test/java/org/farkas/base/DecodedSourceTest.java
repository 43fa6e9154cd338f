package org.farkas.base;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DecodedSourceTest {
  private static final String TEXT = "int größe;\n";

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void aByteOrderMarkNamesTheEncoding(String name) {
    byte[] bytes = ("\uFEFF" + TEXT).getBytes(Charset.forName(name));
    assertThat(DecodedSource.of(bytes).withoutByteOrderMark()).isEqualTo(TEXT);
  }

  @Test
  void whatIsNotUtf8IsLatin1() {
    assertThat(DecodedSource.of(TEXT.getBytes(UTF_8))).isEqualTo(new DecodedSource(TEXT, UTF_8));
    assertThat(DecodedSource.of(TEXT.getBytes(ISO_8859_1)))
        .isEqualTo(new DecodedSource(TEXT, ISO_8859_1));
  }

  @Test
  void theMarkOfUtf8StaysInTheTextSoThatColumnsFit() {
    assertThat(DecodedSource.of("\uFEFFint".getBytes(UTF_8)).text()).isEqualTo("\uFEFFint");
  }
}
