package org.farkas.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class SecretsTest {
  @Test
  void longValuesOfTheEnvironmentAreHiddenWhole() {
    Secrets secrets = Secrets.ofAll(Map.of("USER", "sesame", "TOKEN", "sesame-42", "LEVEL", "1"));

    assertThat(secrets.hiddenIn("expected: <1> but was: <sesame-42>"))
        .isEqualTo("expected: <1> but was: <***>");
  }
}
