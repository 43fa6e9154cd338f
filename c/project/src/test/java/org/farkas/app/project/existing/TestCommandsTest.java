package org.farkas.app.project.existing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestCommandsTest {
  @TempDir Path folder;

  @Test
  void oneConfigurationIsBuiltIfTheDefaultGeneratorHasSeveral() throws IOException {
    Files.writeString(folder.resolve("CMakeLists.txt"), "enable_testing()");

    assertThat(TestCommands.usual(folder, Map.of("CMAKE_GENERATOR", "Ninja Multi-Config")).build())
        .startsWith("cmake -S . -B farkas-build -G Ninja -DBUILD_TESTING=ON");
    assertThat(TestCommands.usual(folder, Map.of("CMAKE_GENERATOR", "Unix Makefiles")).build())
        .startsWith("cmake -S . -B farkas-build -DBUILD_TESTING=ON");
  }

  @Test
  void switchesWithoutAnOptionAreTurnedOnUnlessTheFileComputesThem() throws IOException {
    Files.writeString(
        folder.resolve("CMakeLists.txt"),
        """
        # ENABLE_TESTS builds the tests.
        set(A_UNIT_TESTS OFF CACHE BOOL "")
        list(APPEND ALL_TESTS a b)
        check_c_source_compiles("int main() {}" ATOMIC_TEST)
        if(ENABLE_TESTS)
          message("ENABLE_TESTS is" ${ENABLE_TESTS})
        elseif(UNIX AND ${A_UNIT_TESTS})
        endif(ENABLE_TESTS)
        if(ALL_TESTS OR ATOMIC_TEST OR DISABLE_TESTS OR GTEST OR TEST a)
        endif()
        """);

    assertThat(TestCommands.example(folder))
        .startsWith(
            "cmake -S . -B farkas-build -DBUILD_TESTING=ON -DENABLE_TESTS=ON -DA_UNIT_TESTS=ON"
                + " && cmake --build farkas-build")
        .endsWith(" && cd farkas-build && ctest --output-on-failure");
  }
}
