package org.farkas.cli.stubs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.farkas.cli.CommandLineFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code scanf} converts is one input for every strategy. */
class ScannedNumbersTest extends CommandLineFixture {
  private void findGrade(String strategy) throws IOException {
    String text = Files.readString(Path.of("../benchmarks/data/tiwari/scanned.c"));
    assertThat(generate(text, "--function=findGrade", "--criterion=condition", strategy))
        .as(said())
        .isZero();
    assertThat(result("findGrade").at("/targets/covered").asInt()).isEqualTo(16);
    assertThat(notInSuite(result("findGrade"))).isEmpty();
    assertThat(result("findGrade").get("replayMismatches")).isEmpty();
  }

  @Test
  void levellingCoversTheGradesOfTiwari() throws IOException {
    findGrade("--strategy=levelling");
    assertThat(suite("findGrade")).containsPattern("input\\(\"\\d+\\\\n\\d+\\\\n\\d+\"\\)");
    assertThat(said()).as("the end of the input").contains("use of an indeterminate value");
  }

  @ParameterizedTest
  @InTier(Tier.ALL)
  @ValueSource(strings = {"cdg", "levelling-cdg", "trees", "constraints", "evolve", "refine"})
  void soDoTheOthers(String strategy) throws IOException {
    findGrade("--strategy=" + strategy);
  }

  @Test
  @InTier(Tier.ALL)
  void loopsHelpersWordsAndTheEndOfTheInput() throws IOException {
    String text =
        """
        #include <stdio.h>
        static int ask(void) { int n = 0; scanf("%d", &n); return n; }
        int twice(void) { int a = ask(), b = ask(); return a == 4711 && b == -815; }
        int until_end(void) {
          long x;
          int hits = 0;
          while (fscanf(stdin, "%ld", &x) == 1) if (x == 77777) hits++;
          return hits == 2 ? 1 : 0;
        }
        int date(void) {
          unsigned day = 0, colour = 0;
          char name[20] = "";
          scanf("%2u/%x", &day, &colour);
          getchar();
          scanf("%19s", name);
          if (day > 31) return -1;
          return colour == 0xff8800 && name[0] == 'Z';
        }
        """;
    assertThat(notCoveredIn(text, "--strategy=cdg", "--criterion=condition")).isEmpty();
    assertThat(suite("date")).contains("/ff8800\\nZ");
  }

  @Test
  void whatOnlyMalformedInputReachesIsNotProvedInfeasible() throws IOException {
    String text =
        """
        #include <stdio.h>
        int unit(void) {
          int a, b;
          int read = scanf("%d %d", &a, &b);
          if (read == 1) return 1;
          if (read == 3) return 2;
          return 0;
        }
        """;
    assertThat(notCoveredIn(text, "--criterion=branch", "--budget", "1s"))
        .singleElement()
        .asString()
        .startsWith("unit: read == 3 true");
  }
}
