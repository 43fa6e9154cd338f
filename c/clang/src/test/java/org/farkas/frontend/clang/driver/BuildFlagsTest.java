package org.farkas.frontend.clang.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BuildFlagsTest {
  @TempDir Path folder;

  private String normalized(String line) {
    return String.join(" ", BuildFlags.normalize(List.of(line.split(" ", -1)), folder));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          -O2 -DA                                                      | -O0 -DA
          -mno-sse -mno-80387 -fipa-pta --param a=1 -fwrapv            | -U__SSE__ -U__SSE2__ -fwrapv
          --include=a.h --define-macro A -imacrosb.h -D --include      | -include a.h -D A -imacros b.h -D --include
          -Ofast -Os                                                   | -Ofast -O0
          -D_FORTIFY_SOURCE=2 -D _FORTIFY_SOURCE=3 -DA                 | -DA
          -Wp,-U_FORTIFY_SOURCE,-D_FORTIFY_SOURCE=3,-DA                | -Wp,-DA
          -Wp,-MD,x.d -Wp,-MMD,y.d,-MT,y.o,-MP -DA                     | -DA
          -T link.ld -Tlink.ld -nostdlib -nostartfiles -static -DA     | -DA
          -lm -L lib -Xlinker --gc-sections --specs=nano.specs -u f -DA | -DA
          -o a.o -MF a.d -aux-info a.X -dumpdir d -specs s -e go -DA   | -DA
          -I -lib -include -O2 -nostdinc -std=c99                      | -I -lib -include -O2 -nostdinc -std=c99
          """)
  void onlyFlagsThatSayWhatTheSourceMeansRemain(String given, String remaining) {
    assertThat(normalized(given)).isEqualTo(remaining);
  }

  @Test
  void responseFilesAreExpandedWithTheirQuotes() throws IOException {
    Files.writeString(folder.resolve("a.rsp"), "\uFEFF-I \"my dir\"\r\n'-DT=\"x\"' @b.rsp -lm\r\n");
    Files.writeString(folder.resolve("b.rsp"), "-DB=a\\ b", StandardCharsets.UTF_16);
    assertThat(BuildFlags.normalize(List.of("@a.rsp", "-DC"), folder))
        .containsExactly("-I", "my dir", "-DT=\"x\"", "-DB=a b", "-DC");
  }

  @Test
  void aMissingOrCircularResponseFileIsNamed() throws IOException {
    Files.writeString(folder.resolve("loop"), "@loop");
    assertThatThrownBy(() -> normalized("@loop")).hasMessageContaining("@loop: it includes itself");
    assertThatThrownBy(() -> normalized("@none")).hasMessageContaining("@none: there is no file");
  }

  @Test
  void unsignedBitFieldsAreRefusedUnlessCancelled() {
    assertThatThrownBy(() -> ClangFlags.of(List.of("-funsigned-bitfields")))
        .hasMessageContaining("-funsigned-bitfields is not supported");
    assertThat(ClangFlags.of(List.of("-funsigned-bitfields", "-fsigned-bitfields")).original())
        .hasSize(2);
  }
}
