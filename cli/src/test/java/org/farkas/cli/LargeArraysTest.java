package org.farkas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** Arrays with too many elements for a choice among all of them, at a variable index. */
class LargeArraysTest extends CommandLineFixture {
  LargeArraysTest() {
    super(300_000);
  }

  @Test
  @InTier(Tier.ALL)
  void aTestSetsOnlyTheElementsThatMatter() throws IOException {
    assertThat(
            notCoveredIn(
                """
                unsigned char ram[1 << 20];
                static const unsigned short table[65536] = {[0] = 1, [40000] = 777};
                int fetch(unsigned pc) {
                  if (pc >= sizeof ram - 2) return -1;
                  if (ram[pc] == 195 && pc == 700001 && table[ram[pc + 1] << 8 | ram[9]] == 777) return 1;
                  return 0;
                }
                """,
                "--criterion",
                "branch"))
        .isEmpty();
    assertThat(suite("fetch"))
        .contains("ram[9] = 64;", "ram[700001] = 195;", "ram[700002] = 156;")
        .hasSizeLessThan(20_000);
    assertThat(Files.size(results().resolve("fetch/tests/inputs.json"))).isLessThan(20_000);
    assertThat(farkas("replay", results().toString())).as(said()).isZero();
  }

  @Test
  @InTier(Tier.ALL)
  void readsSeeEarlierWritesFillsAndCopies() throws IOException {
    assertThat(
            notCoveredIn(
                """
                #include <string.h>
                static char flash[256 * 1024];
                struct cpu { void (*irq)(void); unsigned short pc; unsigned char memory[65536]; };
                int written(unsigned a, unsigned b) {
                  if (a >= sizeof flash || b >= sizeof flash) return -1;
                  flash[5000] = 'o';
                  flash[a] = 'n';
                  flash[6000] = 'p';
                  if (flash[b] == 'p' && flash[5000] == 'n' && b > 7000) return 1;
                  return 0;
                }
                int erased(unsigned sector, unsigned a) {
                  if (sector >= 64 || a >= sizeof flash) return -1;
                  if (flash[a]) return -2;
                  memset(&flash[sector * 4096], 7, 4096);
                  if (flash[a] == 7 && a > 100000) return 1;
                  return 0;
                }
                int copied(unsigned a, unsigned n) {
                  char b[16];
                  if (n > 16 || n < 4 || a > sizeof flash - 16) return -1;
                  memcpy(b, flash + a, n);
                  if (b[3] == 'Q' && a == 77777) return 1;
                  return 0;
                }
                int member(struct cpu *c) {
                  if (c && c->memory[c->pc] == 76 && c->pc > 40000) return 1;
                  return 0;
                }
                """,
                "--criterion",
                "branch"))
        .isEmpty();
  }

  @Test
  @InTier(Tier.ALL)
  void aTableOfManyValuesIsSearchedInWindows() throws IOException {
    String values =
        IntStream.range(0, 10_000)
            .mapToObj(i -> String.valueOf(i * 7 % 10_007))
            .collect(Collectors.joining(","));
    assertThat(
            notCoveredIn(
                "static const short table[] = {%s};\n".formatted(values)
                    + "int f(unsigned i) { if (i < 10000 && table[i] == 4321) return 1; return 0;"
                    + " }",
                "--criterion",
                "branch",
                "--strategy",
                "explore"))
        .isEmpty();
  }

  /** Unrolling sees zeros in a sparse input, which must not become a proof. */
  @Test
  @InTier(Tier.ALL)
  void unreadElementsAreNoGroundForAProof() throws IOException {
    generate(
        "char big[100000]; int f(void) { if (big[70000] == 1) return 1; return 0; }",
        "--all",
        "--criterion",
        "branch",
        "--strategy",
        "bounded");
    assertThat(notCovered(result("f"))).containsExactly("big[70000] == 1 true open");
  }

  @Test
  @InTier(Tier.ALL)
  void aVariableLengthArrayHasHundredsOfStructures() throws IOException {
    assertThat(
            notCoveredIn(
                """
                struct point { long x, y, z; };
                int f(int n) {
                  if (n < 1 || n > 400) return -1;
                  struct point a[n];
                  a[n - 1].z = 7 * n;
                  if (a[n - 1].z == 2191) return 1;
                  return 0;
                }
                """,
                "--criterion",
                "branch"))
        .isEmpty();
  }
}
