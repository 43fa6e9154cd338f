package org.farkas.app.project.scope;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.farkas.app.project.sources.BuildTarget;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@InTier(Tier.FAST)
class FileRolesTest {
  @TempDir Path home;

  private String role(String file, BuildTarget... targets) {
    return new FileRoles(home)
        .of(home.resolve(file), List.of(targets))
        .map(role -> role.reason().name())
        .orElse("own");
  }

  @ParameterizedTest
  @CsvSource({
    "src/pump.c, own",
    "src/sample.c, own",
    "src/class/vendor/device.c, own",
    "src/latest/pump.c, own",
    "src/self_test/ram.c, own",
    "src/pump_test.c, TESTS",
    "src/pump/unit-tests/main.c, TESTS",
    "examples/blink/main.c, EXAMPLES",
    "example2.c, EXAMPLES",
    "src/vendor/chip.c, VENDORED",
    "a/b/c/third_party/zlib/zlib.h, VENDORED",
    "build/_deps/cap-src/cap.c, FETCHED"
  })
  void thePathGivesTheRole(String file, String expected) {
    assertThat(role(file)).isEqualTo(expected);
  }

  @Test
  void aSubmoduleIsVendored() throws IOException {
    Files.writeString(home.resolve(".gitmodules"), "[submodule \"x\"]\r\n\tpath = lib/ring\r\n");

    assertThat(role("lib/ring/ring.c")).isEqualTo("VENDORED");
    assertThat(role("lib/pump.c")).isEqualTo("own");
  }

  @Test
  void aLibraryKeepsItsSelfTest() {
    assertThat(role("self_test.c", new BuildTarget("safety", BuildTarget.Kind.LIBRARY)))
        .isEqualTo("own");
  }

  @Test
  void aFileThatOnlyATestProgramGeneratesIsLeftOut() {
    assertThat(role("dist/all.c", BuildTarget.ofProgram("unit_tests"))).isEqualTo("TESTS");
    assertThat(role("dist/all.c", BuildTarget.ofProgram("pumpd"))).isEqualTo("own");
  }

  @Test
  void aTestProgramLosesOnlyItsEntry() throws IOException {
    Files.writeString(home.resolve("pump.c"), "int pump(void) { return 1; }");
    Files.writeString(home.resolve("runner.c"), "int main(void) { return 0; }");
    BuildTarget tests = BuildTarget.ofProgram("unit_tests");

    assertThat(role("pump.c", tests)).isEqualTo("own");
    assertThat(role("runner.c", tests)).isEqualTo("TESTS");
    assertThat(role("runner.c", BuildTarget.ofProgram("pumpd"))).isEqualTo("own");
  }
}
