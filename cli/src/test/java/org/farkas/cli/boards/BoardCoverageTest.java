package org.farkas.cli.boards;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.farkas.base.json.RecordJson;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** Coverage that {@code farkas run} measures on a board, and its place in the reports. */
@InTier(Tier.ALL)
@WithoutLibrarySearch
class BoardCoverageTest extends ProjectFixture {
  private static final String PORTABLE =
      """
      #include <assert.h>
      #include <ctype.h>
      #include <errno.h>
      #include <stddef.h>
      #define REFUSED (-1)
      #define REQUIRE(c, code) do { if (!(c)) return (code); } while (0)

      int classify(const char *text, signed char limit)
      {
          REQUIRE(text != NULL &&
                  limit > 0, REFUSED);
          assert(limit != 0 && text);
          return isdigit((unsigned char)text[0]) || limit == 9;
      }

      int name_of(unsigned char which)
      {
          switch (which == 1 ? EDOM : which == 2 ? 70000L : which == 3 ? 4464 : 0) {
          case EDOM: return 1;
          case 70000L: return 2;
          case 4464: return 3;
          }
          return 0;
      }
      """;

  /** Each function depends on the width of {@code int}. */
  private static final String WIDE =
      """
      #include <limits.h>

      int wraps(unsigned char a)
      {
          if (a * 400u > 70000ul) return 1;
          return 0;
      }

      int late(void)
      {
          unsigned sum = 0;
          for (int i = 0; i < 3000; i++) {
              sum += 30;
              if (sum < 30) sum = 0;
          }
          return 1;
      }

      int by_width(signed char a)
      {
      #if INT_MAX > 32767
          if (a > 3) return 1;
      #else
          if (a >= 4) return 1;
      #endif
          return 0;
      }
      """;

  @Test
  void aBoardWithSixteenBitIntShowsWhereItDiffers() throws IOException {
    file("portable.c", PORTABLE);
    file("wide.c", WIDE);
    run("--criterion", "mcdc,mcdc-unique-cause");

    assertThat(runOn("avr")).as(said()).isEqualTo(1);
    assertThat(words())
        .contains("wide.c:5: `a * 400u > 70000ul` is true on the host, but false on the board")
        .contains("path differs at step 4371, wide.c:14: `sum < 30` is false on the host, but true")
        .contains("ERROR: the board reaches targets that are proved infeasible");
    assertThat(errors.toString()).containsOnlyOnce("[verdict-contradiction]");
    assertThat(statuses("avr", "portable.c")).containsOnly("CONFIRMED");
    assertThat(statuses("avr", "wide.c:wraps:d0")).hasSize(3).containsOnly("NOT_CONFIRMED");
    assertThat(statuses("avr", "wide.c:by_width:d0")).containsOnly("NOT_MEASURED");

    explain("wide.c:5");
    assertThat(words())
        .contains("board avr (avr-gcc", "is 1 on the host, but 0 on the board")
        .contains(
            "not confirmed: `a * 400u > 70000ul` false: the other row of its pair is missing");
    assertThat(report())
        .contains("The board avr reaches a target that is proved infeasible", "step 4371");
    assertThat(output().resolve("report/index.html"))
        .content()
        .contains("the board avr reaches it, so its proof does not count");

    explain("portable.c:19");
    assertThat(words()).contains(" confirmed: `case EDOM` taken");
    edit("portable.c", "return 2;", "return 2; ");
    explain("portable.c:19");
    assertThat(words()).contains("not measured: `case EDOM` taken: the suite or a source has");
    assertThat(report()).contains("The run is out of date");
  }

  @Test
  void suitesOfSingleFunctionsConfirmAllThatATraceCanShow() throws IOException {
    run(file("portable.c", PORTABLE), "--all", "--criterion", "mcdc,statement,boundary");

    for (String board : List.of("cortex-m3", "riscv32")) {
      assertThat(runOn(board)).as(said()).isZero();
      assertThat(words()).contains("a trace cannot show this criterion").doesNotContain("differs");
      for (String kind : List.of("d", "entry", "statement")) {
        assertThat(statuses(board, "portable.c:classify:" + kind)).containsOnly("CONFIRMED");
      }
      assertThat(statuses(board, "portable.c:name_of:s0")).hasSize(4).containsOnly("CONFIRMED");
      assertThat(statuses(board, "portable.c:classify:boundary")).containsOnly("NOT_MEASURED");
    }
  }

  private int runOn(String board) {
    return farkas("run", output().toString(), "--board", board);
  }

  private void explain(String place) {
    assertThat(farkas("explain", output().toString(), place)).as(said()).isZero();
  }

  private String report() throws IOException {
    assertThat(farkas("report", output().toString(), "--no-certify")).as(said()).isZero();
    return Files.readString(output().resolve("report/index.html"));
  }

  /** The output without its line breaks. */
  private String words() {
    return said().replaceAll("\\s+", " ");
  }

  /** Of the covered targets whose keys start with a prefix. */
  private List<String> statuses(String board, String prefix) {
    return RecordJson.tree(output().resolve("runs/coverage/" + board + ".json"))
        .findParents("required")
        .stream()
        .filter(each -> each.get("required").asBoolean())
        .filter(each -> each.get("key").asText().startsWith(prefix))
        .map(each -> each.get("status").asText())
        .toList();
  }
}
