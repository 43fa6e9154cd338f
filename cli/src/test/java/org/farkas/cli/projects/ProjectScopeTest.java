package org.farkas.cli.projects;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which build describes a project, and which files are in scope; {@code list} shows both. */
@WithoutLibrarySearch
class ProjectScopeTest extends ProjectFolderFixture {
  private static final String CMAKE = "cmake_minimum_required(VERSION 3.16)\nproject(tank C)\n";

  @BeforeEach
  void writeSources() throws IOException {
    file("lib/tank.c", TANK);
    file("lib/win32.c", "int port(void) { return 1; }\n");
    file("tests/check.c", "int main(void) { return 0; }\n");
  }

  @Test
  void makeSaysWhichFilesCountAndLeavesTheProjectAlone() throws IOException {
    file("Makefile", "libtank.a: lib/tank.o\n\t$(AR) rcs $@ $^\n");

    assertThat(listed())
        .contains("lib/tank.c 1 total 1", "Expected time", "tests: tests/check.c")
        .contains("not compiled by the build: lib/win32.c");
    assertThat(errors.toString()).contains("running 'make' in a sandbox");
    assertThat(project().resolve("lib/tank.o")).doesNotExist();
  }

  @Test
  void alsoAndIncludeAddWhatIsLeftOut() {
    assertThat(listed()).doesNotContain("tests/check.c 1");
    assertThat(listed("--also", "tests")).contains("lib/tank.c 1", "tests/check.c 1");
    assertThat(listed("--include", "check.c")).contains("functions tests/check.c 1 total");
  }

  @Test
  void aProjectOfNothingButExamplesIsTested() throws IOException {
    Path demo = file("demo/examples/blink.c", TANK).getParent().getParent();

    assertThat(farkas("list", demo.toString())).as(said()).isZero();
    assertThat(shown()).contains("examples/blink.c 1");
  }

  @Test
  void onlyABuildThatTheUserNamesCanWriteOutsideOrConnect() throws IOException {
    Path outside = folder.resolve("outside");
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      file(
          "Makefile",
          """
          all: lib/tank.o
          \t-touch %1$s.written
          \t-bash -c ': >/dev/tcp/127.0.0.1/%2$d' && $(MAKE) lib/win32.o
          """
              .formatted(outside, server.getLocalPort()));

      assertThat(listed()).contains("lib/tank.c 1 total");
      assertThat(Path.of(outside + ".written")).doesNotExist();

      assertThat(listed("--build", "make")).contains("lib/tank.c 1 lib/win32.c 1");
      assertThat(Path.of(outside + ".written")).exists();
    }
  }

  @Test
  void aFileOutsideTheProjectDoesNotMoveItsRoot() throws IOException {
    Path probe = Files.writeString(folder.resolve("probe.c"), "int probe(void) { return 1; }\n");
    file("Makefile", "all: lib/tank.o\n\tcc -c %s\n".formatted(probe));

    assertThat(listed()).contains("functions lib/tank.c 1 total");
  }

  @Test
  void mistypedChoicesAreReported() {
    assertThat(farkas("list", project().toString(), "--build", "cmkae")).isEqualTo(2);
    assertThat(errors.toString()).contains("'cmkae', which is not installed");
    assertThat(farkas("list", project().toString(), "--cmake-arg", "TLS=OFF")).isEqualTo(2);
    assertThat(errors.toString()).contains("write -DTLS=OFF");
    listed("--also", "chek.c");
    assertThat(errors.toString()).contains("'chek.c' of --also matches no file");
  }

  @Test
  void buildNoneRunsNothing() throws IOException {
    file("Makefile", "all: lib/tank.o\n");

    assertThat(listed("--build", "none")).contains("lib/tank.c 1 lib/win32.c 1");
    assertThat(errors.toString()).doesNotContain("running");
  }

  @Test
  void aBuildThatFailsLeavesGuessesAndAdvice() throws IOException {
    file("Makefile", "all:\n\tno-such-compiler -c lib/tank.c\n");

    assertThat(listed())
        .contains("The flags of 2 files are guessed", "no-such-compiler", "pass --build make")
        .contains("Proofs there do not count for --require");
  }

  @Test
  void aComponentOfAnSdkIsNotConfigured() throws IOException {
    file("CMakeLists.txt", "idf_component_register(SRCS \"lib/tank.c\")\n");

    assertThat(listed()).contains("lib/tank.c 1", "no stand-alone CMake project");
    assertThat(errors.toString()).doesNotContain("running");
  }

  @Test
  void theOtherBuildsAreNamedAndAPresetChoosesItsFiles() throws IOException {
    file("Makefile", "all: lib/tank.o\n");
    file("CMakeLists.txt", CMAKE + "add_library(tank lib/tank.c ${PORT})\n");
    file(
        "CMakePresets.json",
        """
        {"version": 3, "configurePresets": [
          {"name": "host"}, {"name": "pc", "cacheVariables": {"PORT": "lib/win32.c"}}]}
        """);

    assertThat(listed())
        .contains("lib/tank.c 1 total", "Other builds: --build make, --preset host, --preset pc.");
    assertThat(listed("--preset", "pc")).contains("lib/win32.c 1");
  }

  @Test
  @InTier(Tier.ALL)
  void cmakeTakesArgumentsAndFailsForAnUnknownPreset() throws IOException {
    file("CMakeLists.txt", CMAKE + "add_library(tank lib/tank.c ${PORT})\n");

    assertThat(listed("--cmake-arg", "-DPORT=lib/win32.c")).contains("lib/win32.c 1");
    assertThat(farkas("list", project().toString(), "--preset", "none")).isEqualTo(2);
    assertThat(errors.toString()).contains("[cmake-failed]");
  }

  @Test
  @InTier(Tier.ALL)
  void cmakeGetsACopyAndFewerPartsIfItNeedsThem() throws IOException {
    file(
        "CMakeLists.txt",
        CMAKE
            + """
            file(WRITE ${CMAKE_SOURCE_DIR}/lib/version.h "")
            option(TANK_BUILD_TESTS "" ON)
            if(TANK_BUILD_TESTS)
              find_package(NoSuchFramework REQUIRED)
            endif()
            add_library(tank lib/tank.c)
            """);

    assertThat(listed()).contains("lib/tank.c 1 total").doesNotContain("guessed");
    assertThat(project().resolve("lib/version.h")).doesNotExist();
  }

  @Test
  void aPresetThatFailsIsNotReplacedByABuildForThisMachine() throws IOException {
    file("CMakeLists.txt", CMAKE + "add_library(tank lib/tank.c)\n");
    file(
        "CMakePresets.json",
        """
        {"version": 3, "configurePresets": [
          {"name": "board", "cacheVariables": {"CMAKE_C_COMPILER": "no-such-gcc"}}]}
        """);

    assertThat(listed()).contains("Proofs there do not count for --require", "--preset board");
  }

  @Test
  @InTier(Tier.ALL)
  void flagsAreGuessedIfCmakeRewritesAHeader() throws IOException {
    file("lib/size.h", "#define TANK_LITRES 255\n");
    file(
        "CMakeLists.txt",
        CMAKE
            + """
            file(WRITE ${CMAKE_SOURCE_DIR}/lib/size.h "#define TANK_LITRES 40")
            add_library(tank lib/tank.c)
            """);

    assertThat(listed()).contains("the build rewrites lib/size.h", "do not count for --require");
  }

  @Test
  void aDatabaseInAFolderOfBuildsIsFound() throws IOException {
    String entry = "[{\"directory\": \"../..\", \"file\": \"%1$s\", \"command\": \"cc -c %1$s\"}]";
    file("build/board/compile_commands.json", entry.formatted("lib/tank.c"));
    file("build/pc/compile_commands.json", entry.formatted("lib/win32.c"));

    assertThat(listed())
        .contains("lib/tank.c 1 total", "Other builds: build/pc/compile_commands.json");
  }

  @Test
  void onlyAConfigurationWithOtherCodeIsUntested() throws IOException {
    file(
        "Makefile",
        """
        all:
        \tcc -c lib/tank.c -o a.o
        \tcc -c lib/tank.c -o b.o -DPIC -fPIC
        \tcc -c lib/tank.c -o c.o -DTANK_LITRES=40
        """);

    assertThat(listed()).containsOnlyOnce("Not tested").contains("with -DTANK_LITRES=40");
    assertThat(listed("--", "-DTANK_LITRES=40")).doesNotContain("Not tested");
  }
}
