package org.farkas.jvm.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class WireTest {
  static List<Object> values() {
    return List.of(true, 'é', -1, Long.MIN_VALUE, -0.0f, Double.NaN, "ÿ\0", "\ud800", List.of(1));
  }

  @ParameterizedTest
  @MethodSource("values")
  void aMessageArrivesWholeOrNotAtAll(Object value) throws IOException {
    Messages.Comparison message = new Messages.Comparison(7, 0.5, value, null);
    ByteArrayOutputStream sent = new ByteArrayOutputStream();
    Wire.send(new DataOutputStream(sent), message);

    assertThat(received(sent, sent.size())).isEqualTo(message);
    assertThatIOException().isThrownBy(() -> received(sent, sent.size() - 1));
  }

  private static Object received(ByteArrayOutputStream sent, int bytes) throws IOException {
    return Wire.receive(
        new DataInputStream(new ByteArrayInputStream(sent.toByteArray(), 0, bytes)));
  }
}
