package org.farkas.frontend.clang;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.farkas.model.Condition;
import org.farkas.source.marks.UnmarkedCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clang reads the lines of the user's files that gcc compiles. */
class CompilerReadingTest {
  @TempDir Path folder;

  private Program load(String text, String... flags) throws IOException {
    Path file = Files.writeString(folder.resolve("unit.c"), text);
    return ClangFrontEnd.load(
        file,
        flags.length == 0 ? List.of("--compiler=gcc") : List.of(flags),
        Files.createDirectory(folder.resolve("scratch")));
  }

  private static List<String> conditions(Program program) {
    return program.source().conditions().stream().map(Condition::text).toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n"})
  void conditionalsHaveTheOutcomesOfGcc(String lineEnd) throws IOException {
    Files.writeString(
        folder.resolve("gnu.h"), "#ifndef GNU_H\n#define GNU_H\n#define LIMIT 9\n#endif\n");
    Program program =
        load(
            """
            \uFEFF#ifdef __clang__
            #define LIMIT 0
            #elif __GNUC__ /* a comment
                over two lines */ >= \\
                5
            #include "gnu.h"
            #include "gnu.h"
            #endif
            int f(int a) {
            #if LIMIT
            #  ifndef __clang__
              if (a > LIMIT) return 1;
            #  endif
            #else
              if (a < 0) return 2;
            #endif
              return 0;
            }
            """
                .replace("\n", lineEnd));

    assertThat(conditions(program)).containsExactly("a > LIMIT");
    assertThat(program.source().conditions().getFirst().where().line()).isEqualTo(12);
    assertThat(program.clangRefusal()).isPresent();
    assertThat(program.source().dataModel().proofObstacle()).isEmpty();
  }

  @Test
  void theVersionInAMacroIsThatOfGcc() throws IOException {
    Program program =
        load("#define MODERN (__GNUC__ >= 7)\nint f(int a) { return MODERN && a > 1; }\n");

    assertThat(program.source().conditions().getFirst().constant()).contains(true);
  }

  @Test
  void aHeaderFolderMayHaveAnAtSignInItsName() throws IOException {
    Path headers = Files.createDirectory(folder.resolve("job@2"));
    Files.writeString(headers.resolve("gnu.h"), "#define MODERN (__GNUC__ >= 7)\n");
    Program program =
        load(
            "#include <gnu.h>\nint f(int a) { return MODERN && a > 1; }\n",
            "--compiler=gcc",
            "-I" + headers);

    assertThat(program.source().conditions().getFirst().constant()).contains(true);
  }

  @Test
  void aCheckForAnOldGccPasses() throws IOException {
    Program program =
        load("#if __GNUC__ < 5\n#error too old\n#endif\nint f(int a) { return a > 1 ? 2 : 3; }\n");

    assertThat(conditions(program)).containsExactly("a > 1");
  }

  @Test
  void attributesAndWarningsAloneChangeNothing() throws IOException {
    Program program =
        load(
            """
            #include <stdlib.h>
            #ifdef __clang__
            #pragma clang diagnostic ignored "-Wpadded"
            #define FRESH
            #else
            #define FRESH __attribute__((malloc(free)))
            #endif
            #ifndef __has_feature
            #define __has_feature(x) 0
            #endif
            FRESH void *f(int a) { return a > 1 ? malloc(1) : NULL; }
            """);

    assertThat(program.clangRefusal()).isEmpty();
    assertThat(program.unmarked()).isEmpty();
    assertThat(program.source().dataModel().proofObstacle()).isEmpty();
  }

  @Test
  void codeForAnOptimisingBuildIsUntestedAndPreventsProofs() throws IOException {
    Program program =
        load(
            """
            int plain(int a) { return a > 1 ? 2 : 3; }
            int fast(int a) {
            #if defined(__OPTIMIZE__) && !defined(__OPTIMIZE_SIZE__)
              if (a > 9) return 1;
            #endif
              return 0;
            }
            """,
            "-O0");

    assertThat(program.unmarked()).extracting(UnmarkedCode::owner).containsExactly("fast");
    assertThat(program.source().dataModel().proofObstacle()).isPresent();
  }

  @Test
  void codeThatDependsOnAMissingCrossCompilerGetsNoProofs() throws IOException {
    Program program =
        load(
            """
            int f(int a) {
            #if __GNUC__ >= 7
              if (a > 9) return 1;
            #endif
              return 0;
            }
            """,
            "-mcpu=cortex-m3");

    assertThat(conditions(program)).containsExactly("a > 9");
    assertThat(program.source().dataModel().proofObstacle())
        .get()
        .asString()
        .contains("not installed");
  }

  @Test
  void codeThatGccRefusesWithoutAFlagOfTheBuildGetsNoProofs() throws IOException {
    Program program =
        load(
            """
            #if !defined(__clang__) && !defined(__OPTIMIZE__)
            #error the build must optimise
            #endif
            int f(int a) { return a > 1 ? 2 : 3; }
            """,
            "--compiler=gcc",
            "-O0");

    assertThat(program.source().dataModel().proofObstacle())
        .contains("the build's compiler cannot preprocess the code");
  }

  @Test
  void codeOnlyForClangKeepsItsProofs() throws IOException {
    Program program =
        load("#ifndef __clang__\n#error\n#endif\nint f(int a) { return a > 1 ? 2 : 3; }\n");

    assertThat(program.source().dataModel().proofObstacle()).isEmpty();
  }

  @Test
  void codeThatClangCannotReadIsUntestedAndPreventsProofs() throws IOException {
    Program program =
        load(
            """
            int plain(int a) { return a > 1 ? 2 : 3; }
            int nesting(int a) {
            #ifdef __clang__
              return 0;
            #else
              int twice(int b) { return 2 * b; }
              return twice(a);
            #endif
            }
            """);

    assertThat(program.unmarked()).extracting(UnmarkedCode::owner).containsExactly("nesting");
    assertThat(program.source().dataModel().proofObstacle()).isPresent();
  }

  @Test
  void codeThatDependsOnAMissingHostCompilerGetsNoProofs() throws IOException {
    String text = "int f(int a) {\n#ifdef __clang__\n  a++;\n#endif\n  return a > 1 ? 2 : 3;\n}\n";

    assertThat(load(text, "--missing-compiler").source().dataModel().proofObstacle())
        .contains("the code depends on its compiler, which is not installed");
  }

  @Test
  void aPragmaThatOnlyGccReadsPreventsProofsOfTheCodeAfterIt() throws IOException {
    Program program =
        load(
            """
            int before(double x) { return x != x ? 2 : 3; }
            #ifndef __clang__
            #pragma GCC optimize("fast-math")
            #endif
            int after(double x) { return x != x ? 2 : 3; }
            """);

    assertThat(program.source().proofObstacle(Set.of("before"))).isEmpty();
    assertThat(program.source().proofObstacle(Set.of("after")).orElseThrow())
        .contains("#pragma GCC optimize");
  }
}
