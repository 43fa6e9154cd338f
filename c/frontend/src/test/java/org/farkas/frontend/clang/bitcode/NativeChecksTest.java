package org.farkas.frontend.clang.bitcode;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.farkas.frontend.clang.Bitcode;
import org.farkas.frontend.clang.driver.BuildSettings;
import org.farkas.ir.text.IrPrinter;
import org.farkas.source.language.Language;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Stored certificates name blocks and registers by number, so the checks must leave no trace. */
@InTier(Tier.GATE)
class NativeChecksTest {
  @TempDir Path folder;

  private static final String TEXT =
      """
      #include <stdbool.h>
      #include <string.h>
      enum mode { OFF, ON };
      struct node { struct node *next; int row[4]; bool on; enum mode mode; unsigned bits : 3; };
      int f(struct node *p, int n, long wide, double real, char *text) {
        int sized[n][n], sum = 0;
        for (; p && p->on && p->row[n] << wide; p = p->next) {
          sum += p->mode ? sized[n - 1][sum] / n : (int)real >> n;
          p->bits <<= __builtin_clz(n);
          *text++ = strlen(text - n) % 3;
          (void)p[1].on;
        }
        return sum << 2;
      }
      """;

  /** The order of the intrinsics' declarations has no meaning. */
  private static List<String> lines(Path bitcode) {
    return IrPrinter.print(BitcodeReader.read(List.of(bitcode), List.of()))
        .lines()
        .filter(line -> !line.startsWith("function llvm."))
        .toList();
  }

  @ParameterizedTest
  @EnumSource(Language.class)
  void theMachineReadsTheSameCodeWithAndWithoutThem(Language language) throws IOException {
    Path file = Files.writeString(folder.resolve("unit.c"), TEXT);
    List<String> flags = new ArrayList<>(BuildSettings.SANITIZER_FLAGS);
    flags.addAll(List.of("-x", language.label(), "-fdiscard-value-names"));
    List<String> plain = lines(Bitcode.compile(file, flags));
    flags.addAll(BuildSettings.nativeChecks(language));
    Path checked = Bitcode.compile(file, flags);

    assertThat(lines(checked)).containsExactlyElementsOf(plain);
    try (BitcodeFile loaded = BitcodeFile.load(checked)) {
      assertThat(new NativeChecks(loaded).all())
          .extracting(NativeChecks.Check::name)
          .contains(NativeChecks.NULL_ARGUMENT, NativeChecks.SHIFT_EXPONENT, "out_of_bounds");
    }
  }
}
