package org.farkas.job.options;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SampleFilesTest {
  @TempDir Path folder;

  @Test
  void hiddenFilesCopiesAndCyclesAreLeftOut() throws IOException {
    Path below = Files.createDirectory(folder.resolve("below"));
    Files.write(below.resolve("binary"), new byte[] {0, -1, 0});
    Files.writeString(folder.resolve("a"), "a");
    String hash = Samples.in(folder).hash();
    Files.writeString(folder.resolve("copy"), "a");
    Files.writeString(folder.resolve(".gitignore"), "hidden");
    Files.createSymbolicLink(below.resolve("cycle"), folder);
    assertThat(Samples.in(folder).read()).containsExactly(new byte[] {'a'}, new byte[] {0, -1, 0});
    assertThat(Samples.in(folder).hash()).isEqualTo(hash);
    Files.writeString(folder.resolve("a"), "b");
    assertThat(Samples.in(folder).hash()).isNotEqualTo(hash);
  }

  @Test
  void theLimitsAreReported() throws IOException {
    Path large = Files.write(folder.resolve("large"), new byte[Samples.MAX_BYTES + 1]);
    assertThat(Samples.in(large).read().getFirst()).hasSize(Samples.MAX_BYTES);
    assertThat(Samples.in(large).warnings()).singleElement().asString().contains("first 32 KiB");
    for (int i = 0; i < Samples.MAX_FILES; i++) {
      Files.writeString(folder.resolve("small" + i), "x" + i);
    }
    assertThat(Samples.in(folder).read()).hasSize(Samples.MAX_FILES);
    assertThat(Samples.in(folder).warnings()).anyMatch(each -> each.contains("256 of the 257"));
  }
}
