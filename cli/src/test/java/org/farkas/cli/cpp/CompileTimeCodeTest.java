package org.farkas.cli.cpp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** What the compiler evaluates or discards has no targets, and is never infeasible. */
@WithoutLibrarySearch
class CompileTimeCodeTest extends ProjectFixture {
  private static final String LANES =
      """
      template <int Lanes> int toll(int cars) {
        const bool wide = Lanes > 2 && Lanes < 9;
        if constexpr (Lanes > 2) { if (cars == 1) return 1; }
        else { if (cars == 2) return 2; switch (cars) { case 3: return 3; } }
        const bool busy = Lanes > 1 && cars == 4;
        return wide + busy;
      }
      int motorway_toll(int cars) { return toll<4>(cars); }

      static constexpr int limit(int lanes) { return lanes == 4 ? 130 : 80; }
      bool speeding(int speed) {
        const int most = limit(4);
        return speed > most + limit(1);
      }
      constexpr int mode(int x) {
        if (__builtin_is_constant_evaluated()) { if (x == 5) return 1; }
        return x == 6 ? 3 : 4;
      }
      consteval int early(int x) { return x == 7 ? 1 : 2; }
      struct Pair { bool both; };
      int local(int x) {
        constexpr int m = 3;
        constexpr Pair pair{m > 2 && m < 5};
        auto pick = [](int v) { return v == 8 ? 1 : 2; };
        constexpr int picked = pick(8);
        const bool never = x == 9 && x != 9;
        return pair.both + picked + pick(0) + never;
      }
      """;

  /** The targets of conditions and labels, each with its verdict. */
  private List<String> verdicts(String unit) throws IOException {
    return result(output(), unit)
        .get("items")
        .valueStream()
        .filter(item -> !item.get("outcome").asText().equals("entered"))
        .map(
            item ->
                "%s %s: %s"
                    .formatted(
                        item.get("text").asText(),
                        item.get("outcome").asText(),
                        item.get("verdict").asText()))
        .toList();
  }

  @Test
  void inCppOnlyRunTimeCodeHasTargetsAndProofs() throws IOException {
    file("lanes.cpp", LANES);

    assertThat(run("--budget=1s", "--", "-std=c++20")).as(said()).isEqualTo(ZERO_WITH_GAPS);

    List<String> verdicts = verdicts("modules/lanes");
    assertThat(verdicts)
        .noneMatch(each -> each.matches("(Lanes > 2|Lanes <|cars == 2|case|m |x == [57]|__b).*"))
        .contains("cars == 1 true: covered", "lanes == 4 true: covered", "x == 6 true: covered");
    assertThat(verdicts)
        .filteredOn(each -> !each.endsWith("covered"))
        .containsExactlyInAnyOrder(
            "Lanes > 1 false: open",
            "v == 8 true: open",
            "x == 9 true: infeasible",
            "x != 9 true: infeasible");
    assertThat(project().toString()).contains("the compiler may do so in a constant expression");
  }

  @Test
  @InTier(Tier.ALL)
  void aCallerProvesNothingAboutAConstexprFunction() throws IOException {
    Path source = file("lanes.cpp", LANES);

    assertThat(run(source, "--function=speeding", "--budget=1s", "--", "-std=c++20"))
        .as(said())
        .isEqualTo(ZERO_WITH_GAPS);

    assertThat(verdicts("modules/lanes"))
        .containsExactlyInAnyOrder("lanes == 4 true: open", "lanes == 4 false: covered");
  }

  @Test
  void inCConstantInitialisersAndOtherGenericAssociationsHaveNoTargets() throws IOException {
    file(
        "pick.c",
        """
        static const int m = 3;
        int pick(int x) {
          const int inside = m > 2 && m < 9;
          return inside + _Generic(x, int: x > 1 ? 1 : 2, long: x > 2 ? 3 : 4);
        }
        """);

    assertThat(run()).as(said()).isZero();

    assertThat(verdicts("modules/pick"))
        .containsExactlyInAnyOrder("x > 1 true: covered", "x > 1 false: covered");
  }
}
