package org.farkas.cli.suites;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.cli.CommandLineFixture;
import org.farkas.cli.Unstrengthened;
import org.farkas.testing.Sampled;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Unstrengthened
class SmallestSuitesTest extends CommandLineFixture {
  private static final String MINIMAL = "the suite is minimal among the confirmed tests";

  private int tests() throws IOException {
    return result("unit").get("tests").size();
  }

  @ParameterizedTest
  @CsvSource({
    "mcdc, portfolio",
    "mcdc-unique-cause, portfolio",
    "mcdc-unique-cause, levelling",
    "mcdc-unique-cause, cdg"
  })
  @Sampled(every = 2)
  void theFourConditionsOfTheThesisGetFiveTests(String criterion, String strategy)
      throws IOException {
    String text =
        "int unit(int u, int x, int y, int z) { return (u == 0 || x > 5) && (y < 6 || z == 0); }";
    assertThat(generate(text, "--all", "--criterion", criterion, "--strategy", strategy)).isZero();
    assertThat(tests()).isEqualTo(5);
    assertThat(result("unit").get("minimalSuite").asBoolean()).isTrue();
    assertThat(said()).contains(MINIMAL);
  }

  @Test
  void theSolverFindsTestsThatCoverSeveralTargetsAtOnce() throws IOException {
    String text =
        """
        int unit(int a, int b, int c) {
          int n = 0;
          if ((a ^ 1234) == 4321) n++;
          if ((b ^ 2345) == 5432) n++;
          if ((c ^ 3456) == 6543) n++;
          switch (a & 1 ? b & 0 : c & 1) { case 0: return n; default: return -n; }
        }
        """;
    assertThat(generate(text, "--all", "--strategy", "explore", "--minimise", "greedy")).isZero();
    assertThat(tests()).isGreaterThan(2);
    assertThat(said()).doesNotContain(MINIMAL);
    assertThat(generate(text, "--all", "--strategy", "explore", "--minimise", "exact")).isZero();
    assertThat(tests()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"mcdc", "mcdc-unique-cause"})
  @Sampled(every = 2)
  void seventyConditionsAreCoveredBySeventyOneTests(String criterion) throws IOException {
    String decision =
        IntStream.range(0, 35)
            .mapToObj(i -> "(v[%d] == %d || v[%d] == 77)".formatted(2 * i, 1000 + i, 2 * i + 1))
            .collect(Collectors.joining(" && "));
    String text = "int unit(const int v[70]) { return " + decision + "; }";
    assertThat(generate(text, "--all", "--criterion", criterion, "--budget", "5s"))
        .as(said())
        .isZero();
    assertThat(notCovered(result("unit"))).isEmpty();
    assertThat(tests()).isEqualTo(71);
  }

  @Test
  void coupledConditionsAreTheReasonForMissingPairs() throws IOException {
    String text =
        """
        int unit(int x, int a, int b, int c) {
          int n = (x > 5 && a) || (x > 5 && b);
          n += a < b && b < c && a < c;
          n += x > 0 && x < 10;
          return n + (c == 7 && (unsigned char)x < 300);
        }
        """;
    assertThat(generate(text, "--all", "--criterion", "mcdc-unique-cause")).as(said()).isZero();
    Map<String, String> couplings = new TreeMap<>();
    for (JsonNode condition : result("unit").get("conditions")) {
      if (condition.has("coupling")) {
        couplings.put(
            condition.get("id").asText(),
            condition.at("/coupling/kind").asText() + condition.at("/coupling/conditions"));
      }
    }
    // The range check has its pairs, and a condition that is always true is coupled with nothing.
    assertThat(couplings.values())
        .containsExactlyInAnyOrder("strong[\"c0\",\"c2\"]", "weak[\"c4\",\"c5\",\"c6\"]");
    assertThat(said()).contains("no unique-cause pair for `a < c`", "coupled");
  }

  @ParameterizedTest
  @CsvSource({
    "--minimise=best, there is no --minimise 'best'",
    "--top-paths=3, --top-paths does not apply to --strategy portfolio",
    "--strategy=cdg --retries=0, --retries must be between 1 and"
  })
  void badOptionsGetOneMessage(String options, String message) throws IOException {
    assertThat(generate("int unit(int x) { return x ? 1 : 2; }", ("--all " + options).split(" ")))
        .isEqualTo(2);
    assertThat(said()).contains(message);
  }
}
