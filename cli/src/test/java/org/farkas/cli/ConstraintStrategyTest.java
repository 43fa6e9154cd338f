package org.farkas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.farkas.testing.InTier;
import org.farkas.testing.Sampled;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConstraintStrategyTest extends CommandLineFixture {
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
    return Files.readString(Path.of("../benchmarks/paths/" + name + ".c"));
  }

  @Test
  void coversTheTwelveBranchesOfTriangle() throws IOException {
    JsonNode result = constraints(subject("triangle"), "triangle", "branch");
    assertThat(result.get("items")).hasSize(12);
    assertThat(notCovered(result)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"2, 17", "5, 321"})
  @Sampled(every = 2)
  void findsOneTestForEachPathOfMergeAndClaimsNoProof(int k, int count) throws IOException {
    String text = "#define K " + k + "\n" + subject("merge");
    JsonNode result = constraints(text, "merge", "k-paths=" + k, "--precondition", "lengths_fit");
    assertThat(result.get("tests")).hasSize(count);
    assertThat(result.at("/paths/feasible").asInt()).isEqualTo(count);
    assertThat(result.at("/paths/complete").toString()).isEqualTo("false");
  }

  @ParameterizedTest
  @CsvSource({
    "triangle, triangle, sides, 19",
    "triangle, tritype, not_negative, 14",
    "search, sample, '', 57",
    "bubblesort, bubble_sort, '', 6"
  })
  @InTier(Tier.ALL)
  void findsAsManyPathsAsTheDefaultEnumeration(
      String file, String function, String precondition, int count) throws IOException {
    String text = "#define N 3\n" + subject(file);
    String[] options =
        precondition.isEmpty() ? new String[0] : new String[] {"--precondition", precondition};
    assertThat(constraints(text, function, "paths", options).get("tests")).hasSize(count);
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
  void aFailedSearchLeavesTheTargetOpen() throws IOException {
    String text = "int unit(int x, int y) { if (x < y && y < x) return 1; return 0; }";
    assertThat(notCovered(constraints(text, "unit", "branch")))
        .containsExactly("x < y && y < x true open");
    assertThat(said()).contains("proves nothing");
  }

  @Test
  void anEnumerationCannotBeResumed() throws IOException {
    String[] options = {"--strategy", "constraints", "--criterion", "paths", "--resume"};
    assertThat(generate(subject("merge"), options)).isEqualTo(2);
    assertThat(said()).contains("do not work with --strategy constraints");
  }
}
