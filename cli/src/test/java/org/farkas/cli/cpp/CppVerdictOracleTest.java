package org.farkas.cli.cpp;

import static org.assertj.core.api.Assertions.assertThat;

import org.farkas.cli.CommandLineFixture;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.Programs;
import org.farkas.oracle.CppVerdictOracle;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Proofs about templates and classes with state, against native runs. */
@WithoutLibrarySearch
class CppVerdictOracleTest extends CommandLineFixture {
  @ParameterizedTest
  @ValueSource(ints = {1, 3, 5})
  @InTier(Tier.ALL)
  void noBranchThatARunTakesIsInfeasible(int firstSeed) throws Exception {
    CppVerdictOracle.Verdicts verdicts = CppVerdictOracle.check(firstSeed, 2, folder, this::farkas);

    assertThat(verdicts.wrong()).isEmpty();
    assertThat(verdicts.infeasible()).as(said()).isNotEmpty();
  }

  @Test
  @InTier(Tier.ALL)
  void theBenchmarkCompilesAndRunsBothOracles() throws Exception {
    String benchmark = Programs.CHECKOUT.resolve("benchmarks/benchmark").toString();

    assertThat(
            Programs.run(folder, benchmark, "cpp", "--only=none", "--hierarchies=1", "--states=1"))
        .contains("finds 0 differences on 1 hierarchies", "Native runs take 0 of");
  }
}
