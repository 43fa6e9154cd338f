package org.farkas.cli.stubs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.farkas.cli.CommandLineFixture;
import org.farkas.testing.Sampled;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What functions without source write: buffers that a number measures, and unset memory. */
class StubBuffersTest extends CommandLineFixture {
  private static final String DRIVER =
      """
      #include <stddef.h>
      #include <stdint.h>
      typedef int8_t (*reader)(uint8_t reg, uint8_t *data, uint32_t len, void *ptr);
      struct device { reader read; void *ptr; };
      struct head { uint16_t magic; uint16_t size; uint32_t crc; };
      struct point { int x, y; };
      int receive(int port, void *buffer, size_t n);
      void get_line(char *line);
      void sample(struct point *p);
      int table_read(uint16_t *values, int count);

      int start(struct device *d) {
        uint8_t data[6] = {0};
        uint8_t id = 0;
        if (!d || !d->read) return -1;
        if (d->read(0xD0, &id, 1, d->ptr)) return -2;
        if (id != 0x58 && id != 0x60) return -3;
        if (d->read(0x88, data, 6, d->ptr) != 0) return -4;
        if ((data[0] | data[1] << 8) == 0x1234 && data[5] == 7) return 5;
        return 0;
      }

      int packet(int port) {
        struct head h;
        uint8_t body[32];
        uint32_t sum = 0;
        if (receive(port, &h, sizeof h) != sizeof h) return -1;
        if (h.magic != 0xBEEF) return -2;
        if (h.size > sizeof body) return -3;
        if (receive(port, body, h.size) != h.size) return -4;
        for (int i = 0; i < h.size; i++) sum += body[i];
        if (sum != h.crc) return -5;
        return h.size ? body[0] : 0;
      }

      int command(void) {
        char line[20];
        struct point where[2];
        get_line(line);
        if (line[0] == 'g' && line[1] == 'o' && line[2] == 0) return 1;
        sample(where);
        if (where[1].y == 77) return 2;
        return 0;
      }

      int table(void) {
        uint16_t values[4] = {0};
        if (table_read(values, 4) < 0) return 1;
        if (values[3] == 0xCAFE) return 2;
        return 0;
      }

      int boot(int unit) {
        uint8_t sector[512];
        if (receive(unit, sector, sizeof sector) != 0) return -1;
        if (sector[510] != 0x55 || sector[511] != 0xaa) return -2;
        return sector[0] == 0xeb;
      }
      """;

  @ParameterizedTest
  @ValueSource(strings = {"explore", "bounded", "portfolio"})
  @Sampled(every = 3)
  void whatTheyFillIsAnInput(String strategy) throws IOException {
    assertThat(notCoveredIn(DRIVER, "--strategy", strategy)).as(said()).isEmpty();
  }

  /** Parameters in the types of function pointers are adjusted, too (C11 6.7.6.3p7). */
  @ParameterizedTest
  @ValueSource(strings = {"explore", "bounded", "portfolio"})
  void arraysThatFunctionPointersGetAreFilled(String strategy) throws IOException {
    assertThat(
            notCoveredIn(
                """
                typedef unsigned char block[4];
                struct link { int (*put)(const block from); int (*get)(block to); };
                int plain(int (*get)(unsigned char to[4])) {
                  unsigned char b[4] = {0};
                  if (!get) return -1;
                  get(b);
                  if (b[3] == 7) return 1;
                  return 0;
                }
                int named(struct link *at) {
                  block b = {0};
                  if (!at || !at->put || !at->get) return -1;
                  at->put(b);
                  if (b[0] == 7) return 1;
                  at->get(b);
                  if (b[3] == 7) return 2;
                  return 0;
                }
                """,
                "--strategy", strategy))
        .as(said())
        .containsExactly("named: b[0] == 7 true open");
    assertThat(said()).contains("local-callbacks(named)");
  }

  /** As many elements as are declared are written, whatever a number says behind them. */
  @ParameterizedTest
  @ValueSource(strings = {"explore", "bounded", "portfolio"})
  @Sampled(every = 3)
  void aNumberNeverMakesADeclaredLengthLess(String strategy) throws IOException {
    assertThat(
            notCoveredIn(
                """
                #include <stdint.h>
                void hash(uint8_t to[4], unsigned n);
                void take(uint8_t to[4], unsigned len);
                void page(uint8_t to[600]);
                struct named { int tag; char *name; };
                void names(struct named to[2]);
                struct device { int (*mac)(uint8_t to[6], uint8_t index); };
                int member(struct device *d) {
                  uint8_t m[6] = {0};
                  if (!d || !d->mac) return -1;
                  d->mac(m, 1);
                  if (m[5] == 7) return 1;
                  return 0;
                }
                int fewer(void) { uint8_t k[5] = {0}; hash(k, 2); if (k[3] == 7) return 1; return k[4] == 7; }
                int none(void) { uint8_t k[4] = {0}; take(k, 0); if (k[3] == 7) return 1; return 0; }
                int more(void) { uint8_t k[8] = {0}; take(k, 6); if (k[5] == 7) return 1; return 0; }
                int any(unsigned n) { uint8_t k[4] = {0}; take(k, n); if (k[3] == 7) return 1; return 0; }
                int large(void) { static uint8_t k[600]; page(k); if (k[599] == 7) return 1; return 0; }
                int pointers(void) {
                  struct named v[2] = {{0}};
                  names(v);
                  if (v[1].tag == 7) return 1;
                  return 0;
                }
                """,
                "--strategy", strategy, "--criterion", "branch"))
        .as(said())
        .allSatisfy(target -> assertThat(target).matches("(large|pointers): .* open"));
  }

  /** How long the rows are, and how many, is known at run time only: nothing stays as it was. */
  @ParameterizedTest
  @ValueSource(strings = {"explore", "bounded", "portfolio"})
  @Sampled(every = 3)
  void parametersOfRunTimeLengthProveNothing(String strategy) throws IOException {
    assertThat(
            notCoveredIn(
                """
                typedef void (*grid)(int r, int c, double v[r][c]);
                struct operations {
                  void (*flat)(int a, int v[a]);
                  void (*star)(int, int v[*]);
                };
                static void (*kept)(int a, int v[a]);
                void row(int c, double (*to)[c]);
                void row_first(int c, double to[1][c]);
                int direct(void) { double m[2] = {0}; row(2, &m); if (m[1] == 7) return 1; return 0; }
                int first(void) { double m[1][2] = {{0}}; row_first(2, m); if (m[0][1] == 7) return 1; return 0; }
                int filled(grid fill) {
                  double v[2][3] = {{0}};
                  if (!fill) return 0;
                  fill(2, 3, v);
                  if (v[0][2] == 7) return 1;
                  return 0;
                }
                int square(void (*p)(int a, int v[a][a])) {
                  int v[2][2] = {{0}};
                  if (!p) return 0;
                  p(2, v);
                  if (v[1][1] == 7) return 1;
                  return 0;
                }
                int flat(struct operations *o) {
                  int v[4] = {0};
                  if (!o || !o->flat) return 0;
                  o->flat(4, v);
                  if (v[3] == 7) return 1;
                  return 0;
                }
                int star(struct operations *o) {
                  int v[4] = {0};
                  if (!o || !o->star) return 0;
                  o->star(4, v);
                  if (v[3] == 7) return 1;
                  return 0;
                }
                int keep(void (*p)(int a, int v[a])) { kept = p; return 0; }
                int of_file(void) {
                  int v[4] = {0};
                  if (!kept) return 0;
                  kept(4, v);
                  if (v[3] == 7) return 1;
                  return 0;
                }
                int given(void (*p)(int a, int v[3][a])) {
                  int v[3][2] = {{0}};
                  if (!p) return 0;
                  p(2, v);
                  if (v[2][1] == 7) return 1;
                  return 0;
                }
                """,
                "--strategy", strategy, "--criterion", "branch"))
        .as(said())
        .isNotEmpty()
        .allSatisfy(target -> assertThat(target).endsWith(" open"));
  }

  /** What lies in memory that neither the unit nor the stub has written is no test's business. */
  @Test
  void whatNobodyHasWrittenCoversNothing() throws IOException {
    assertThat(
            notCoveredIn(
                """
                int get(int *to);
                int unit(void) { int x; get(&x); if (x == 4) return 1; return 0; }
                """,
                "--criterion",
                "branch"))
        .as(said())
        .isEmpty();
    for (JsonNode test : result("unit").get("tests")) {
      assertThat(test.get("inputs").toString()).as(said()).contains("*argument 1 of get");
    }
  }

  /** Whether a test's plan for a call fits depends on what comes before it. */
  @Test
  void nothingIsWrittenBehindTheEndOfAnObject() throws Exception {
    String text =
        """
        int get(unsigned char *p, int n);
        int f(unsigned char *buf, int buflen) {
          if (get(buf, 1) != 1) return 0;
          int len = 2, rem = buf[0] & 3;
          buf[1] = (unsigned char)rem;
          if (rem + len > buflen) return 9;
          if (rem) {
            if (get(buf + len, rem) == 0) return 1;
          }
          return 2;
        }
        """;
    assertThat(notCoveredIn(text)).as(said()).isEmpty();
    Path tests = results().resolve("tests");
    assertThat(
            run(tests, "gcc", "-fsanitize=address", "-o", "checked", "test_unit.c")
                + run(tests, "./checked"))
        .doesNotContain("AddressSanitizer", "not ok");
  }

  private static String run(Path folder, String... command) throws Exception {
    Process process =
        new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(said).isZero();
    return said;
  }
}
