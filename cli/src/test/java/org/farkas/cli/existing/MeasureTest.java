package org.farkas.cli.existing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.farkas.base.ProjectFiles;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.OwnTestsFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

@WithoutLibrarySearch
class MeasureTest extends OwnTestsFixture {
  private static final String SIGN = "int sign(int x) { return x < 0 ? -1 : x > 0 ? 1 : 0; }\n";

  /** A program that passes if sign of its first argument is its second. */
  private void signProject() throws IOException {
    write("sign.c", SIGN);
    write(
        "tests/test_sign.c",
        """
        #include <stdlib.h>
        int sign(int);
        int main(int n, char **a) { return sign(atoi(a[1])) != atoi(a[2]); }
        """);
  }

  private static String signTests(String runs) {
    return "cc -o test_sign sign.c tests/test_sign.c && { " + runs + "; }";
  }

  @Test
  void threadsForksCrashesAndRecursionAreMeasuredInACopy() throws IOException {
    write(
        "src/lib.c",
        """
        #include "config.h"
        int depth(int n, int go) { return n > 0 && depth(n - 1, 0) >= 0 && go ? LEVEL : 0; }
        int in_thread(int x) { return x ? 1 : 2; }
        int crash(int *p) { if (!p) return *(volatile int *)p; return 1; }
        int pick(long x) { switch (x) { case -1: case 2 ... 4: return 1; case 9: return 2; } return 0; }
        """);
    write(
        "tests/all.c",
        """
        #include <pthread.h>
        #include <sys/wait.h>
        #include <unistd.h>
        int depth(int, int), in_thread(int), crash(int *), pick(long);
        static void *work(void *p) { in_thread(1); return p; }
        int main(void) {
          pthread_t thread;
          int status;
          pthread_create(&thread, 0, work, 0);
          pthread_join(thread, 0);
          if (fork() == 0) crash(0);
          wait(&status);
          _exit(!(WIFSIGNALED(status) && depth(2, 1) == 7 && pick(3) + pick(5) == 1));
        }
        """);
    write(
        "Makefile",
        """
        CFLAGS = -O2 -Wall -Werror -Igen -DLEVEL=7
        check: tests/all.o libx.so
        \t$(CC) -o unit_tests $< -L. -lx -pthread && LD_LIBRARY_PATH=. ./unit_tests
        libx.so: src/lib.c
        \tmkdir gen && echo > gen/config.h
        \t$(CC) $(CFLAGS) -fPIC -shared -o $@ $<
        """);
    List<?> before = ProjectFiles.below(root(), "");

    assertThat(run("measure")).as(said()).isZero();

    assertThat(gaps())
        .containsExactly(
            "depth(n - 1, 0) >= 0 false", "x false", "p true", "case -1 taken", "case 9 taken");
    assertThat(project().at("/targets/byExistingTests"))
        .isEqualTo(project().at("/targets/covered"));
    assertThat(testsOf("lib", "go", "true")).containsExactly("existing: unit_tests");
    assertThat(ProjectFiles.below(root(), "")).isEqualTo(before);
    assertThat(results().resolve("tests")).doesNotExist();
    assertThat(farkas("explain", results().toString(), "lib.c:3")).isZero();
    assertThat(said()).contains("existing: unit_tests", "farkas generate --existing");
  }

  @Test
  @InTier(Tier.ALL)
  void aDecisionWithTooManyRowsGetsAWarning() throws IOException {
    signProject();
    write("sign.c", "int sign(int x) {\n return " + "(x > 0 && x < 9) || ".repeat(17) + "x; }\n");

    assertThat(run("measure", "--run", signTests("./test_sign 5 1"))).as(said()).isZero();

    assertThat(said()).contains("sign.c:2: warning: existing tests earn no coverage");
  }

  @Test
  void macrosThatOnlyClangCanCompileAreMeasured() throws IOException {
    signProject();
    write(
        "sign.c",
        """
        #include <stdatomic.h>
        atomic_int calls;
        int sign(int x) { atomic_fetch_add(&calls, 1); return x > 0 ? 1 : 0; }
        """);

    assertThat(run("measure", "--run", signTests("./test_sign 5 1"))).as(said()).isZero();

    assertThat(gaps()).containsExactly("x > 0 false");
  }

  @Test
  void theHeadersOfAChosenFileAreMeasuredInOtherFilesToo() throws IOException {
    write("sign.h", "static inline " + SIGN);
    write("use.c", "#include \"sign.h\"\nint use(void) { return sign(1); }\n");
    write("tests/all.c", "int use(void);\nint main(void) { return use() + sign(-1); }\n");
    String command = "cc -c use.c && cc -include sign.h tests/all.c use.o -o test && ./test";

    assertThat(run("measure", "--include", "use.c", "--run", command)).as(said()).isZero();

    assertThat(gaps()).containsExactly("x > 0 false");
  }

  @Test
  void theFlagsOfTheTestsApplyUnlessADatabaseHasOthers() throws IOException {
    signProject();
    write(
        "sign.c",
        """
        #if __STDC_VERSION__
        #define SMALL(x) (x < 0)
        #else
        #define SMALL(x) (x > -9 && x < 0)
        #endif
        int sign(int x) { return SMALL(x) ? -1 : 1; }
        """);
    write("CMakeLists.txt", "project(sign C)\nadd_library(sign sign.c)\n");
    write("Makefile", "test:\n\tcc -std=c89 -o test_sign sign.c tests/*.c && ./test_sign -1 -1\n");

    assertThat(run("measure")).as(said()).isZero();
    assertThat(gaps()).hasSize(2).allMatch(gap -> gap.endsWith(" false"));

    write("compile_commands.json", "[{\"file\": \"sign.c\", \"command\": \"cc -c sign.c\"}]");
    assertThat(run("measure")).as(said()).isZero();
    assertThat(said()).contains("other conditions, so they earn no coverage there: sign.c:6:");
    assertThat(project().at("/targets/covered").asInt()).isOne();
  }

  @Test
  @InTier(Tier.FAST)
  void aFailingProgramEarnsNoCoverageEvenIfTheCommandHidesIt() throws IOException {
    signProject();

    int code = run("measure", "--run", signTests("./test_sign -5 1; ./test_sign 5 1"));

    assertThat(code).as(said()).isOne();
    assertThat(said()).contains("Failing tests", "test_sign -5 1: it exits with 1");
    assertThat(gaps()).containsExactly("x < 0 true", "x > 0 false");
  }

  @Test
  void aFailureThatNoTestExplainsEarnsNothing() throws IOException {
    signProject();

    assertThat(run("measure", "--run", signTests("./test_sign 5 1 | grep OK"))).isEqualTo(2);

    assertThat(said()).contains("[test-command-failed]", "existing/tests.log");
    assertThat(results().resolve("project.json")).doesNotExist();
  }

  @Test
  void ctestNamesTheTestsAndJudgesThem() throws IOException {
    signProject();
    write(
        "CMakeLists.txt",
        """
        cmake_minimum_required(VERSION 3.13)
        project(sign C)
        option(SIGN_BUILD_TESTS "" OFF)
        add_library(sign sign.c)
        if(SIGN_BUILD_TESTS)
          enable_testing()
          add_executable(t tests/test_sign.c)
          target_link_libraries(t sign)
          add_test(NAME "<b>up" COMMAND t 5 1)
          add_test(NAME wrong_on_purpose COMMAND t 0 1)
          add_test(NAME down COMMAND t -5 -1)
          set_tests_properties(wrong_on_purpose down PROPERTIES WILL_FAIL ON)
        endif()
        """);

    assertThat(run("measure")).as(said()).isOne();

    assertThat(project().at("/existingTests/failed").findValuesAsText("name"))
        .containsExactly("down");
    assertThat(errors.toString()).contains("exit code 1, because 1 existing test failed.");
    assertThat(gaps()).containsExactly("x < 0 true");
    assertThat(testsOf("sign", "x > 0", "true")).containsExactly("existing: <b>up");
    assertThat(testsOf("sign", "x > 0", "false")).containsExactly("existing: wrong_on_purpose");
    for (var page : ProjectFiles.below(results().resolve("report"), ".html")) {
      assertThat(Files.readString(page)).doesNotContain("<b>up");
    }
  }

  @Test
  void runsAreMergedUnlessTheSourceHasChanged() throws IOException {
    signProject();
    String first = folder.resolve("first").toString();
    assertThat(run("measure", "--run", signTests("./test_sign 5 1"), "--out", first)).isZero();

    String second = signTests("./test_sign -5 -1");
    assertThat(run("measure", "--run", second, "--merge", first, "--require", "mcdc=100")).isOne();
    assertThat(gaps()).containsExactly("x > 0 false");
    assertThat(errors.toString())
        .endsWith("--require mcdc=100 is not met (reached 80.00 %). The results were written.\n");

    write("sign.c", SIGN + "\n");
    assertThat(run("measure", "--run", "none", "--merge", first)).as(said()).isZero();
    assertThat(said()).contains("sign.c: a merged run measured another version");
    assertThat(project().at("/targets/covered").asInt()).isZero();
  }

  @Test
  @InTier(Tier.FAST)
  void theTemplatesOfAHeaderOnlyLibraryAreMeasured() throws IOException {
    write(
        "include/range.hpp",
        """
        template <class T> constexpr bool within(T x, T low, T high) { return low <= x && x <= high; }
        enum class Mode { A, B };
        inline int code(Mode m) { switch (m) { case Mode::A: return 1; default: return 2; } }
        """);
    write(
        "test/main.cpp",
        """
        #include "range.hpp"
        int *needsTheCppLibrary = new int;
        static_assert(within(0, 1, 2) == false, "");
        int main(int n, char **) { return !(within(n, 0, 5) && !within(n * 9.0, 0.0, 5.0) && code(Mode::A) == 1); }
        """);

    int code = run("measure", "--run", "c++ -Iinclude test/main.cpp -o tests.bin && ./tests.bin");

    assertThat(code).as(said()).isZero();
    assertThat(gaps()).containsExactly("low <= x false", "default taken");
  }

  @Test
  void commandsThatGiveNoResultGetOneMessage() throws IOException {
    signProject();

    assertThat(run("measure")).isEqualTo(2);
    assertThat(said()).contains("[test-command-missing]", "--run");
    assertThat(run("measure", "--run", "no-such-program")).isEqualTo(2);
    assertThat(said()).contains("[test-command-missing]", "tests.log");
    assertThat(run("measure", "--run", "true")).isEqualTo(2);
    assertThat(said()).contains("[nothing-measured]");
    assertThat(run("measure", "--run", "cc -c sign.c")).isEqualTo(2);
    assertThat(said()).contains("[no-existing-tests]", "root of a copy", "--run 'cc -o ");
    assertThat(run("measure", "--run", "sleep 600", "--run-timeout", "1ms")).isEqualTo(5);
    assertThat(said()).contains("[test-command-timeout]", "tests.log");
    assertThat(run("measure", "--criterion", "all-uses")).isEqualTo(2);
    assertThat(said()).contains("cannot be measured for the criterion all-uses");
    assertThat(run("generate", "--run", "make")).isEqualTo(2);
    assertThat(said()).contains("add --existing");
  }
}
