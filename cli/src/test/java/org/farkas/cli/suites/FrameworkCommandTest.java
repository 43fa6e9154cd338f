package org.farkas.cli.suites;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.cli.CommandLineFixture;
import org.farkas.emit.frameworks.TestFramework;
import org.farkas.replay.trial.FrameworkLibrary;
import org.junit.jupiter.api.Test;

/** {@code generate --framework}, with everything real. */
class FrameworkCommandTest extends CommandLineFixture {
  private static final String UNIT =
      """
      #include <stdlib.h>
      int half(int x)
      {
        if (x < 0) {
          exit(2);
        }
        return x % 2 ? 1 / (x - 5) : x / 2;
      }
      """;

  private static final String UNITY = "../c/suite/src/test/resources/unity";

  private int generateFor(String framework, String source, String... more) throws IOException {
    List<String> options = new ArrayList<>(List.of("--all", "--framework", framework));
    options.addAll(List.of(more));
    return generate(source, options.toArray(String[]::new));
  }

  private List<String> tests() throws IOException {
    try (Stream<Path> files = Files.list(results().resolve("tests"))) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(".c"))
          .sorted()
          .toList();
    }
  }

  private String text(String file) throws IOException {
    return Files.readString(results().resolve("tests").resolve(file));
  }

  @Test
  void aSuiteForAFrameworkSaysWhatEachTestIsThereForAndFindingsStayPlain() throws IOException {
    assertThat(generateFor("check", UNIT)).isZero();

    assertThat(tests()).containsExactly("farkas_confine.c", "findings_unit.c", "test_unit.c");
    assertThat(text("test_unit.h")).contains("#include <check.h>");
    assertThat(text("test_unit.c"))
        .contains("tcase_add_exit_test(")
        .contains("START_TEST(test_half_exits_with_2_for_minus_1)");
    assertThat(text("findings_unit.c")).doesNotContain("check.h");
  }

  @Test
  void aSuiteForAnAbsentFrameworkIsDeliveredWithALineThatSaysSo() throws IOException {
    TestFramework unity = TestFramework.named("unity").orElseThrow();
    assumeTrue(
        FrameworkLibrary.find(unity, List.of(), Path.of(""), folder.resolve("probe")).isEmpty(),
        "Unity is installed here");

    assertThat(generateFor("unity", UNIT)).isZero();

    assertThat(said()).containsOnlyOnce("Unity is not installed");
    assertThat(tests())
        .containsExactly("farkas_confine.c", "findings_unit.c", "run_test_unit.c", "test_unit.c");
  }

  @Test
  void aFrameworkThatTheUsersFlagsNameIsFound() throws IOException {
    assertThat(generateFor("unity", UNIT, "--", "-I", UNITY)).isZero();

    assertThat(said()).doesNotContain("not checked");
    assertThat(tests()).contains("test_unit.c");
  }

  @Test
  void aSourceWhoseNamesClashWithTheFrameworkIsRefusedWithTheReason() throws IOException {
    String clash =
        "int UnityFail;\nint half(int x) { return UnityFail > x ? 1 : 10 / (x - 1000); }\n";

    assertThat(generateFor("unity", clash, "--", "-I", UNITY)).isEqualTo(3);

    assertThat(said())
        .contains("suite-refused-by-framework")
        .contains("UnityFail")
        .contains("try --framework plain");
    assertThat(tests()).containsExactly("farkas_confine.c", "findings_unit.c");
    String result = result("half").toString();
    assertThat(result).contains("no test program was written: test_unit.c was not written");
    assertThat(result.substring(result.indexOf("\"findings\""))).doesNotContain("was not written");
  }

  @Test
  void anUnknownFrameworkIsTheUsersMistake() throws IOException {
    assertThat(generateFor("nunit", UNIT)).isEqualTo(2);

    assertThat(errors.toString())
        .contains("there is no framework 'nunit' [bad-option]")
        .contains(
            "the choices are plain, cmocka, check, unity, googletest, cpputest, catch2, doctest,"
                + " test-comp");
  }
}
