package org.farkas.cli.stubs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import org.farkas.app.board.Boards;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.DeliveredSuiteFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.farkas.testing.Tools;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Delivered C tests do what devices, callees, callers and the linker do. */
@WithoutLibrarySearch
class PlayedSurroundingsTest extends DeliveredSuiteFixture {
  private static final String DRIVER =
"""
#include <stdint.h>
struct uart { volatile uint8_t status, data, control; };
__attribute__((weak)) int8_t may_send(uint8_t byte) { (void)byte; return 1; }
int8_t transmit(struct uart *uart, uint8_t byte) {
    if (!may_send(byte)) return -1;
    uart->control = 1; uart->data = byte;
    while (!(uart->status & 0x80)) {}
    while (uart->status & 0x80) {}
    uart->control = 0;
    return 0;
}
""";

  @Test
  void aDriverTestListsReadsAndChecksTheOrderOfWrites() throws Exception {
    write("driver.c", DRIVER);
    assertThat(deliver().at("/files/0/gaps")).isEmpty();
    String suite = text("test_driver.c");
    assertThat(suite)
        .contains("farkas_reads_give(uart.status, ", "expect_write(uart.control, 1);")
        .doesNotContain("does_not_return");
    assertPasses(SANITIZERS);
    assertPasses("CC=clang-19", SANITIZERS + " -O2");
    assertPasses("CFLAGS=-O2");
    assertThat(farkas("replay", results().toString())).as(said()).isZero();

    // A fresh clone has only the suites and their scenarios.
    Files.move(results().resolve("modules"), folder.resolve("cache"));
    assertThat(
            farkas(
                "check",
                folder.resolve("project").toString(),
                "--out=" + results(),
                "--require=mcdc=100"))
        .as(said())
        .isZero();

    write("driver.c", "/* A comment. */\n" + DRIVER);
    assertThat(deliver().at("/files/0/gaps")).isEmpty();
    assertThat(text("test_driver.c")).isEqualTo(suite);

    write(
        "driver.c",
        DRIVER.replace(
            "uart->control = 1; uart->data = byte;", "uart->data = byte; uart->control = 1;"));
    assertThat(passes()).isFalse();
    assertThat(log).contains("goes to another register");
  }

  @InTier(Tier.ALL)
  @ParameterizedTest
  @CsvSource({"plain", "googletest"})
  void soDoesThatOfACppDriver(String framework) throws Exception {
    String source =
        """
        #include <cstdint>
        struct Registers { volatile uint32_t status, data, control; };
        extern int pending;
        void service();
        class Uart {
         public:
          explicit Uart(Registers *registers) : r_(registers) { r_->control = 4; }
          void send(uint8_t byte) {
            r_->control = 1; r_->data = byte;
            while (!(r_->status & 0x80)) {}
            while (r_->status & 0x80) {}
          }
         private:
          Registers *r_;
        };
        int drain() { pending = 0; service(); return pending > 2 ? 1 : 0; }
        int mapped(const char *p) { return p == reinterpret_cast<char *>(-1) ? 0 : 1; }
        """;
    write("driver.cpp", source);

    assertThat(deliver("--framework=" + framework).at("/files/0/gaps")).isEmpty();
    String suite = text("test_driver.cpp");
    assertThat(suite)
        .contains(
            ".reads_give(registers.status, ",
            ".wrote(registers.control, 1u)",
            "service_stub.runs(0, ")
        .doesNotContain(".wrote(registers.control, 4u)");
    assertPasses("CXX=clang++-19", SANITIZERS + " -O2");
    write("driver.cpp", "// A comment.\n" + source);
    assertThat(deliver().at("/files/0/gaps")).isEmpty();
    assertThat(text("test_driver.cpp")).isEqualTo(suite);
    write(
        "driver.cpp",
        source.replace("r_->control = 1; r_->data = byte;", "r_->data = byte; r_->control = 1;"));
    assertThat(passes()).isFalse();
    assertThat(log).contains("goes to another register");
  }

  @InTier(Tier.ALL)
  @ParameterizedTest
  @CsvSource({
    "cortex-m3, -mcpu=cortex-m3 -mthumb",
    "riscv32, -march=rv32imac -mabi=ilp32",
    "avr, -mmcu=atmega1284p"
  })
  void itPassesOnABoard(String board, String flags) throws IOException {
    Tools.require(Boards.missing(Boards.named(board, Optional.empty())).isEmpty(), board);
    write(
        "driver.c",
        board.equals("avr")
            ? DRIVER
            : DRIVER
                .replace("struct uart *uart, ", "")
                .replace("uart->", "((struct uart *)0x40011000)->"));
    deliver(("-- " + flags).split(" ", -1));
    assertThat(text("test_driver.c")).contains("farkas_reads_give(");
    assertThat(farkas("run", results().toString(), "--board", board)).as(said()).isZero();
    assertThat(said()).containsPattern("(\\d+) of \\1 covered targets confirmed");
  }

  @Test
  void stubsHaveSideEffectsAndPointersMayBeSpecial() throws Exception {
    write(
        "unit.c",
"""
extern int errors;
void scan(void);
int failed(void) { errors = 0; scan(); return errors > 0 ? 77 : 0; }
void each(void (*visit)(int));
static int seen;
static void note(int value) { seen = value; }
int found(void) { seen = 0; each(note); return seen == 42 ? 77 : 0; }
struct transfer { unsigned char *in; int length; };
void bus(struct transfer *t);
int reply(void) {
    unsigned char in[2] = {0, 0};
    struct transfer t = {in, 2};
    bus(&t);
    return in[1] == 0x5a ? 77 : 0;
}
int gone(const char *key) { return key == (const char *)1 ? 77 : 0; }
extern const int first[], last[];
int has(int code) {
    for (const int *at = first; at < last; at++) if (*at == code) return 77;
    return 0;
}
""");
    JsonNode project = deliver();
    assertThat(project.at("/files/0/gaps")).isEmpty();
    assertThat(project.findValues("rank")).isEmpty();
    assertThat(text("test_unit.c"))
        .contains(
            "farkas_stub_sets(scan, 1, errors, ",
            "farkas_stub_calls_back(each, 1, visit, 42)",
            "farkas_stub_fills(bus, 1, t->in");
    assertPasses(SANITIZERS);
    assertPasses("CC=clang-19", SANITIZERS);
    assertPasses("CFLAGS=-O2");
  }
}
