package org.farkas.cli.searches;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.ResourceBundle;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.base.DebugLog;
import org.farkas.cli.CommandLineFixture;
import org.farkas.cli.Unstrengthened;
import org.farkas.testing.InTier;
import org.farkas.testing.Sampled;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConstraintStrategyTest extends CommandLineFixture {
  private final Queue<String> log = new ConcurrentLinkedQueue<>();

  @BeforeEach
  void listenToTheLog() {
    DebugLog.sendTo(
        new System.Logger() {
          @Override
          public String getName() {
            return "test";
          }

          @Override
          public boolean isLoggable(Level level) {
            return true;
          }

          @Override
          public void log(Level level, ResourceBundle bundle, String message, Throwable thrown) {}

          @Override
          public void log(Level level, ResourceBundle bundle, String format, Object... values) {
            log.add(format);
          }
        });
  }

  @AfterEach
  void stopListening() {
    DebugLog.sendTo(null);
  }

  private JsonNode constraints(String text, String function, String criterion, String... options)
      throws IOException {
    List<String> all = new ArrayList<>(List.of(options));
    all.addAll(
        List.of("--function", function, "--strategy", "constraints", "--criterion", criterion));
    assertThat(generate(text, all.toArray(String[]::new))).as(said()).isLessThan(2);
    JsonNode result = result(function);
    assertThat(result.get("strategy").asText()).isEqualTo("constraints");
    return result;
  }

  private static String subject(String name) throws IOException {
    return Files.readString(Path.of("../benchmarks/data/paths/" + name + ".c"));
  }

  @Test
  void coversTheTwelveBranchesOfTriangle() throws IOException {
    JsonNode result = constraints(subject("triangle"), "triangle", "branch");
    assertThat(result.get("items")).hasSize(12);
    assertThat(notCovered(result)).isEmpty();
  }

  private void assertCertified() {
    assertThat(farkas("certify", results().toString())).as(said()).isZero();
    assertThat(said()).contains("confirmed by");
  }

  private void assertCompleteEnumeration(JsonNode result, int bySolver, int paths) {
    assertThat(log).contains("the strategy's own search found " + bySolver + " paths");
    assertThat(result.get("tests")).hasSize(paths);
    assertThat(result.at("/paths/feasible").asInt()).isEqualTo(paths);
    assertThat(result.at("/paths/complete").asBoolean()).as(said()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"2, 17", "5, 321"})
  @Sampled(every = 2)
  void enumeratesAllPathsOfMerge(int k, int count) throws IOException {
    String text = "#define K " + k + "\n" + subject("merge");
    String[] options = {"--precondition=lengths_fit", "--external-aliases=forbidden"};

    assertCompleteEnumeration(constraints(text, "merge", "k-paths=" + k, options), count, count);
  }

  /** The thesis prints 14 and 10 paths. For Sample it has 240, and PathCrawler has 241. */
  @ParameterizedTest
  @CsvSource({
    "triangle, triangle, small_sides, 3, 14",
    "triangle, tritype_by_decision, not_negative, 3, 10",
    "search, sample, '', 4, 241",
    "bubblesort, bubble_sort, '', 3, 6",
    "triangle, triangle, sides, 3, 19",
    "triangle, tritype, not_negative, 3, 14"
  })
  @InTier(Tier.ALL)
  void findsAsManyPathsAsTheDefaultEnumeration(
      String file, String function, String precondition, int size, int count) throws IOException {
    String text = "#define N " + size + "\n" + subject(file);
    String[] options =
        precondition.isEmpty() ? new String[0] : new String[] {"--precondition", precondition};

    assertCompleteEnumeration(constraints(text, function, "paths", options), count, count);
  }

  @Test
  void anEnumerationListsInfeasiblePrefixesAndGetsThePathsThatTheModelLacks() throws IOException {
    String text =
        """
        int unit(long x) {
          if (x == 1L << 40) return 1;
          if (x > 0) return 2;
          if (x <= 0) return 3;
          return 4;
        }
        """;

    JsonNode result = constraints(text, "unit", "paths");

    assertCompleteEnumeration(result, 2, 3);
    assertThat(result.at("/paths/infeasible").asInt()).isOne();
  }

  @Test
  @InTier(Tier.ALL)
  void anEnumerationThatRunsOutOfTimeIsIncomplete() throws IOException {
    String text = "int unit(unsigned n) { int s = 0; while (n--) s ^= 1; return s; }";

    JsonNode result = constraints(text, "unit", "paths", "--budget", "200ms");

    assertThat(result.at("/paths/complete").toString()).isEqualTo("false");
    assertThat(said()).contains("time ran out");
  }

  @ParameterizedTest
  @CsvSource({
    "triangle, triangle, sides, 113, 39",
    "triangle, tritype, not_negative, 89, 279",
    "merge_arrays, merge, lengths_fit, 192, 267",
    "search, bsearch_in, sorted, 39, 44"
  })
  @InTier(Tier.ALL)
  void decidesAllDuPaths(
      String file, String function, String precondition, int covered, int infeasible)
      throws IOException {
    assertDuPaths("#define N 2\n" + subject(file), function, precondition, covered, infeasible);
    assertCertified();
  }

  @Test
  @InTier(Tier.ALL)
  void decidesAllDuPathsOfDijkstra() throws IOException {
    assertDuPaths(subject("dijkstra"), "dijkstra", "graph_fits", 199, 1_950);
  }

  private void assertDuPaths(
      String text, String function, String precondition, int covered, int infeasible)
      throws IOException {
    JsonNode result = constraints(text, function, "all-du-paths", "--precondition", precondition);

    assertThat(result.at("/targets/covered").asInt()).isEqualTo(covered);
    assertThat(result.at("/targets/infeasible").asInt()).isEqualTo(infeasible);
    assertThat(result.at("/targets/open").asInt()).isZero();
  }

  @Test
  @InTier(Tier.ALL)
  void coversBoundariesThatNeedSeveralBatches() throws IOException {
    String comparisons =
        IntStream.range(0, 80)
            .mapToObj(i -> "if (x < %d) return %d;\n".formatted(500 * i, i))
            .collect(Collectors.joining());

    JsonNode result =
        constraints("int unit(int x) {" + comparisons + "return 0; }", "unit", "boundary");

    assertThat(result.get("items").size()).isGreaterThan(200);
    assertThat(notCovered(result)).isEmpty();
  }

  /** Inputs of 8 bits reach few of these paths, so the probes must be goals of the search. */
  @Test
  @InTier(Tier.ALL)
  void coversDuPathsThatNeedWideInputs() throws IOException {
    String text =
        """
        int unit(int n, int x, int y) {
          int r = 0;
          for (int i = 0; i < 3; i++) {
            if (x > 1000 * i) r = 1;
            if (y == 5000 + i) r += 2;
          }
          if (n == 70000) return r;
          return 0;
        }
        """;

    JsonNode result = constraints(text, "unit", "all-du-paths");

    assertThat(result.at("/targets/covered").asInt()).isPositive();
    assertThat(result.at("/targets/open").asInt()).as(said()).isZero();
  }

  @Test
  void twoUnknownIndexesAreMadeEqual() throws IOException {
    String text =
        """
        int unit(int i, int j) {
          int tab[5] = {0};
          tab[j] = 1;
          if (tab[i] == 1) return 1;
          return 0;
        }
        """;

    assertThat(notCovered(constraints(text, "unit", "branch"))).isEmpty();
  }

  /** The motivating example of chapter 5 of the thesis. */
  @Test
  void provesTheSecondTargetOfFooInfeasibleAndCoversTheThird() throws IOException {
    String text =
        """
        static int fun(int x, int y) { return x * x / y; }
        int foo(int x, int y) {
          if (x <= 0 || y <= 0) return 0;
          if (x < y / 2 || y == 0) return 1;
          else if (y > 3 * x) return 2;
          else {
            int z = fun(x, y);
            if (z > 8 && y == 10)
              if (z == y) return 3;
          }
          return 0;
        }
        """;

    assertThat(notCovered(constraints(text, "foo", "branch")))
        .containsExactly("y > 3 * x true infeasible");
    assertCertified();
  }

  @ParameterizedTest
  @CsvSource({"result >= a && result >= b, infeasible", "result > a || result > b, covered"})
  @InTier(Tier.ALL)
  void provesOrViolatesAPostcondition(String postcondition, String verdict) throws IOException {
    String text =
        """
        int unit(int a, int b) { if (a > b) return a; return b; }
        int holds(int a, int b, int result) { return %s; }
        """
            .formatted(postcondition);

    JsonNode result = constraints(text, "unit", "branch", "--postcondition", "holds");

    assertThat(result.get("items"))
        .filteredOn(item -> item.get("kind").asText().equals("postcondition"))
        .extracting(item -> item.get("verdict").asText())
        .containsExactly(verdict);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        """
        int unit(int i, int j, const int v[8]) { /* writes and reads at unknown indexes */
          int t[5] = {0};
          t[j] = 1;
          if (t[i] == 1 && (v[i + 2] == 300 || v[j] > v[0])) return 1;
          return 0;
        }
        """,
        """
        int unit(const int a[12], int n) { /* needs a deeper unrolling */
          int positive = 0;
          for (int i = 0; i < n && a[i] > 0; i++) positive++;
          if (positive == 12) return 1;
          return 0;
        }
        """,
        """
        unsigned unit(int x) { /* needs the open unrolling */
          unsigned sum = 0;
          for (int i = 0; i < 5000; i++) sum += i;
          if (x == 12345) return sum;
          return 0;
        }
        """,
        """
        int unit(int k, int a, int b) { /* the last decision is the first on some paths only */
          int r = 0;
          switch (k) {
            case 1: if (a > 3) r = 1; break;
            case 700: r = 2; break;
          }
          if (a * b == 391 && r == 2) return 1;
          return 0;
        }
        """,
        """
        int unit(const char *s) { /* needs a larger input */
          int n = 0;
          while (s[n]) n++;
          if (n == 11 && s[3] == 'x') return 1;
          return 0;
        }
        """
      })
  @Sampled(every = 5)
  void coversAllConditions(String text) throws IOException {
    assertThat(notCovered(constraints(text, "unit", "condition,mcdc"))).isEmpty();
  }

  @Test
  @Unstrengthened
  void noSolutionIsNoVerdict() throws IOException {
    String text =
        """
        int unit(long x, long y) {
          if (x == 1L << 40) return 1;
          if (x < y && y < x) return 2;
          return 0;
        }
        """;

    assertThat(notCovered(constraints(text, "unit", "branch")))
        .containsExactly("x == 1L << 40 true open", "x < y && y < x true infeasible");
    assertThat(said()).contains("an input reaches it");
  }

  @Test
  void anEnumerationCannotBeResumed() throws IOException {
    String[] options = {"--strategy", "constraints", "--criterion", "paths", "--resume"};
    assertThat(generate(subject("merge"), options)).isEqualTo(2);
    assertThat(said()).contains("do not work with --strategy constraints");
  }
}
