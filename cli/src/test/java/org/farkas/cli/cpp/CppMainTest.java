package org.farkas.cli.cpp;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import org.farkas.cli.fixtures.CppFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** C++ programs are tested from {@code main}, and may read {@code stdin}. */
class CppMainTest extends CppFixture {
  private void assertAllTestsCompare(String unit) throws IOException {
    assertThat(result(unit).get("tests").valueStream().map(each -> each.get("program")))
        .isNotEmpty()
        .extracting(JsonNode::asText)
        .containsOnly("compared");
  }

  @Test
  void mainGetsArgumentsAndInputAndReturnsZeroAtItsEnd() throws IOException {
    String text =
        """
        #include <stdio.h>
        int main(int argc, char *argv[]) {
          if (argc < 0) return 9;
          if (argc > 1 && argv[1][0] == '-') return 2;
          if (getc(stdin) == 'y') { fputs("yes", stderr); return 1; }
        }
        """;

    assertThat(notCoveredBy("main", text, "--criterion=branch", "--framework=plain"))
        .containsExactly("argc < 0 true infeasible");

    assertAllTestsCompare("main");
    assertThat(suite("main"))
        .contains("farkas_standard_input(\"y")
        .containsPattern("EXPECT_EQ\\(farkas_user_main\\(.*\\), 0\\);");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "int main() { if (getchar() == 'y') return 1; }",
        "int main() { if (getchar() == 'y') return 1; return 0; }",
        "extern \"C\" int main(void) { if (getchar() == 'y') return 1; }",
        "int main(int n, const char *const *) try { if (n == 2) throw n; } catch (int) {}"
      })
  @InTier(Tier.ALL)
  void eachFormOfMainRunsWithGoogleTest(String main) throws IOException {
    String text = "#include <stdio.h>\n" + main;

    assertThat(notCoveredBy("main", text, "--framework=googletest")).isEmpty();

    assertAllTestsCompare("main");
  }

  @Test
  @InTier(Tier.ALL)
  void theFunctionsOfCReadStandardInput() throws IOException {
    String text =
        """
        #include <cstdio>
        static int next(std::FILE *from) { return std::fgetc(from); }
        int f() {
          char line[3], block[2];
          int first = next(stdin), number = 0;
          if (first > 255) return -1;
          if (first == 'l' && std::fgets(line, sizeof line, stdin) && line[0] == 'x') return 1;
          if (first == 'b' && std::fread(block, 1, 2, stdin) == 2 && block[1] == 0) return 2;
          if (first == 'n' && std::fscanf(stdin, "%1d", &number) == 1 && number == 7) return 3;
          return std::feof(stdin) ? 4 : 0;
        }
        int other(int x) { return next(x ? stdin : stdout) == 'a' && !x ? 1 : 0; }
        """;

    assertThat(notCoveredBy("f", text, "--criterion=branch"))
        .containsExactly("first > 255 true infeasible");
    assertAllTestsCompare("f");
    assertCertified();

    assertThat(notCoveredBy("other", text, "--criterion=branch", "--strategy=explore"))
        .contains("next(x ? stdin : stdout) == 'a' && !x true open");
    assertThat(words()).contains("input from a FILE other than stdin");
  }

  /** In the real program, {@code std::cin} takes the character that was pushed back. */
  @Test
  @InTier(Tier.ALL)
  void aUnitThatReadsBothStreamsGetsTestsButNoProofAfterAnExtraction() throws IOException {
    String text =
        """
        #include <cstdio>
        #include <iostream>
        int f() {
          char c = 0;
          std::ungetc('a', stdin);
          std::cin >> c;
          if (std::getchar() == 'b') return 1;
          return c == 'z' && std::getchar() == 'y' ? 2 : 0;
        }
        """;

    assertThat(notCoveredBy("f", text, "--criterion=branch", "--strategy=explore"))
        .containsExactly("std::getchar() == 'b' true open");

    assertAllTestsCompare("f");
    assertThat(words()).contains("std::cin does not consume what stdin holds");
  }
}
