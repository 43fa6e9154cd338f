package org.farkas.cli.boards;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.farkas.base.DiagnosticException;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.replay.build.NarrowTarget;
import org.farkas.testing.InTier;
import org.farkas.testing.Sampled;
import org.farkas.testing.Tier;
import org.farkas.testing.Tools;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Firmware with the flags, keywords and assembly of its own compiler. */
@WithoutLibrarySearch
class CrossCompilerTest extends ProjectFixture {
  @BeforeEach
  void thisMachineRuns32BitPrograms() {
    try {
      NarrowTarget.requireRunnable(List.of("-m32"), folder);
    } catch (DiagnosticException e) {
      Tools.require(false, "gcc-multilib (" + e.getMessage() + ")");
    }
  }

  @Test
  @InTier(Tier.ALL)
  void aDatabaseForCortexMWorksUnchanged() throws Exception {
    file("cmsis/core.h", "#pragma GCC system_header\n#include \"cmsis_gcc.h\"\n");
    file(
        "cmsis/cmsis_gcc.h",
        """
        #ifndef __CMSIS_GCC_H
        #define __CMSIS_GCC_H
        static inline unsigned __get_PRIMASK(void) { unsigned r; __asm("mrs %0, primask" : "=l"(r)); return r; }
        #endif
        """);
    file("port/rtos.h", "#include \"port.h\"\n#include \"kinds.h\"\n");
    file("port/port.h", "#define LOCK() __asm volatile(\"cpsid i\" ::: \"memory\")\n");
    file("port/kinds.h", "#include <reent.h>\nenum kind { IDLE, BUSY };\n");
    file(
        "uart.c",
        """
        #include "core.h"
        #include "rtos.h"
        #if !defined(__arm__) || !defined(__ARM_ARCH_7EM__)
        #error wrong target
        #endif
        int receive(char c) {
          LOCK();
          if (c < 0 || sizeof(enum kind) + sizeof(long) != 5) return -1;
          if (__get_PRIMASK()) return 0;
          return __CLZ(*(volatile unsigned *)0x40011000) == 32 ? 1 : 2;
        }
        """);
    file(
        "compile_commands.json",
        """
        [{"directory": ".", "file": "uart.c", "command": "arm-none-eabi-gcc -mcpu=cortex-m4 -mthumb \
        -mfpu=fpv4-sp-d16 -mfloat-abi=hard --specs=nano.specs -Tlink.ld -Wl,--gc-sections -Os \
        -fno-tree-loop-distribute-patterns -isystem cmsis -Iport -c uart.c"}]
        """);
    assertThat(run("--budget", "5s")).as(said()).isZero();
    assertThat(said()).contains("32-bit long, unsigned char, short enums, for Arm cortex-m4");
    assertThat(project().findValue("infeasible").asInt()).isEqualTo(2);
    assertThat(farkas("certify", output().toString())).as(said()).isZero();
    assertThat(shell("make -C farkas-out/tests test")).isZero();
    edit("port/port.h", "cpsid", "cpsie");
    assertThat(shell("make -C farkas-out/tests test")).isNotZero();
  }

  @Test
  @InTier(Tier.ALL)
  void whatOnlyTheTargetCanReachStaysOpen() throws IOException {
    String text =
        """
        #include <stdint.h>
        extern uint32_t _sbss, _ebss;
        int main(void);
        void dma_read(uint32_t address);
        int start(void) { return &_sbss != &_ebss ? main() : 0; }
        int task(void *argument) { return argument == (void *)1 ? 1 : 0; }
        int receive(void) { uint8_t b[4] = {0}; dma_read((uint32_t)b); return b[0] ? 1 : 0; }
        int plain(uint8_t a) { return a > 300 ? 1 : 0; }
        """;
    assertThat(notCoveredIn(text, "--", "-mcpu=cortex-m4"))
        .containsExactlyInAnyOrder(
            "start: &_sbss != &_ebss false open",
            "receive: b[0] true open",
            "plain: a > 300 true infeasible");
    assertThat(said().replaceAll("\\s+", " "))
        .as("the only proof needs no such assumption")
        .doesNotContain("no interrupt handler or device changes memory");
  }

  @ParameterizedTest
  @Sampled(every = 4)
  @ValueSource(
      strings = {
        "#include <errno.h>\nint f(int e) { return e == ETIMEDOUT && e > 112; }",
        "#include <time.h>\nint f(int c) { return c == CLOCK_MONOTONIC && c > 2; }",
        "#include <stdint.h>\nint f(unsigned n) { return n > UINT_FAST8_MAX && n < 200; }",
        "struct b { char c; } __attribute__((aligned)); int f(unsigned n) { return n >="
            + " sizeof(struct b) && n < 16; }",
        "int f(int x) { static __no_init int magic; return x && magic == 7; }",
        "const int serial __attribute__((at(0x8007004))); int f(int x) { return x && serial; }"
      })
  void valuesThatTheTargetChoosesGiveNoProofs(String text) throws IOException {
    assertThat(notCoveredIn(text + "\n", "--", "-mcpu=cortex-m4"))
        .isNotEmpty()
        .allMatch(each -> each.endsWith(" open"));
  }

  @Test
  @InTier(Tier.ALL)
  void oddRegisterAddressesCostOnlyTheirOwnTargets() throws IOException {
    file(
        "regs.c",
        """
        int high(void) { return *(volatile unsigned *)0xFFFFF400 ? 1 : 0; }
        int untyped(void) { volatile unsigned *r = (void *)0x40011000; return *r ? 1 : 0; }
        void enable(unsigned base) { *(volatile unsigned *)(base + 12) |= 1; }
        """);
    assertThat(run("--budget", "2s", "--", "-mcpu=cortex-m4")).as(said()).isEqualTo(ZERO_WITH_GAPS);
    assertThat(project().at("/targets/open").asInt()).isEqualTo(2);
    assertThat(said()).contains("absolute address 0xfffff400").doesNotContain("null pointer");
  }

  @Test
  @InTier(Tier.ALL)
  void nothingIsInfeasibleWith16BitInt() throws IOException {
    String text = "int f(unsigned char a) { return a * 256 < 0 ? 1 : 0; }\n";
    assertThat(notCoveredIn(text, "--", "-mmcu=atmega328p"))
        .containsExactly("f: a * 256 < 0 true open");
    assertThat(said()).contains("data model:", "AVR atmega328p");
    assertThat(result("f").toString()).contains("int has 16 bits on the target");
    assertThat(functionFolder("f").resolve("certificates")).doesNotExist();
    generate(text, "--function", "f", "--criterion", "paths", "--", "-mmcu=atmega328p");
    assertThat(result("f").at("/paths/infeasible").asInt(-1)).isZero();
  }

  @Test
  @InTier(Tier.ALL)
  void onlyFunctionsWithTheTargetsLayoutsGetProofs() throws IOException {
    String text =
        """
        #include <time.h>
        struct padded { char c; long long n; };
        struct same { long long n; int a, b; };
        struct __attribute__((packed)) tight { char c; long long n; };
        static int size(void) { return sizeof(struct padded); }
        int a_padded(int x) { return x + 0u == 0 && size() == 16; }
        int b_same(struct same *p) { return p->a > 0 && sizeof *p == 12; }
        int c_tight(int x) { return x > 0 && sizeof(struct tight) == 16; }
        int d_extended(int x) { return x > 0 && sizeof(long double) == 8; }
        int e_time(int x) { return x > 0 && sizeof(time_t) == 8; }
        """;
    assertThat(notCoveredIn(text, "--", "-mcpu=cortex-m3"))
        .filteredOn(target -> target.contains("size") && target.contains(" true "))
        .map(target -> target.replaceFirst(": .* ", " "))
        .containsExactly(
            "a_padded open",
            "b_same infeasible",
            "c_tight infeasible",
            "d_extended open",
            "e_time open");
  }

  @Test
  @InTier(Tier.ALL)
  void aStaticAssertionGetsTheTargetsAlignment() throws IOException {
    String text =
        """
        struct padded { char c; long long n; };
        _Static_assert(sizeof(struct padded) == 16, "");
        #ifdef __linux__
        #error not the target
        #endif
        int f(struct padded *p) { return p->n == 1LL << 40 && p->n < 0; }
        """;
    assertThat(notCoveredIn(text, "--", "-march=rv32imac", "-mabi=ilp32"))
        .contains("f: p->n < 0 true infeasible");
    assertThat(farkas("replay", results().toString())).as(said()).isZero();
  }

  @Test
  @InTier(Tier.ALL)
  void unknownAssemblyMayChangeItsOperandsAndJump() throws IOException {
    String text =
        """
        int output(int *p) { int r = 0; __asm("ldr %0, [%1]" : "=l"(r) : "l"(p)); return r ? 1 : 0; }
        int pointee(void) { int x = 0; __asm volatile("str %0, [%1]" :: "r"(1), "r"(&x) : "r3", "memory"); return x ? 1 : 0; }
        int wide(float f) { long long n = 0; __asm("vmov %Q0, %1" : "+r"(n) : "t"(f)); return n ? 1 : 0; }
        int jump(void) { int x = 1; __asm goto("b %l0" :::: out); x = 0; out: return x ? 1 : 0; }
        """;
    generate(text, "--all", "--budget", "2s", "--", "-mcpu=cortex-m0");
    assertThat(units()).as(said()).hasSize(4);
    for (String unit : units()) {
      assertThat(notCoveredOf(unit))
          .anyMatch(each -> each.endsWith("true open"))
          .noneMatch(each -> each.endsWith("infeasible"));
    }
    assertThat(said()).doesNotContain("error:");
  }

  @Test
  void vendorKeywordsNeedNoFlags() throws IOException {
    String text =
        """
        __no_init const volatile unsigned char PORTB @ 0x25;
        typedef __packed struct { char kind; int value; } frame;
        static unsigned char ticks;
        #pragma vector = 0x1A
        __interrupt void __attribute__((interrupt("IRQ"), section(".ramfunc"))) isr(void) {
          __disable_irq();
          if (++ticks >= 10 && (PORTB & 1) && sizeof(frame) == 5) ticks = 0;
          __DSB();
        }
        """;
    assertThat(notCoveredIn(text)).containsExactly("isr: sizeof(frame) == 5 false infeasible");
    assertThat(suite("isr")).contains("clang takes the same flags as gcc");
  }

  @Test
  void anUnknownKeywordGetsTheHintToDefineItAway() throws IOException {
    assertThat(generate("__fastcode int f(int x) { return x; }\n", "--all")).isEqualTo(2);
    assertThat(said()).contains("define it away: -- -D__fastcode=");
  }
}
