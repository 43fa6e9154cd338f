package org.farkas.cli.boards;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import org.farkas.cli.Unstrengthened;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.report.TestOutcome;
import org.farkas.report.TestOutcome.Status;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The boards of a {@code farkas.yaml}. This machine stands in for the hardware. */
@InTier(Tier.ALL)
@WithoutLibrarySearch
class OwnBoardTest extends RunFixture {
  private static final String BUILD = "echo >>builds && gcc {flags} {sources} -o '{image}'";
  private static final String SOURCE =
      """
      int count(signed char add) { static int sum; sum += add > 0 ? 2 : 1; return sum; }
      int first(void) { static const char table[30000] = {1}; return table[0]; }
      int second(void) { static const char table[30000] = {2}; return table[0]; }
      int huge(void) { static const char table[90000] = {3}; return table[0]; }
      """;

  @BeforeEach
  void useAFolderWithAnAwkwardName() throws IOException {
    folder = Files.createDirectory(folder.resolve("it's $(touch x) here"));
  }

  @Test
  @Unstrengthened
  void aRunCommandNeedNotEndAndSuitesAreSplitToFit() throws IOException {
    assertThat(generate(SOURCE, "--format", "none", "--", "-I" + folder, "-DTEXT=\"a b\""))
        .isZero();

    assertThat(runOn(BUILD, "{image} | sed 's/$/\\r/'; sleep 600")).as(said()).isZero();

    assertThat(runOn(BUILD, "\"{image}\"", "flash: 50K")).as(said()).isOne();
    assertThat(stored("mine").tests().stream().filter(test -> !test.passed()))
        .singleElement()
        .matches(test -> test.title().contains("huge") && test.status() == Status.SKIPPED)
        .matches(test -> test.cause().contains("of flash, and the limit is 51200"));
    assertThat(stored("mine").compiler().name()).isEqualTo("gcc");
    assertThat(folder.resolve("builds")).exists();
    assertThat(folder.resolve("x")).doesNotExist();
  }

  @Test
  @Unstrengthened
  void onlyTheRecordsOfThisImageCount() throws IOException {
    assertThat(generate(SOURCE, "--function", "count", "--format", "none")).as(said()).isZero();

    // The board ignores {first}, so each boot needs a build after all.
    assertThat(runOn(BUILD, "{image} {first}")).as(said()).isZero();

    assertThat(runOn(BUILD, "echo 'ok 1'; echo 'ok 2 ~0000'; echo no probe; exit 3")).isOne();
    assertThat(stored("mine").tests())
        .allMatch(test -> test.status() == Status.NOT_RUN && test.cause().contains("no probe"));

    assertThat(runOn(BUILD, "{image} | sed 's/^ok 1 -/ok 1 +/'")).as(said()).isOne();
    assertThat(stored("mine").tests()).map(TestOutcome::passed).containsExactly(false, true);

    assertThat(runOn(BUILD.replace("gcc", "no-such-gcc"), "{image}")).isEqualTo(5);
    assertThat(said()).containsOnlyOnce("needs no-such-gcc").contains("[tool-missing]");
  }

  @Test
  void aTestOfOutputThatTheBoardCannotCompareDoesNotPass() throws IOException {
    String source = "#include <stdio.h>\nvoid greet(void) { puts(\"hello\"); }\n";
    assertThat(generate(source, "--format", "none")).as(said()).isZero();

    assertThat(runOn(BUILD, "{image}")).as(said()).isOne();

    assertThat(stored("mine").tests())
        .singleElement()
        .matches(test -> test.status() == Status.SKIPPED)
        .matches(test -> test.cause().contains("FARKAS_STREAMS"));
  }

  @Test
  void mistakesAreNamed() throws IOException {
    assertThat(runOn("gcc {sources} -o {image}", "{image}")).isEqualTo(2);
    assertThat(said()).contains("farkas.yaml:3", "lacks {flags}");
    assertThat(runOn(BUILD, "{image}", "flash: lots")).isEqualTo(2);
    assertThat(said()).contains("'lots' is not a size");
    assertThat(runOn(BUILD, "{image}", "timeout: soon")).isEqualTo(2);
    assertThat(runOn(BUILD, "{image}", "port: 3")).isEqualTo(2);
    assertThat(runOn(BUILD, "{image}")).isEqualTo(2);
    assertThat(said()).contains("[no-suites]");
    assertThat(run("--board", "z80")).isEqualTo(2);
    assertThat(said()).contains("[unknown-board]", "mine");
  }

  private int runOn(String build, String run, String... more) throws IOException {
    Files.writeString(
        folder.resolve("farkas.yaml"),
        "boards:\n  mine:\n    build: >\n      %s\n    run: >\n      %s\n    %s\n"
            .formatted(build, run, String.join("\n    ", more)));
    return run("--board", "mine");
  }
}
