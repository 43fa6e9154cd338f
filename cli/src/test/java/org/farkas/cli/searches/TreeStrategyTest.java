package org.farkas.cli.searches;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.cli.CommandLineFixture;
import org.farkas.cli.Unstrengthened;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TreeStrategyTest extends CommandLineFixture {
  private static final String SQUARE =
      """
      int unit(int x, int y) {
        if (x * y == 391) return 1;
        return 0;
      }
      """;

  private static final String COUNTING =
      """
      int unit(const int a[12], int n) {
        int positive = 0;
        for (int i = 0; i < n; i++) {
          if (a[i] <= 0) break;
          positive++;
        }
        if (positive == 12) return 1;
        return 0;
      }
      """;

  private JsonNode trees(String text, String... options) throws IOException {
    List<String> all =
        new ArrayList<>(
            List.of("--function", "unit", "--strategy", "trees", "--criterion", "branch"));
    all.addAll(List.of(options));
    assertThat(generate(text, all.toArray(String[]::new))).as(said()).isLessThan(2);
    return result("unit");
  }

  @Test
  void wordCountNeedsOneRepeatAndItsProgramsAreExported() throws IOException {
    String text =
        Files.readString(Path.of("../benchmarks/data/edges/wc.c"))
            .replace("void wc(", "void unit(");
    Path programs = folder.resolve("programs");
    assertThat(notCovered(trees(text, "--export-lp", programs.toString()))).isEmpty();
    List<String> index = Files.readAllLines(programs.resolve("unit/trees.csv"));
    assertThat(index.getLast()).matches("\\d+-d3.false-k1.lp,d3.false,1,.*,solved");
    assertThat(
            programs
                .resolve("unit")
                .resolve(index.getLast().substring(0, index.getLast().indexOf(','))))
        .content()
        .contains("in_word == 0 is false", "Minimize", "Subject To", "Generals");
    assertThat(farkas("explain", results().toString(), source(text) + ":16")).as(said()).isZero();
    assertThat(said())
        .contains("Execution tree of `in_word == 0` false: ", "k = 1, solved")
        .containsPattern("\\* +line 16: `in_word == 0` true");
    assertThat(farkas("report", results().toString())).as(said()).isZero();
    try (Stream<Path> files = Files.walk(results().resolve("report"))) {
      assertThat(files.filter(each -> each.toString().endsWith(".html")))
          .anySatisfy(
              page ->
                  assertThat(page)
                      .content()
                      .contains("Execution tree of <code>in_word", "line 10: "));
    }
  }

  @Test
  @InTier(Tier.ALL)
  void wordCountIsTestedFromMain() throws IOException {
    String text =
        Files.readString(Path.of("../benchmarks/data/edges/wc.c")).replace("void wc(", "int main(");
    assertThat(generate(text, "--function=main", "--strategy=tao")).as(said()).isZero();
    assertThat(result("main").at("/targets/covered").asInt()).isEqualTo(5);
  }

  @Test
  void theConfigurationNamesTheExportFolderRelativeToItself() throws IOException {
    Files.writeString(folder.resolve("farkas.yaml"), "export-lp: programs\n");
    trees("int unit(int x) { return x > 3 ? 1 : 2; }");
    assertThat(folder.resolve("programs/unit/trees.csv")).content().contains("solved");
  }

  @Test
  void eachRunOfAProjectExportsTheProgramsOfEachFile() throws IOException {
    Path sources = Files.createDirectories(folder.resolve("src"));
    for (String file : List.of("a.c", "b.c")) {
      Files.writeString(sources.resolve(file), "int unit(int x) { return x > 3 ? 1 : 2; }\n");
    }
    Path programs = folder.resolve("programs");
    for (int run = 0; run < 2; run++) {
      int code =
          farkas(
              "generate",
              sources.toString(),
              "--out=" + results(),
              "--strategy=trees",
              "--export-lp=" + programs);
      assertThat(code).as(said()).isZero();
      for (String file : List.of("a.c", "b.c")) {
        Path index = programs.resolve(file).resolve("unit/trees.csv");
        assertThat(index).content().contains("solved");
        Files.delete(index);
      }
    }
  }

  @Test
  void aProgramWithoutSolutionLeavesTheTargetOpen() throws IOException {
    assertThat(notCovered(trees(SQUARE))).containsExactly("x * y == 391 true open");
    assertThat(said()).contains("non-linear", "--tree-solver smt");
  }

  @Test
  void theSmtSolversTakeNonLinearTrees() throws IOException {
    assertThat(notCovered(trees(SQUARE, "--tree-solver", "smt"))).isEmpty();
  }

  @Test
  void aFixedLoopCountReachesBeyondTheRepeats() throws IOException {
    assertThat(notCovered(trees(COUNTING, "--tree-repeats", "2")))
        .containsExactly("positive == 12 true open");
    assertThat(said()).contains("at most 2 times");
    assertThat(notCovered(trees(COUNTING, "--tree-repeats", "0", "--loop-count", "3=12")))
        .isEmpty();
  }

  @Test
  @Unstrengthened
  void symbolicIndexesAndFaultsAfterTheTargetNeedNoHelp() throws IOException {
    JsonNode result =
        trees(
            """
            int unit(int i, int j, int divisor) {
              int table[6] = {3, 1, 4, 1, 5, 9};
              int found = 0;
              table[j] += 20;
              if (table[i] == 25) found = 1;
              return found / divisor;
            }
            """);
    assertThat(notCovered(result)).isEmpty();
    assertThat(result.get("tests"))
        .filteredOn(test -> !test.get("covers").isEmpty())
        .hasSize(2)
        .allMatch(test -> test.get("program").asText().equals("compared"));
  }

  @Test
  @InTier(Tier.ALL)
  void realsAreLinearAndAProductBlocksOnlyItsOwnCondition() throws IOException {
    String text =
        """
        #include <math.h>
        int unit(float celsius, double x, int w, int h) {
          int large = 0;
          if (w * h > 50) large = 1;
          if (w == 70) return large;
          if (celsius * 1.8f + 32 >= 100.4f) return 2;
          if (fabs(x - 0.1) < 1e-9) return 3;
          if ((int)(-x * 10) == h + 77) return 4;
          return 0;
        }
        """;
    assertThat(notCovered(trees(text))).isSubsetOf("w * h > 50 true open");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--strategy=trees --loop-count=2=5 | no loop condition starts on that line",
        "--strategy=trees --loop-count=3 | is not LINE=N",
        "--strategy=trees --loop-count=3=1 --loop-count=3=2 | names line 3 twice",
        "--strategy=trees --tree-repeats=-1 | out of range",
        "--strategy=trees --tree-solver=cplex | no tree solver 'cplex'",
        "--strategy=trees --tree-solver=smt --export-lp=lp | has no integer programs",
        "--tree-solver=smt | needs --strategy trees"
      })
  void badOptionsAreRefused(String options, String message) throws IOException {
    assertThat(generate(COUNTING, ("--function=unit " + options).split(" ", -1)))
        .as(said())
        .isEqualTo(2);
    assertThat(said()).contains(message, "bad-option");
  }
}
