package org.farkas.cli.existing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.farkas.base.Executables;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.OwnTestsFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Only a test that its runner reports as passed earns coverage. */
@WithoutLibrarySearch
class RunnerResultsTest extends OwnTestsFixture {
  private static final String LIBRARY =
      """
      cmake_minimum_required(VERSION 3.20)
      project(grades C)
      enable_testing()
      add_library(grade src/grade.c)
      add_executable(grade_test tests/grade_test.c)
      target_link_libraries(grade_test grade)
      add_test(NAME middle COMMAND grade_test 50 0)
      """;

  private static final String SKIPPED =
      """
      add_test(NAME low_skipped COMMAND grade_test -5 77)
      set_tests_properties(low_skipped PROPERTIES SKIP_RETURN_CODE 77)
      add_test(NAME high_skipped COMMAND sh -c "exec ./grade_test 95 0 NO_DEVICE")
      set_tests_properties(high_skipped PROPERTIES SKIP_REGULAR_EXPRESSION NO_DEVICE)
      add_test(NAME switched_off COMMAND grade_test 7 1)
      set_tests_properties(switched_off PROPERTIES DISABLED ON)
      """;

  @BeforeEach
  void sources() throws IOException {
    write(
        "src/grade.c", "int grade(int points) { return points < 0 ? -1 : points > 90 ? 2 : 1; }\n");
    write(
        "tests/grade_test.c",
        """
        #include <stdio.h>
        #include <stdlib.h>
        int grade(int points);
        /* Arguments: the points, the exit code, and a word to print. */
        int main(int count, char **words) {
          grade(atoi(words[1]));
          puts(count > 3 ? words[3] : "");
          return atoi(words[2]);
        }
        """);
  }

  @Test
  void skippedAndDisabledTestsOfCtestEarnNothing() throws IOException {
    write("CMakeLists.txt", LIBRARY + SKIPPED);

    assertThat(run("measure", "--criterion=branch", "--require-existing=branch=100"))
        .as(said())
        .isOne();

    assertThat(said()).contains("1 existing test passed, 2 skipped, 1 disabled", "is not met");
    assertThat(gaps()).containsExactly("points < 0 true", "points > 90 true");
  }

  @ParameterizedTest
  @InTier(Tier.ALL)
  @ValueSource(
      strings = {
        "cd b && ctest -T Test",
        "make -C b test",
        "make -C b check",
        "ctest --test-dir b -R low; ctest --test-dir b -E low"
      })
  void ctestJudgesItsTestsHoweverItIsCalled(String call) throws IOException {
    write(
        "CMakeLists.txt",
        LIBRARY
            + """
            add_test(NAME low_is_refused COMMAND grade_test -5 1)
            set_tests_properties(low_is_refused PROPERTIES WILL_FAIL ON)
            add_test(NAME high_is_wrong COMMAND grade_test 95 0 WRONG)
            set_tests_properties(high_is_wrong PROPERTIES FAIL_REGULAR_EXPRESSION WRONG)
            set(CMAKE_CTEST_ARGUMENTS --output-on-failure)
            add_custom_target(check ${CMAKE_CTEST_COMMAND})
            """);

    assertThat(run("measure", "--run", "cmake -B b && make -C b && " + call)).as(said()).isOne();

    assertThat(project().at("/existingTests/failed").findValuesAsText("name"))
        .containsExactly("high_is_wrong");
    assertThat(testsOf("grade", "points < 0", "true")).containsExactly("existing: low_is_refused");
    assertThat(gaps()).containsExactly("points > 90 true");
  }

  @Test
  @InTier(Tier.ALL)
  void aCtestWithoutResultsIsReportedAndEarnsNothing() throws IOException {
    write("CMakeLists.txt", LIBRARY + SKIPPED);
    String command =
        "cmake -B b && make -C b && cd b && " + Executables.find("ctest").orElseThrow();

    assertThat(run("measure", "--run", command)).as(said()).isOne();

    assertThat(said()).contains("ctest: it left no results; call it as 'ctest' from the PATH");
    assertThat(project().at("/targets/covered").asInt()).isZero();
  }

  @Test
  @InTier(Tier.ALL)
  void aSkippedCaseOfGoogleTestEarnsNothing() throws IOException {
    write(
        "tests/cases.cpp",
        """
        #include <gtest/gtest.h>
        extern "C" int grade(int);
        TEST(Grade, Middle) { EXPECT_EQ(grade(50), 1); }
        TEST(Grade, Low) { grade(-5); GTEST_SKIP(); }
        TEST(Grade, DISABLED_High) { grade(95); }
        """);
    write(
        "CMakeLists.txt",
        """
        cmake_minimum_required(VERSION 3.20)
        project(grades C CXX)
        enable_testing()
        include(GoogleTest)
        add_executable(grade_test tests/cases.cpp src/grade.c)
        target_link_libraries(grade_test gtest_main gtest pthread)
        gtest_discover_tests(grade_test)
        """);

    assertThat(run("measure")).as(said()).isZero();

    assertThat(said()).contains("1 existing test passed, 1 skipped, 1 disabled");
    assertThat(gaps()).containsExactly("points < 0 true", "points > 90 true");
  }

  @Test
  @InTier(Tier.ALL)
  void aTestThatMesonSkipsEarnsNothing() throws IOException {
    write(
        "meson.build",
        """
        project('grades', 'c')
        program = executable('grade_test', 'src/grade.c', 'tests/grade_test.c')
        test('middle', program, args: ['50', '0'])
        test('low_skipped', program, args: ['-5', '77'])
        test('high_is_refused', program, args: ['95', '1'], should_fail: true)
        """);

    assertThat(run("measure")).as(said()).isZero();

    assertThat(said()).contains("2 existing tests passed, 1 skipped");
    assertThat(gaps()).containsExactly("points < 0 true");
  }

  @Test
  void aTestThatAutomakeSkipsEarnsNothing() throws IOException {
    write(
        "driver",
        """
        # As Automake's: --test-name NAME --trs-file FILE -- COMMAND
        results=$4
        shift 5
        "$@"
        if [ $? = 77 ]; then result=SKIP; else result=PASS; fi
        echo ":test-result: $result" >"$results"
        """);

    String command =
        "cc -o t src/*.c tests/*.c"
            + " && sh driver --test-name middle --trs-file middle.trs -- ./t 50 0"
            + " && sh driver --test-name low --trs-file low.trs -- ./t -5 77";

    assertThat(run("measure", "--run", command)).as(said()).isZero();

    assertThat(said()).contains("1 existing test passed, 1 skipped");
    assertThat(gaps()).containsExactly("points < 0 true", "points > 90 true");
  }
}
