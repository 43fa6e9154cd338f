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

/** What the compiler and the C library do beside the source's own instructions. */
class HiddenEffectsTest extends CommandLineFixture {
  @Test
  void anOptimiserMayKnowValuesAndSizes() throws IOException {
    String text =
        """
        int known(void) { int k = 3; int c = __builtin_constant_p(k); if (c) return 1; return 0; }
        int room(int v) {
          char b[8];
          unsigned long n = v ? __builtin_dynamic_object_size(b + (v & 3), 0) : 0;
          if (n == 6) return 1;
          return 0;
        }
        """;
    generate(text, "--all", "--budget", "5s");
    assertThat(notCoveredOf("known")).containsExactly("c true open");
    assertThat(notCoveredOf("room")).contains("n == 6 true open");
    assertThat(said()).doesNotContain("mismatch");
  }

  @Test
  @InTier(Tier.ALL)
  void aFormatThatIsNotKnownMayWrite() throws IOException {
    String text =
        """
        #include <stdio.h>
        int given(const char *f) { int n = 0; printf(f, &n); if (n == 3) return 1; return 0; }
        int chosen(int v) { int n = 0; printf(v ? "abc%n" : "a%n", &n); if (n == 3) return 1; return 0; }
        """;
    generate(text, "--all", "--budget", "3s");
    assertThat(notCoveredOf("given")).contains("n == 3 true open");
    assertThat(notCoveredOf("chosen")).contains("n == 3 true open");
  }

  @Test
  @InTier(Tier.ALL)
  void otherCodeMayChangeTheStateOfTheLibrary() throws IOException {
    String text =
        """
        #include <stdio.h>
        #include <stdlib.h>
        extern char **environ;
        void skip_line(void);
        int ended(void) { if (getchar() == '#') { skip_line(); if (feof(stdin)) return 1; } return 0; }
        int gone(void) { char *a = getenv("A"); environ = 0; return a && !getenv("A") ? 1 : 0; }
        """;
    generate(text, "--all", "--budget", "10s");
    assertThat(notCoveredOf("ended")).containsExactly("feof(stdin) true open");
    assertThat(itemsOf(result("ended"), "ended").toString()).contains("local-effects(skip_line)");
    assertThat(notCoveredOf("gone")).isNotEmpty().allMatch(each -> each.endsWith(" open"));
  }

  @Test
  @InTier(Tier.ALL)
  void functionsOfTheLibrarySetItsVariables() throws IOException {
    String text =
        """
        #include <math.h>
        #include <unistd.h>
        int moved(int c, char **v) { optind = 1; getopt(c, v, "a"); return optind > 1 ? 1 : 0; }
        int sign(double x) { signgam = 0; lgamma(x); return signgam ? 1 : 0; }
        """;
    generate(text, "--all", "--budget", "3s");
    assertThat(notCoveredOf("moved")).contains("optind > 1 true open");
    assertThat(notCoveredOf("sign")).contains("signgam true open");
  }

  @Test
  void variablesOfAVendorsSystemHeadersAreInputs() throws IOException {
    Path vendor = Files.createDirectory(folder.resolve("vendor"));
    Files.writeString(vendor.resolve("chip.h"), "extern unsigned core_clock;\n");
    String text = "#include <chip.h>\nint fast(void) { return core_clock == 5 ? 1 : 0; }\n";
    assertThat(notCoveredIn(text, "--", "-isystem", vendor.toString())).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"portfolio", "explore", "bounded", "refine"})
  void labelsOfAssemblerStatementsAreNotDead(String strategy) throws IOException {
    String text =
        """
        int f(int x) {
          int y = 0;
          __asm__ goto("movl $3, %0; jmp %l1" : "=r"(y) ::: there);
          return 0;
        there:
          if (x == y) return 1;
          return 2;
        }
        """;
    generate(text, "--all", "--budget", "3s", "--strategy", strategy);
    assertThat(notCoveredOf("f"))
        .containsExactlyInAnyOrder("x == y true open", "x == y false open");
  }
}
