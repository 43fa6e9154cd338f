package org.farkas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Targets that only something without a model can reach are open, whichever prover is asked. */
class CppUnknownsTest extends CppFixture {
  private static final String UNKNOWNS =
      """
      [[noreturn]] void die(int);
      void later(int (*)(int));
      inline int compute() { static int calls; return calls += 5; }
      static const int computed = compute();
      struct A { int a; };
      struct B { int b; };
      struct Both : A, B {};
      static void fail(int x) { die(x); }
      int f(int x) {
        try { if (x == 1) fail(x); } catch (int e) { if (e == 3) return 3; }
        try { if (x == 2) throw Both{{1}, {2}}; } catch (const B &b) { if (b.b == 2) return 4; }
        if (x == 3) later([](int v) { return v > 2 ? 1 : 0; });
        if (x == 4) return computed == 5 ? 1 : 0;
        if (x == 5) return *reinterpret_cast<volatile int *>(0x40000) == 9 ? 1 : 0;
        return 0;
      }
      int counted() { static int calls; return ++calls == 3 ? 1 : 0; }
      """;

  @Test
  void eachIsNamedWithItsLine() throws IOException {
    assertThat(notCoveredBy("f", UNKNOWNS, "--strategy", "explore"))
        .isNotEmpty()
        .allMatch(each -> each.endsWith(" open"));

    assertThat(words())
        .contains(
            "a call of die(int)",
            "unit.cpp:8",
            "the variable computed, which is initialised at run time");
    assertThat(suite("f")).contains("--unresolved-symbols", "EXPECT_EQ(::f(0), 0);");
  }

  @ParameterizedTest
  @ValueSource(strings = {"explore", "bounded", "refine", "invariants", "intervals"})
  @InTier(Tier.ALL)
  void noProverCallsThemInfeasible(String strategy) throws IOException {
    assertThat(notCoveredBy("f", UNKNOWNS, "--strategy", strategy))
        .isNotEmpty()
        .allMatch(each -> each.endsWith(" open"));
    assertThat(notCoveredBy("counted", UNKNOWNS, "--strategy", strategy))
        .contains("++calls == 3 true open");
  }
}
