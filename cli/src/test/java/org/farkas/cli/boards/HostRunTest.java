package org.farkas.cli.boards;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.farkas.cli.Unstrengthened;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.report.BoardRun;
import org.farkas.report.TestOutcome.Status;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code farkas run} on this machine. */
@InTier(Tier.ALL)
@Unstrengthened
@WithoutLibrarySearch
class HostRunTest extends RunFixture {
  private static final String SIGN =
      """
      int sign(int value) {
        if (value > 0) return 1;
        if (value < 0) return -1;
        return 0;
      }
      """;

  @ParameterizedTest
  @ValueSource(strings = {"plain", "cmocka", "check", "googletest", "cpputest", "unity"})
  void everyFrameworkOfCIsRead(String framework) throws IOException {
    Path unity = Path.of("../c/suite/src/test/resources/unity").toRealPath();
    check("unit.c", SIGN, "--framework", framework, "--", "-I" + unity);
  }

  @ParameterizedTest
  @ValueSource(strings = {"plain", "googletest"})
  void cppRunsHereAndIsSkippedOnABoard(String framework) throws IOException {
    check("unit.cpp", SIGN, "--framework", framework, "--all");

    assertThat(run("--board", "cortex-m3")).isOne();
    assertThat(stored("cortex-m3").tests())
        .hasSize(3)
        .allMatch(test -> test.status() == Status.SKIPPED && test.cause().contains("C++"));
  }

  @Test
  void javaRunsToo() throws IOException {
    check(
        "Unit.java", "public final class Unit {\nprivate Unit() {}\npublic static " + SIGN + "}\n");
  }

  /** Runs the suite, then with a changed result, and then with a source that does not compile. */
  private void check(String name, String text, String... options) throws IOException {
    Path file = Files.writeString(folder.resolve(name), text);
    List<String> arguments = new ArrayList<>(List.of("generate", file.toString(), "--format=none"));
    arguments.addAll(List.of("--out", results().toString()));
    arguments.addAll(List.of(options));
    assertThat(farkas(arguments)).as(said()).isZero();

    assertThat(run()).as(said()).isZero();
    assertThat(said()).contains("On this machine: 3 of 3 tests passed");

    BoardRun.Suite passing = stored(BoardRun.HOST).suites().getFirst();
    assertThat(passing.isCurrent(results())).isTrue();

    Files.writeString(file, text.replace("return -1", "return -77"));
    assertThat(passing.isCurrent(results())).isFalse();
    assertThat(run()).as(said()).isOne();
    assertThat(said()).contains("On this machine: 2 of 3 tests passed, different: 1");

    Files.writeString(file, text.replace("return -1", "return unknown"));
    assertThat(run()).as(said()).isOne();
    assertThat(stored(BoardRun.HOST).tests())
        .as(said())
        .hasSize(3)
        .allMatch(test -> test.status() == Status.NOT_BUILT && !test.cause().isEmpty());
  }
}
