package org.farkas.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.farkas.systems.CpaStdgSystem;
import org.farkas.testing.Sampled;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The strategy {@code constraints} on generated programs. */
class ConstraintsOracleTest {
  @TempDir Path folder;

  static Stream<Long> seeds() {
    return ExhaustionOracleTest.someSeeds();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Sampled(every = 12)
  void coversOnlyWhatIsReachableAndProvesOnlyWhatIsNot(long seed) throws IOException {
    ExhaustionOracle.Outcome outcome =
        ExhaustionOracle.compare(
            ExhaustionProgramGenerator.generate(seed),
            folder,
            1_000,
            "branch,mcdc",
            CpaStdgSystem.strategy());
    assertThat(outcome.wrong()).as(outcome.unit().text()).isEmpty();
    assertThat(outcome.covered()).as(outcome.unit().text()).isPositive();
  }
}
