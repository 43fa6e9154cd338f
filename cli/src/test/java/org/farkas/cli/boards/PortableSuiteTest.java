package org.farkas.cli.boards;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.emit.SharedRuntimeStyle;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** The text of plain C suites under the cross-compiler for the Cortex-M3. */
@WithoutLibrarySearch
class PortableSuiteTest extends ProjectFixture {
  private static final String COMPILER = "arm-none-eabi-gcc -mcpu=cortex-m3 -mthumb -O0";
  private static final String MAKE = "make -s -C farkas-out/tests test";

  @Test
  void theRunTimeTakesAtMost4KiBOfFlashAnd256BytesOfRam() throws Exception {
    file(SharedRuntimeStyle.HEADER, SharedRuntimeStyle.header());
    file(
        "suite.c",
        """
        #define FARKAS_FREESTANDING
        #define FARKAS_WRAP_ALLOCATIONS
        #include "farkas_test.h"
        static void farkas_reset(void) {}
        void *const everything[] = {
          farkas_run_all, farkas_add_watch, farkas_ignore_zeros, farkas_ignore_bytes,
          farkas_expect_rest_unchanged, farkas_expect_int, farkas_expect_unsigned, farkas_expect_true,
          farkas_expect_double, farkas_expect_pointer, farkas_expect_not_null, farkas_expect_chars,
          farkas_expect_bytes, farkas_expect_ints, farkas_expect_text, farkas_expect_object,
          farkas_expect_output, farkas_expect_freed, farkas_free_blocks, farkas_write,
          farkas_keep_text, farkas_copy_bytes, farkas_malloc, farkas_free
        };
        """);
    // The linker drops the other allocation wrappers; it keeps this list, which does not count.
    succeeds(
        COMPILER
            + " -DFARKAS_STREAMS -ffunction-sections -fdata-sections -nostdlib suite.c"
            + " -Wl,--gc-sections,-e,everything,-u,exit,-u,abort,--unresolved-symbols=ignore-all"
            + " && arm-none-eabi-size a.out | tail -1");

    List<Integer> sizes =
        Stream.of(printed().strip().split("\\s+", -1)).limit(3).map(Integer::valueOf).toList();
    assertThat(sizes.get(0) + sizes.get(1) - 24 * 4).isBetween(2000, 4096);
    assertThat(sizes.get(1) + sizes.get(2)).isBetween(32, 256);
  }

  @Test
  @InTier(Tier.ALL)
  void firmwarePassesOnTheBoardThroughTheMakefile() throws Exception {
    file(
        "inc/chip.h",
        """
        #include <stdint.h>
        typedef struct { volatile uint32_t SR, DR; } USART_TypeDef;
        #define USART1_BASE (0x40000000UL + 0x13800UL)
        #define USART1 ((USART_TypeDef *) USART1_BASE)
        #define USART2 ((USART_TypeDef *)0x40004400u)
        """);
    file(
        "uart.c",
        """
        #include <reent.h>
        #include "chip.h"
        static USART_TypeDef *const ports[] = {USART1, USART2};
        USART_TypeDef *pick(int second) { return second ? USART2 : USART1; }
        int put(int second, uint8_t c) {
          USART_TypeDef *port = ports[second != 0];
          __asm volatile("cpsid i");
          if (!(port->SR & 0x80)) return -1;
          port->DR = c;
          return 0;
        }
        #define POINTER(type) type *
        int hidden_cast(void) { return *(POINTER(volatile int))0x40020000 > 0; }
        """);
    file(
        "misc.c",
        """
        #include <assert.h>
        #include <errno.h>
        #include <stdint.h>
        #include <stdio.h>
        #include <stdlib.h>
        struct stamp { uint8_t kind; uint64_t time; };
        int device_read(void);
        void reserve(unsigned size);
        int fetch(void) { return device_read() < 0 && errno == ETIMEDOUT ? -errno : 0; }
        int negated(int x) { int error = x > 3 ? ENOTSUP : EMSGSIZE; return -error; }
        void advance(struct stamp *s) { s->time += s->kind; reserve(sizeof *s); }
        int greet(void) { printf("no line end"); return 1; }
        void unchecked(void) { printf("open%*d", 2, 5); }
        int quit(int x) { assert(x != 4); if (x == 2) exit(3); return 5; }
        void *block(void) { return aligned_alloc(16, 32); }
        """);
    assertThat(
            run("--budget", "1s", "--", "-mcpu=cortex-m3", "-mthumb", "-I" + root().resolve("inc")))
        .as(said())
        .isZero();

    succeeds(MAKE);
    assertThat(printed()).contains("open 5\nok ").doesNotContain("SKIP");

    // The emulated board faults at every access to a device.
    succeeds(MAKE + " CC=arm-none-eabi-gcc");
    assertThat(printed())
        .doesNotContain("warning: \"", "not ok")
        .contains("SOME TESTS WERE SKIPPED", "all suites pass");
    assertThat(printed().lines().filter(line -> line.contains("# SKIP")))
        .isNotEmpty()
        .allMatch(line -> line.matches("ok .*hidden_cast.* registers cannot be redirected ~.*"));

    // A part holds only its own tests, and the flags for this machine would reach the devices.
    String suite = "cd farkas-out/tests && " + COMPILER + " -S -o - ";
    succeeds(suite + "-DFARKAS_FIRST=2 -DFARKAS_LAST=3 test_misc.c | grep -c '^test_.*:'");
    assertThat(printed()).isEqualTo("2\n");
    assertThat(shell(suite + "-I../../inc -Ihost_uart test_uart.c")).isNotZero();
    assertThat(printed()).contains("reach real devices");

    edit("misc.c", "s->time += s->kind;", "s->time += s->kind++;");
    edit("misc.c", "no line end", "no line END");
    assertThat(shell(MAKE + " CC=arm-none-eabi-gcc")).isNotZero();
    assertThat(printed()).contains("byte 0 has changed", "standard output: expected");
  }

  private void succeeds(String command) throws Exception {
    int status = shell(command);
    assertThat(status).as(printed()).isZero();
  }

  private String printed() throws IOException {
    return Files.readString(folder.resolve("shell.txt"));
  }
}
