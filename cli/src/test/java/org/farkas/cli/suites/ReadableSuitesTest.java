package org.farkas.cli.suites;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.farkas.cli.CommandLineFixture;
import org.farkas.cli.Unstrengthened;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** The names, values and set-up in the suite of a C file. */
@InTier(Tier.ALL)
@WithoutLibrarySearch
class ReadableSuitesTest extends CommandLineFixture {
  /** The suite of a file whose tests all pass with their checks. */
  private String suiteOf(String text) throws IOException {
    Path file = Files.writeString(folder.resolve("a.c"), text);
    assertThat(
            farkas(
                "generate", file.toString(), "--out=" + results(), "--budget=2s", "--format=none"))
        .as(said())
        .isZero();
    String suite = Files.readString(results().resolve("tests/test_a.c"));
    assertThat(suite).doesNotContain("not compared", "Left out");
    return suite;
  }

  @Test
  @Unstrengthened
  void namesAndValuesAreInTheWordsOfTheSource() throws IOException {
    String suite =
        suiteOf(
            """
            #include <errno.h>
            #define MAX 16
            #define OTHER (-22)
            #define READ 1u
            #define WRITE 2u
            #define NAK 7
            enum { CONTROL = 32 };
            struct port { unsigned flags; };
            int send(int reg);
            int other(void) { return OTHER; }
            int open_port(struct port *p, int mode, int length) {
              if (length > MAX) return -EINVAL;
              if (mode != 'M') return -EPERM;
              p->flags = READ | WRITE;
              return send(CONTROL) == NAK ? -EIO : 0;
            }
            """);

    assertThat(suite)
        .contains(
            "test_open_port_returns_EINVAL_for_length_",
            "test_open_port_returns_EPERM_for_mode_0(void)",
            "test_open_port_returns_EIO_when_send_returns_NAK(void)",
            "expect_int(result, -EINVAL);",
            ", 'M', ",
            "(p.flags), READ | WRITE);",
            "farkas_returns(send, NAK);",
            "CONTROL")
        .containsOnlyOnce("expect_int(result, OTHER);")
        .doesNotContain("-22");
  }

  @Test
  @Unstrengthened
  void theCauseIsTheInputThatChangesTheResult() throws IOException {
    String suite =
        suiteOf(
            """
            int verbose, logged;
            #define LOG() do { if (verbose) logged = 1; } while (0)
            #define REQUIRE(c) do { if (!(c)) return 2; } while (0)
            int check(int size, int ready) {
              REQUIRE(ready);
              if (size > 9) {
                LOG();
                return 1;
              }
              return 0;
            }
            """);

    assertThat(suite)
        .contains("test_check_returns_2_for_ready_0(void)", "test_check_returns_0_for_size_0(void)")
        .containsPattern("test_check_returns_1_\\w*when_verbose_is_1\\(");
  }

  @Test
  void aMacroThatMeansSomethingElseInTheTestsBecomesANumber() throws IOException {
    String suite =
        suiteOf(
            """
            #define BASE 40
            #define FULL (BASE + 2)
            int put(int n) { return n == 3 ? FULL : 0; }
            #undef BASE
            #define BASE 50
            """);

    assertThat(suite).contains("expect_int(result, 42);");
  }

  @Test
  @Unstrengthened
  void testsShareTheSetUpOfVariables() throws IOException {
    String suite =
        suiteOf(
            """
            struct counts { int low, high; };
            static struct counts counts;
            static int a, b, c, d, e;
            int step(void) {
              if (a) return 1;
              if (b) return 2;
              if (c) return 3;
              if (d) return 4;
              if (e) return 5;
              return counts.high == 8 ? 6 : 0;
            }
            """);

    assertThat(suite)
        .contains("    clear_variables_of_step();\n", "    watch_variables_of_step();\n")
        .contains("counts.high = 8;")
        .containsOnlyOnce("farkas_watch(e);")
        .containsOnlyOnce("farkas_clear(counts);");
  }
}
