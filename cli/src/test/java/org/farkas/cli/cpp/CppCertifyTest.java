package org.farkas.cli.cpp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.farkas.cli.fixtures.CppFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** The checker plans fewer entries than the run that made a certificate. */
class CppCertifyTest extends CppFixture {
  @Test
  @InTier(Tier.ALL)
  void theFakesOfOtherFunctionsAreNoAssumptionOfAProof() throws IOException {
    String text =
        """
        struct A { virtual int get() = 0; };
        struct B { virtual int read() = 0; };
        int first(A &a) { int x = a.get(); if (x > 5) { if (x < 3) return 2; return 1; } return 0; }
        int second(B &b) { return b.read(); }
        """;
    farkas(
        "generate",
        source(text).toString(),
        "--out=" + results(),
        "--strategy=explore",
        "--strengthen=off",
        "--framework=plain",
        "--format=none");

    assertCertified();
    assertThat(words()).contains("1 of 1", "methods of A").doesNotContain("methods of B");
  }
}
