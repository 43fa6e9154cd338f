package org.farkas.cli.boards;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.farkas.app.board.Boards;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.report.BoardRun;
import org.farkas.report.TestOutcome;
import org.farkas.report.TestOutcome.Status;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.farkas.testing.Tools;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code farkas run} on the built-in boards. */
@WithoutLibrarySearch
class BoardRunTest extends RunFixture {
  private static final String CLAMP =
      """
      int clamp(signed char value) {
        if (value > 9) return 9;
        return value;
      }
      """;

  @Test
  void aSuiteRunsOnTheCortexM3AndADifferenceHasBothValues() throws IOException {
    generateFor("cortex-m3", CLAMP, "--function", "clamp");

    assertThat(run("--board", "cortex-m3")).as(said()).isZero();
    assertThat(said())
        .contains("On cortex-m3: 2 of 2 tests passed")
        .doesNotContain("data model", "registers");
    BoardRun passing = stored("cortex-m3");
    assertThat(passing.compiler().version()).startsWith("arm-none-eabi-gcc");
    assertThat(passing.suites().getFirst().isCurrent(results())).isTrue();

    source(CLAMP.replace("return 9", "return 8"));
    assertThat(passing.suites().getFirst().isCurrent(results())).isFalse();
    assertThat(run("--board", "cortex-m3")).as(said()).isOne();
    assertThat(said()).contains("1 of 2 tests passed, different: 1", "expected 9, got 8");
  }

  @InTier(Tier.ALL)
  @ParameterizedTest
  @ValueSource(strings = {"cortex-m3", "riscv32", "avr"})
  void aFaultOrAHangFailsOneTestAndTheOthersRun(String board) throws IOException {
    Tools.require(Boards.missing(Boards.named(board, Optional.empty())).isEmpty(), board);
    String text =
        """
        #include <errno.h>
        #include <inttypes.h>
        #include <stdio.h>
        #include <stdlib.h>
        int a_jump(void) { /* jump */ return 1; }
        int b_count(signed char add) { static int sum; sum += add > 0 ? 2 : 1; return sum; }
        int c_hang(void) { /* hang */ return 3; }
        int d_print(void) { errno = 0; printf("ok 1 - %d\\n", 4); return 4; }
        #ifndef __AVR__
        void d_wide(void) { printf("%" PRId64 " %" PRIdMAX, (int64_t)1 << 40, (intmax_t)2); }
        #endif
        int e_write(void) { /* write */ return 5; }
        int f_exit(signed char code) { if (code > 0) exit(3); return 6; }
        int g_heap(void) { char *p = malloc(8); if (!p) return 0; free(p); return 7; }
        int h_stack(void) { /* stack */ return 8; }
        void i_idle(int *state) { *state = 9; for (;;) {} }
        """;
    generateFor(board, text);
    assertThat(run("--board", board)).as(said()).isZero();

    // An AVR protects no memory, but simavr stops at a write beyond the RAM.
    source(
        text.replace("/* jump */", "((void (*volatile)(void))0)();")
            .replace("/* hang */", "for (;;) {}")
            .replace("/* write */", "*(volatile char *)0xfff0 = 1;")
            .replace("/* stack */", board.equals("avr") ? "" : "h_stack();"));
    assertThat(run("--board", board, "--timeout", "3s")).as(said()).isOne();

    assertThat(stored(board).tests().stream().filter(test -> !test.passed()))
        .as(said())
        .map(
            test ->
                test.title().replaceFirst(".*([a-z]_(jump|hang|write|stack)).*", "$1 ")
                    + test.status())
        .containsExactlyElementsOf(
            List.of("a_jump FAULT", "c_hang TIMEOUT", "e_write FAULT", "h_stack FAULT")
                .subList(0, board.equals("avr") ? 3 : 4));
    assertThat(said()).doesNotContain("listening on port");
    assertThat(said().contains("stack overflow")).isEqualTo(!board.equals("avr"));
  }

  @InTier(Tier.ALL)
  @Test
  void theRunSaysThatRegistersAreRam() throws IOException {
    generateFor("cortex-m3", "int ready(void) { return *(volatile int *)0x40011000 ? 1 : 2; }\n");

    assertThat(run("--board", "cortex-m3")).as(said()).isZero();
    assertThat(stored("cortex-m3").suites().getFirst().notes())
        .singleElement()
        .matches(
            note -> note.contains("device registers are ordinary RAM") && said().contains(note));
  }

  @InTier(Tier.ALL)
  @Test
  void whatCannotBeBuiltForTheBoardCostsOnlyItsTests() throws IOException {
    String text = CLAMP + "int other(void) { /* call */ return 1; }\n";
    assertThat(generate(text, "--format", "none")).as(said()).isZero();

    source("int absent(void);\n" + text.replace("/* call */", "absent();"));
    assertThat(run("--board", "cortex-m3")).as(said()).isOne();
    assertThat(testsOf("cortex-m3", "clamp")).allMatch(TestOutcome::passed);
    assertThat(testsOf("cortex-m3", "other"))
        .allMatch(test -> test.status() == Status.NOT_BUILT && test.cause().contains("absent"));
    assertThat(said())
        .contains("has 32-bit long, unsigned char, short enums", "-- -mcpu=cortex-m3 -mthumb");

    source("#include <sys/socket.h>\n" + text);
    assertThat(run("--board", "cortex-m3")).as(said()).isOne();
    assertThat(stored("cortex-m3").tests())
        .hasSize(3)
        .allMatch(test -> test.status() == Status.NOT_BUILT && test.cause().contains("socket.h"));
  }
}
