package org.farkas.jvm.classes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClassUnitTest {
  /** Libraries of many class file versions, and Farkas itself for the constructs of Java 25. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "org.objectweb.asm.ClassReader",
        "com.fasterxml.jackson.databind.ObjectMapper",
        "org.farkas.jvm.agent.Wire",
        "org.farkas.jvm.suite.CallSource",
        "org.farkas.jvm.sequence.JavaType",
        "org.farkas.job.output.OutputFolder",
        "org.farkas.criteria.Ledger"
      })
  void anyProbesCoverTheBranchesThatJacocoCounts(String name) throws Exception {
    Path entry =
        Path.of(Class.forName(name).getProtectionDomain().getCodeSource().getLocation().toURI());
    try (ClassPath classPath = new ClassPath(List.of(entry))) {
      ClassUnit unit = new ClassUnit(classPath, name);
      assertThat(unit.goals()).anyMatch(Goal::isBranch);
      Random random = new Random(1);
      for (double share : new double[] {0.05, 0.3, 0.7, 1}) {
        BitSet probes = new BitSet();
        IntStream.range(0, 5_000).filter(_ -> random.nextDouble() < share).forEach(probes::set);
        assertThatCode(() -> unit.checkAgainstJacoco(probes)).doesNotThrowAnyException();
      }
    }
  }

  @Test
  void literalsAreAsciiSource() {
    assertThat(
            Stream.<Object>of(
                    "a\"\\u0041\n\ud83d", '\'', 1.5f, 5L, (byte) -1, Double.NaN, Integer.MIN_VALUE)
                .map(JavaLiterals::of))
        .containsExactly(
            "\"a\\\"\\\\u0041\\n\\ud83d\"",
            "'\\''",
            "1.5f",
            "5L",
            "(byte) -1",
            "Double.NaN",
            "Integer.MIN_VALUE");
  }
}
