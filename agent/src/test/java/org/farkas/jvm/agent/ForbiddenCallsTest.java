package org.farkas.jvm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ForbiddenCallsTest {
  @ParameterizedTest
  @CsvSource({
    "java/lang/System, exit, (I)V, true",
    "java/lang/System, setProperties, (Ljava/util/Properties;)V, true",
    "java/lang/System, nanoTime, ()J, false",
    "java/util/Locale, setDefault, (Ljava/util/Locale;)V, true",
    "java/util/Locale, getDefault, ()Ljava/util/Locale;, false",
    "shop/System, exit, (I)V, false"
  })
  void onlyCallsThatDisturbTheJvmAreForbidden(
      String owner, String name, String descriptor, boolean forbidden) {
    assertThat(ForbiddenCalls.reason(owner, name, descriptor).isPresent()).isEqualTo(forbidden);
  }
}
