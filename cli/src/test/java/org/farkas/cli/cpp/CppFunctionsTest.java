package org.farkas.cli.cpp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.farkas.cli.fixtures.CppFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Free functions of C++: their names, parameters, decisions, proofs and suites. */
class CppFunctionsTest extends CppFixture {
  private static final String GEO =
      """
      #include <cstdint>
      namespace geo {
      enum class Mode : std::int8_t { Off = -1, Slow, Fast };
      struct Point { int x; int y = 2; bool inside() const { return x > 0 && y > 0; } };
      template <typename T> constexpr T largest(T a, T b) { return a < b ? b : a; }
      static_assert(largest(3, 4) == 4, "marks may stand in constant expressions");
      int counter;
      int scale(int v) { return v > 5 ? 1 : v; }
      double scale(double v) { return v < 0.5 ? 0 : v; }
      int speed(Mode mode, const Point &p, int &out) {
        switch (mode) {
          case Mode::Off: return 0;
          case Mode::Slow: out = largest(p.x, 7); break;
          case Mode::Fast: if (int low = p.y & 3) out = low; break;
        }
        int parts[] = {p.x & 7, 1'000};
        auto big = [](int v) { return v > 5 ? 1 : 0; };
        int n = 0;
        for (int v : parts) n += big(v);
        if (n == 0) return -1;
        if (counter == 7) counter = 0;
        return n;
      }
      int same(int &a, int &b) { a = 1; b = 2; if (a == 2) return 1; return 0; }
      int letter(const char &c) { if (c == 'x') return 1; return 0; }
      int apply(__float128 x) { return x > 1; }
      }
      """;

  @Test
  void listShowsSignatures() throws IOException {
    assertThat(farkas("list", source(GEO).toString())).as(said()).isZero();

    assertThat(said())
        .contains("geo::scale(int)", "geo::scale(double)", "geo::Point::inside() const")
        .doesNotContain("_Z");
  }

  @Test
  void aSignatureChoosesAnOverload() throws IOException {
    assertThat(farkas("list", source(GEO).toString(), "--function", "geo::scale")).isEqualTo(2);
    assertThat(said()).contains("overloaded", "geo::scale(int); geo::scale(double)");

    assertThat(farkas("list", source(GEO).toString(), "--function", "geo::scale(double)")).isZero();
    assertThat(said()).contains("v < 0.5").doesNotContain("v > 5");
  }

  @Test
  void aFunctionGetsTestsAndACertifiedProof() throws IOException {
    assertThat(notCoveredBy("geo::speed", GEO)).containsExactly("n == 0 true infeasible");

    assertThat(result("geo_speed").get("items").findValuesAsText("text"))
        .contains("a < b", "low", "v > 5");
    assertThat(notInSuite(result("geo_speed"))).isEmpty();
    assertThat(suite("geo_speed"))
        .contains(
            "TEST(geo_speed, ",
            "EXPECT_EQ(geo::speed(geo::Mode::Off, p, out), 0);",
            " geo::counter = 7;");
    assertCertified();
  }

  @ParameterizedTest
  @ValueSource(strings = {"geo::same", "geo::letter", "geo::Point::inside"})
  @InTier(Tier.ALL)
  void referencesMayAliasAndReferToAnyValue(String function) throws IOException {
    assertThat(notCoveredBy(function, GEO)).isEmpty();
    assertThat(notInSuite(result(function.replace("::", "_")))).isEmpty();
  }

  @Test
  @InTier(Tier.ALL)
  void statementsAreTargets() throws IOException {
    assertThat(notCoveredBy("geo::speed", GEO, "--criterion", "statement"))
        .singleElement()
        .asString()
        .startsWith("return -1")
        .endsWith("infeasible");
  }

  @Test
  void whatIsNotBuiltIsRefused() throws IOException {
    assertThat(generate(GEO, "--function", "geo::apply")).isGreaterThan(1);
    assertThat(words())
        .contains(
            "unit.cpp:26",
            "parameters of type '__float128' are not supported",
            "[function-not-callable]");

    assertThat(generate(GEO, "--function", "geo::same", "--calls", "2")).isGreaterThan(1);
    assertThat(words()).contains("not supported for C++ [cplusplus]");
  }
}
