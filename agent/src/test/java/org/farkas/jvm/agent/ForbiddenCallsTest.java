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
    "java/lang/ProcessBuilder, start, ()Ljava/lang/Process;, true",
    "java/io/File, delete, ()Z, true",
    "java/io/File, getName, ()Ljava/lang/String;, false",
    "java/io/PrintWriter, <init>, (Ljava/lang/String;)V, true",
    "java/io/PrintWriter, <init>, (Ljava/io/Writer;)V, false",
    "java/nio/file/Files, deleteIfExists, (Ljava/nio/file/Path;)Z, true",
    "java/net/Socket, <init>, (Ljava/lang/String;I)V, true",
    "java/net/Socket, <init>, ()V, false",
    "shop/File, delete, ()Z, false"
  })
  void onlyCallsWithLastingEffectsAreForbidden(
      String owner, String name, String descriptor, boolean forbidden) {
    assertThat(ForbiddenCalls.reason(owner, name, descriptor).isPresent()).isEqualTo(forbidden);
  }
}
