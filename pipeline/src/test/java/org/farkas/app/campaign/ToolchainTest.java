package org.farkas.app.campaign;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@InTier(Tier.GATE)
class ToolchainTest {
  @TempDir Path folder;

  private void check(Map<String, String> headers, Map<String, String> compilers) {
    new Toolchain()
        .check(
            new TaskOrder("", "", "", List.of(), "", "", "", 1, 1, Map.of(), headers, compilers));
  }

  @Test
  void anExecutorWithOtherHeadersSaysWhichOne() throws IOException {
    Path header = Files.writeString(folder.resolve("sdk.h"), "#define SIZE 4\n");
    Map<String, String> driver = Map.of(header.toString(), new Toolchain().hash(header.toString()));
    check(driver, Map.of());

    Files.writeString(header, "#define SIZE 8\n");
    assertThatThrownBy(() -> check(driver, Map.of()))
        .hasMessageContaining("has another " + header + " than the driver");
    Files.delete(header);
    assertThatThrownBy(() -> check(driver, Map.of()))
        .hasMessageContaining("lacks the header " + header);
  }

  @Test
  void anExecutorWithAnotherCompilerNamesBoth() {
    String version = new Toolchain().version("gcc");
    check(Map.of(), Map.of("gcc", version));

    assertThatThrownBy(() -> check(Map.of(), Map.of("gcc", "gcc 4.8")))
        .hasMessageContaining("has '" + version + "', but the driver has 'gcc 4.8'");
    assertThatThrownBy(() -> check(Map.of(), Map.of("no-such-cc", "cc 1")))
        .hasMessageContaining("has no no-such-cc");
  }
}
