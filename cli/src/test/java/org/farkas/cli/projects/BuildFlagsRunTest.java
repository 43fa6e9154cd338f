package org.farkas.cli.projects;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.farkas.base.ProjectFiles;
import org.farkas.base.ToolRun;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.farkas.testing.Tools;
import org.junit.jupiter.api.Test;

/** Verdicts rest on the flags and the compiler of the project's own build. */
@InTier(Tier.ALL)
@WithoutLibrarySearch
class BuildFlagsRunTest extends ProjectFolderFixture {
  private static final String INCLUDES_SIZE = "#include \"size.h\"\n" + TANK;

  @Test
  void makeGivesFlagsAndGeneratedHeaders() throws IOException {
    file("lib/tank.c", INCLUDES_SIZE);
    file("manual/fragment.c", "void show(void) { warn = 1; }\n");
    file(
        "Makefile",
        """
        CFLAGS = -I.
        lib/tank.o: size.h
        size.h:
        \techo '#define TANK_LITRES 40' >$@
        """);

    assertThat(run()).as(said()).isZero();
    assertThat(verdicts()).containsExactly("lib/tank.c 3/0/0");
    assertThat(report().at("/build/leftOut/0/path").asText()).isEqualTo("manual/fragment.c");
    assertThat(farkas("report", results().toString(), "--format", "evidence")).as(said()).isZero();
    assertThat(results().resolve("report/evidence/index.html"))
        .content()
        .contains("manual/fragment.c", "not compiled by the build");
  }

  @Test
  void autotoolsGiveFlags() throws IOException {
    Tools.require("autoreconf", "automake");
    file("tank.c", TANK);
    file(
        "configure.ac",
        """
        AC_INIT([tank], [1])
        AM_INIT_AUTOMAKE([foreign])
        AC_PROG_CC
        AC_PROG_RANLIB
        AC_DEFINE([TANK_LITRES], [40])
        AC_CONFIG_FILES([Makefile])
        AC_OUTPUT
        """);
    file("Makefile.am", "noinst_LIBRARIES = libtank.a\nlibtank_a_SOURCES = tank.c\n");

    assertThat(run()).as(said()).isZero();
    assertThat(verdicts()).containsExactly("tank.c 3/0/0");
  }

  @Test
  void mesonGivesFlagsGeneratedHeadersAndTests() throws IOException {
    Tools.require("meson", "ninja");
    file("tank.c", INCLUDES_SIZE);
    file("probe.c", "int main(void) { return 0; }\n");
    file(
        "meson.build",
        """
        project('tank', 'c')
        size = custom_target('size', output: 'size.h', capture: true,
                             command: ['echo', '#define TANK_LITRES 40'])
        library('tank', 'tank.c', size)
        test('probe', executable('probe', 'probe.c'))
        """);

    assertThat(run()).as(said()).isZero();
    assertThat(verdicts()).containsExactly("tank.c 3/0/0");
  }

  @Test
  void cmakeBuildsTheHeadersThatItGenerates() throws IOException {
    file("tank.c", INCLUDES_SIZE);
    file("size.in", "#define TANK_LITRES 40\n");
    file(
        "CMakeLists.txt",
        """
        cmake_minimum_required(VERSION 3.16)
        project(tank C)
        add_custom_command(OUTPUT size.h COMMAND cp ${CMAKE_SOURCE_DIR}/size.in size.h)
        add_library(tank tank.c size.h)
        target_include_directories(tank PRIVATE ${CMAKE_BINARY_DIR})
        """);

    assertThat(run()).as(said()).isZero();
    assertThat(verdicts()).containsExactly("tank.c 3/0/0");
  }

  @Test
  void proofsWithGuessedFlagsSaySoAndMeetNoRequirement() throws IOException {
    file("tank.c", TANK);
    file("Makefile", "all:\n\tfalse\n");

    assertThat(run("--require", "mcdc=100")).as(said()).isOne();
    assertThat(verdicts()).containsExactly("tank.c 2/1/0");
    assertThat(results().resolve("build.log")).content().contains("false");
    assertThat(ProjectFiles.below(results().resolve("modules"), ".json"))
        .filteredOn(file -> file.toString().contains("certificates"))
        .isNotEmpty()
        .allSatisfy(file -> assertThat(file).content().contains("guessed compiler flags"));
    assertThat(run("--require", "mcdc=100", "--build", "none")).as(said()).isZero();
  }

  @Test
  void aFileWithAnotherConfigurationGetsNoProof() throws IOException {
    file("tank.c", TANK);
    file("Makefile", "all:\n\tcc -c tank.c -o a.o\n\tcc -c tank.c -o b.o -DTANK_LITRES=40\n");

    assertThat(run("--require", "mcdc=60")).as(said()).isOne();
    assertThat(verdicts()).containsExactly("tank.c 2/0/1");
    assertThat(report().at("/untested/0/reason").asText()).contains("-DTANK_LITRES=40");
  }

  @Test
  void theFlagsOfTheProjectsTestsDoNotHideItsRealConfiguration() throws IOException {
    file("tank.c", TANK);
    file("test.c", "int tank_spills(unsigned char);\nint main(void) { return tank_spills(1); }\n");
    file(
        "Makefile",
        """
        all:
        \tcc -c tank.c -DTANK_LITRES=40
        check:
        \tcc tank.c test.c && ./a.out
        """);

    assertThat(run("--existing")).as(said()).isEqualTo(ZERO_WITH_GAPS);
    assertThat(verdicts()).containsExactly("tank.c 2/0/1");
    assertThat(report().at("/untested/0/reason").asText()).contains("with -DTANK_LITRES=40");
  }

  @Test
  void theFoldersOfTheUserComeFirst() throws IOException {
    file("src/tank.c", INCLUDES_SIZE);
    file("dos/size.h", "#define TANK_LITRES 255\n");
    Path own = file("board/size.h", "#define TANK_LITRES 40\n").getParent();
    file("Makefile", "CFLAGS = -Idos\nall: src/tank.o\n");

    assertThat(run("--", "-I" + own)).as(said()).isZero();
    assertThat(verdicts()).containsExactly("src/tank.c 3/0/0");
  }

  @Test
  void aFileWithAStoredSuiteStaysInScope() throws IOException {
    file("tank.c", TANK);
    file("examples/demo.c", "int blink(int on) { return on ? 2 : 3; }\n");

    assertThat(run("--also", "examples")).as(said()).isZero();
    assertThat(run("--forget", "also")).as(said()).isZero();
    assertThat(verdicts()).containsExactly("examples/demo.c 3/0/0", "tank.c 2/1/0");
  }

  @Test
  void oneBadCommandCostsOneFile() throws IOException {
    file("tank.c", TANK);
    file("fast.c", "double half(double x) { return x / 2; }\n");
    file("Makefile", "all:\n\tcc -c tank.c\n\tcc -c fast.c -Xclang -menable-no-nans\n");

    assertThat(run()).as(said()).isEqualTo(2);
    assertThat(shown()).contains("fast.c failed: inexact-floats");
    assertThat(verdicts()).containsExactly("tank.c 2/1/0");
    assertThat(results().resolve("report/index.html")).exists();
  }

  @Test
  void aMissingResponseFileCostsOneFile() throws IOException {
    file("tank.c", TANK);
    file("lost.c", "int lost(void) { return 1; }\n");
    file(
        "compile_commands.json",
        """
        [{"directory": ".", "file": "lost.c", "command": "cc @gone.rsp -c lost.c"},
         {"directory": ".", "file": "tank.c", "command": "cc -c tank.c"}]
        """);

    assertThat(run()).as(said()).isEqualTo(2);
    assertThat(shown()).contains("lost.c failed: bad-flag");
    assertThat(verdicts()).containsExactly("tank.c 2/1/0");
  }

  @Test
  void aVendoredHeaderHasNoTargets() throws IOException {
    file("third_party/units.h", "inline int scale(int x) { return x > 9 ? x / 5 : 3; }\n");
    file(
        "oven.cpp", "#include \"third_party/units.h\"\nint heat(int raw) { return scale(raw); }\n");

    assertThat(run()).as(said()).isZero();
    assertThat(verdicts()).containsExactly("oven.cpp 1/0/0");
    assertThat(shown()).contains("vendored code: third_party/units.h");
  }

  @Test
  void theCompilerOfTheBuildGivesStandardHeadersAndMacros() throws IOException {
    Path headers = file("vendor/include/sdk.h", "#define SDK_LANES 2\n").getParent();
    Path compiler =
        script("vendor/g++", "exec g++ -std=gnu++20 -DSDK -isystem %s \"$@\"".formatted(headers));
    file(
        "span.cpp",
        """
        #include <bit>
        #include <sdk.h>
        int lanes(unsigned mask) {
        #ifdef SDK
          if (std::popcount(mask) > SDK_LANES) return 2;
        #endif
          return 1;
        }
        """);
    file(
        "compile_commands.json",
        "[{\"directory\": \".\", \"file\": \"span.cpp\", \"command\": \"%s -c span.cpp\"}]"
            .formatted(compiler));

    assertThat(run()).as(said()).isZero();
    assertThat(verdicts()).containsExactly("span.cpp 3/0/0");
    ToolRun make =
        ToolRun.run(
            List.of("make", "-C", results().resolve("tests").toString(), "test"),
            folder.resolve("make.log"),
            120_000);
    assertThat(make.output()).contains(compiler.toString(), "all suites pass");
    assertThat(run()).as(said()).isZero();
  }

  @Test
  void aFunctionThatOnlyGccCanReadIsNotTested() throws IOException {
    file(
        "tank.c",
        TANK
            + """
            int nesting(int a) {
            #ifndef __clang__
              int twice(int b) { return 2 * b; }
              a = twice(a);
            #endif
              return a;
            }
            """);

    assertThat(run("--require", "mcdc=10")).as(said()).isOne();
    assertThat(verdicts()).containsExactly("tank.c 2/0/1");
    assertThat(report().at("/untested/0/function").asText()).isEqualTo("nesting");
  }

  @Test
  void codeForLibcxxGetsTestsButNoProofs() throws IOException {
    file(
        "word.cpp",
        """
        #include <string>
        int weight(const std::string &word) { return word.size() > 2 ? 2 : 1; }
        """);

    assertThat(run("--", "-stdlib=libc++")).as(said()).isZero();
    assertThat(verdicts()).containsExactly("word.cpp 3/0/0");
    assertThat(shown()).contains("no proofs, because -stdlib=libc++ is not modelled");
  }
}
