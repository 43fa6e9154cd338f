package org.farkas.library.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.farkas.base.ToolRun;
import org.farkas.frontend.clang.driver.ClangTools;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EngineUnitTest {
  private static final long TIMEOUT_MILLIS = 60_000;

  @TempDir Path folder;

  @Test
  void theUnitTestsInCPass() throws IOException {
    Path object = EngineRuntime.build(EngineRuntime.sources("unit_tests", false), folder);
    String program = folder.resolve("unit_tests").toString();
    ClangTools tools = ClangTools.unpacked();
    runSilently(
        tools.clang().toString(),
        "--ld-path=" + tools.linker(),
        "-no-pie",
        object.toString(),
        "-o",
        program);
    runSilently(program);
  }

  @Test
  void theIncludesChooseTheUnits() {
    assertThat(EngineRuntime.sources("engine", false))
        .containsKeys("language_c.c", "streams.c", "sanitizer.c")
        .doesNotContainKeys("language_cpp.c", "cpp.c", "meter.c");
    assertThat(EngineRuntime.sources("meter", true))
        .containsKeys("meter_cpp.c", "cpp.c", "interceptors.c", "sanitizer.c")
        .doesNotContainKeys("shadow_c.c", "feedback.c");
  }

  private void runSilently(String... command) {
    assertThat(ToolRun.run(List.of(command), folder.resolve("log"), TIMEOUT_MILLIS))
        .isEqualTo(new ToolRun(0, ""));
  }
}
