package org.farkas.cli.inputs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.cli.CommandLineFixture;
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
    assertThat(Files.size(functionFolder("fetch").resolve("tests/inputs.json"))).isLessThan(20_000);
    assertThat(farkas("replay", results().toString())).as(said()).isZero();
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
}
