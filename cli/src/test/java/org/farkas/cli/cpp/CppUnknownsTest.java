package org.farkas.cli.cpp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.farkas.cli.fixtures.CppFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Targets that only something without a model can reach are open, whichever prover is asked. */
class CppUnknownsTest extends CppFixture {
  private static final String UNKNOWNS =
      """
      #include <cstdlib>
      #include <ctime>
      #include <stdexcept>
      static const long started = std::time(nullptr);
      struct A { int a; };
      struct Shared : virtual A {};
      static int order(const void *a, const void *) { return *static_cast<const int *>(a) > 2 ? 1 : 0; }
      static void fail(int x) { std::__throw_future_error(x); }
      int f(int x) {
        try { if (x == 1) fail(x); } catch (const std::logic_error &e) { if (*e.what()) return 3; }
        try { if (x == 2) throw Shared(); } catch (const A &a) { if (a.a == 0) return 4; }
        if (x == 3) { int both[] = {1, 4}; std::qsort(both, 2, sizeof(int), order); }
        if (x == 4) return started == 5 ? 1 : 0;
        if (x == 5) return *reinterpret_cast<volatile int *>(0x4000) == 9 ? 1 : 0;
        return 0;
      }
      int counted() { static int calls; return ++calls == 3 ? 1 : 0; }
      """;

  @Test
  @InTier(Tier.ALL)
  void eachIsNamedWithItsLine() throws IOException {
    assertThat(notCoveredBy("f", UNKNOWNS, "--strategy", "explore"))
        .isNotEmpty()
        .allMatch(each -> each.endsWith(" open"));

    assertThat(words())
        .contains(
            "a call of std::__throw_future_error(int)",
            "unit.cpp:8",
            "the variable started, whose initialiser depends on the environment");
    assertThat(suite("f")).contains("EXPECT_EQ(f(1), 3);", "EXPECT_EQ(f(2), 4);");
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
