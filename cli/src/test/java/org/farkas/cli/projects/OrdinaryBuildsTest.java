package org.farkas.cli.projects;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** Whole runs on builds with other compilers, and with the features of CMake. */
@WithoutLibrarySearch
class OrdinaryBuildsTest extends ProjectFixture {
  private void database(String file, String command) throws IOException {
    file(
        "compile_commands.json",
        "[{\"directory\": \".\", \"file\": \"%s\", \"command\": \"%s -c %s\"}]"
            .formatted(file, command, file));
  }

  @Test
  @InTier(Tier.ALL)
  void certifyAndReplayKeepTheModelOfACompilerThatIsGone() throws IOException {
    Path compiler =
        file(
            "cc",
            """
            #!/bin/sh
            [ "$1" = -dumpmachine ] && exec echo mips64el-linux-gnuabi64
            printf '#define %s\\n' '__SIZEOF_INT__ 4' '__SIZEOF_LONG__ 8' '__SIZEOF_POINTER__ 8' \\
                '__BYTE_ORDER__ __ORDER_LITTLE_ENDIAN__' '__CHAR_UNSIGNED__ 1' '__mips__ 1'
            """);
    assertThat(compiler.toFile().setExecutable(true)).isTrue();
    file(
        "a.c",
        """
        #if defined(__mips__) && !defined(__x86_64__)
        int f(char c) { if (c < 0) return -1; return c > 127 ? 1 : 0; }
        #endif
        """);
    database("a.c", "cmake -E env A=b ./cc");

    assertThat(run()).as(said()).isZero();

    assertThat(said()).contains("unsigned char, for mips64el-linux-gnuabi64");
    assertThat(project().at("/targets/infeasible").asInt()).isEqualTo(1);
    assertThat(project().at("/targets/notInSuite").asInt()).isZero();
    assertThat(farkas("replay", output().toString())).as(said()).isZero();
    Files.delete(compiler);
    assertThat(farkas("certify", output().toString())).as(said()).isZero();
  }

  @Test
  void startUpCodeMayDeclareMainInsideAFunction() throws IOException {
    file("a.c", "int reset(int cold) { extern int main(void); return cold ? main() : 0; }\n");
    database("a.c", "gcc --specs nano.specs");

    assertThat(run("--include", "a.c", "--include", "b.c")).as(said()).isZero();

    assertThat(project().at("/targets/covered").asInt()).isEqualTo(3);
    assertThat(project().at("/targets/notInSuite").asInt()).isZero();
    assertThat(said()).contains("pattern 'b.c' matches nothing").doesNotContain("pattern 'a.c'");
  }

  @Test
  @InTier(Tier.ALL)
  void anUnknownCompilerGivesProofsOnlyWhenItsTargetIsNamed() throws IOException {
    file("a.c", "int f(char c) { return c > 127 ? 1 : 0; }\n");
    database("a.c", "vendor-cc");

    assertThat(run()).as(said()).isEqualTo(ZERO_WITH_GAPS);
    assertThat(said()).contains("no proofs, because the target of the compiler 'vendor-cc'");
    assertThat(project().at("/targets/open").asInt()).isEqualTo(1);
    assertThat(farkas("explain", output().toString(), "a.c:1")).as(said()).isZero();
    assertThat(said()).contains("Try: -- --target=TRIPLE");

    assertThat(run("--accept", "--", "--target=aarch64-linux-gnu")).as(said()).isZero();
    assertThat(project().at("/targets/covered").asInt()).isEqualTo(3);
  }

  @Test
  @InTier(Tier.ALL)
  void unityBuildsAndPrecompiledHeadersWorkInAFolderWithADollarSign() throws Exception {
    file("v$1/inc/limit.h", "#define LIMIT 5\n");
    file("v$1/pre.h", "static inline int odd(int x) { return x & 1; }\n");
    file("v$1/a.c", "#include <limit.h>\nint a(int x) { return x > LIMIT ? odd(x) : EOF; }\n");
    file(
        "CMakeLists.txt",
        """
        cmake_minimum_required(VERSION 3.16)
        project(p C)
        add_library(p v$1/a.c)
        target_include_directories(p PRIVATE v$1/inc)
        target_precompile_headers(p PRIVATE <stdio.h> v$1/pre.h)
        set_target_properties(p PROPERTIES UNITY_BUILD ON)
        """);

    assertThat(run()).as(said()).isZero();

    assertThat(searched()).containsExactlyInAnyOrder("a", "odd");
    assertThat(shell("make -C farkas-out/tests test && make -C farkas-out/tests test")).isZero();
    assertThat(shell("cmake -S farkas-out/tests -B ../b && cmake --build ../b && cd ../b && ctest"))
        .isZero();
  }

  @Test
  @InTier(Tier.ALL)
  void anUnknownCppCompilerGivesNoProofs() throws IOException {
    file("a.cpp", "int f(char c) { return c > 127 ? 1 : 0; }\n");
    database("a.cpp", "vendor-c++");
    assertThat(run()).as(said()).isEqualTo(ZERO_WITH_GAPS);
    assertThat(project().at("/targets/open").asInt()).isEqualTo(1);
  }

  @Test
  @InTier(Tier.ALL)
  void leavingAnSdkOutKeepsTheRootAndTheSdksResults() throws IOException {
    file("src/one.c", "int one(void) { return 1; }\n");
    file("../sdk/kernel.c", "int kernel(void) { return 2; }\n");
    file(
        "compile_commands.json",
        """
        [{"directory": ".", "file": "src/one.c", "command": "cc -c src/one.c"},
         {"directory": ".", "file": "../sdk/kernel.c", "command": "cc -c ../sdk/kernel.c"}]
        """);
    assertThat(run()).as(said()).isZero();

    assertThat(run("--include", "src/one.c")).as(said()).isZero();

    assertThat(project().findValuesAsText("file")).containsOnly("src/one.c");
    assertThat(output().resolve("tests/test_kernel.c")).exists();
  }

  @Test
  @InTier(Tier.ALL)
  void certifyAndReplayTakeACppStandard() throws IOException {
    Path source = file("a.cpp", "int f(unsigned n) { return n % 3 > 2 ? 1 : 0; }\n");
    assertThat(run(source, "--all", "--", "-std=c++11", "-x", "c++")).as(said()).isZero();
    assertThat(farkas("certify", output().toString())).as(said()).isZero();
    assertThat(said()).contains("1 of 1");
    assertThat(farkas("replay", output().toString())).as(said()).isZero();
  }
}
