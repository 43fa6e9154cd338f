package org.farkas.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.base.json.RecordJson;
import org.farkas.cli.CommandLineFixture;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.StoredFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The C++ tests and certificates of 4939df9d and c591462f, whose entries Farkas no longer plans.
 * See compatibility/README.md.
 */
@WithoutLibrarySearch
class OldCppCompatibilityTest extends CommandLineFixture {
  private static final Pattern TEST = Pattern.compile("(?ms)^(static void test_|TEST\\().*?^}$");

  private Path source = Path.of("");
  private Path results = Path.of("");

  private void copy(String release, String project, String output) throws IOException {
    StoredFiles.copy(Path.of("src/test/resources/compatibility", release), folder);
    source = folder.resolve(project);
    results = folder.resolve(output);
  }

  @ParameterizedTest
  @CsvSource({
    "4939df9d, cpp, out/cpp, test_gauge.cpp, 1",
    "4939df9d-stubs, cpp, out, test_door.cpp, 0",
    "c591462f, cpp, out/cpp, test_counter.cpp, 0"
  })
  void theTestsCountAndTheProofsAreFoundAgain(
      String release, String project, String output, String name, int infeasible)
      throws IOException {
    copy(release, project, output);
    Path suite = results.resolve("tests/" + name);
    List<String> stored = tests(suite);
    int covered = targets().path("covered").asInt();

    assertThat(run("check", "--require=mcdc=100")).as(said()).isZero();
    assertThat(run("generate", "--budget=2s")).as(said()).isZero();

    assertThat(tests(suite)).isNotEmpty().isEqualTo(stored);
    assertThat(targets().path("covered").asInt()).isEqualTo(covered);
    assertThat(targets().path("infeasible").asInt()).isEqualTo(infeasible);
    assertThat(farkas("certify", results.toString())).as(said()).isZero();
    assertThat(said()).contains(infeasible + " of " + infeasible);
  }

  @Test
  void newTestsJoinOldOnesWithTheirStubsFakesAndEdits() throws IOException {
    copy("4939df9d-stubs", "cpp", "out");
    Path suite = results.resolve("tests/test_door.cpp");
    replace(suite, "lock), 2);", "lock), 2);\n    EXPECT_TRUE(true); // ours");
    List<String> old = tests(suite);
    assertThat(old).hasSize(4);
    Path door = source.resolve("door.cpp");

    replace(door, "if (hour()", "if (badge_is_lost) return 4;\n  if (hour()");
    replace(door, "int enter", "bool badge_is_lost;\nint enter");
    assertThat(run("generate", "--budget=2s")).as(said()).isZero();
    assertThat(tests(suite)).containsAll(old).hasSizeGreaterThan(4);
    assertThat(targets().path("covered")).isEqualTo(targets().path("total"));

    List<String> both = tests(suite);
    Files.writeString(
        door,
        Files.readString(door)
            + "int leave(Lock &lock) { return hour() == 7 && lock.release() ? 1 : 0; }\n");
    assertThat(run("generate", "--budget=2s")).as(said()).isZero();
    assertThat(tests(suite)).containsAll(both).anyMatch(it -> it.contains("leave("));
    assertThat(run("check", "--require=mcdc=100")).as(said()).isZero();
  }

  @Test
  void acceptReplacesAnOldTestThatFailsAndKeepsTheOthers() throws IOException {
    copy("4939df9d-stubs", "cpp", "out");
    Path suite = results.resolve("tests/test_door.cpp");
    List<String> others = tests(suite).stream().filter(it -> !it.contains("hour_gt_18")).toList();
    replace(source.resolve("door.cpp"), "return 2", "return 5");

    assertThat(run("generate", "--budget=2s")).as(said()).isOne();
    assertThat(run("generate", "--budget=2s", "--accept")).as(said()).isZero();

    assertThat(tests(suite)).containsAll(others).anyMatch(it -> it.contains(", 5);"));
    assertThat(run("check", "--require=mcdc=100")).as(said()).isZero();
  }

  @Test
  void anOldCertificateCountsOnlyAfterItIsProvedAgain() throws IOException {
    copy("c591462f", "invariant", "out/invariant");

    assertThat(farkas("explain", results.toString(), "steps.cpp:10", "--no-certify")).isZero();
    assertThat(said()).contains("open", "earlier release").doesNotContain("infeasible");
    assertThat(farkas("certify", results.toString())).as(said()).isZero();
    assertThat(said()).contains("cannot be checked", "0 of 0");
    assertThat(farkas("report", results.toString(), "--format=junit")).as(said()).isZero();
    assertThat(results.resolve("report/junit.xml"))
        .content()
        .contains("<failure")
        .doesNotContain("<skipped");

    assertThat(run("generate", "--budget=2s")).as(said()).isZero();
    assertThat(farkas("certify", results.toString())).as(said()).isZero();
    assertThat(said()).contains("1 of 1 certificate confirmed");
  }

  @Test
  void aTargetIsOpenIfItsOldProofCannotBeFoundAgain() throws IOException {
    copy("4939df9d", "cpp", "out/cpp");
    // No prover knows what this assembly code does.
    replace(
        source.resolve("gauge.cpp"),
        "if (level > 300)",
        "int level = this->level; asm(\"addl $0, %0\" : \"+r\"(level)); if (level > 300)");

    assertThat(run("generate", "--budget=1s")).as(said()).isEqualTo(ZERO_WITH_GAPS);

    assertThat(said()).contains("could not be confirmed or found again: `level > 300` true");
    assertThat(targets().path("infeasible").asInt()).isZero();
    assertThat(targets().path("open").asInt()).isOne();
    assertThat(results.resolve("modules/gauge/plant_Gauge_check/earlier/intervals-1.json"))
        .exists();
  }

  private int run(String command, String... options) {
    return farkas(
        Stream.concat(Stream.of(command, source.toString(), "--out=" + results), Stream.of(options))
            .toList());
  }

  private JsonNode targets() {
    return RecordJson.tree(results.resolve("project.json")).path("targets");
  }

  /** The tests of a suite, in the spelling that 4939df9d has for the plans of stubs. */
  private static List<String> tests(Path suite) throws IOException {
    return TEST.matcher(Files.readString(suite))
        .results()
        .map(MatchResult::group)
        .map(
            it ->
                it.replace("farkas_stub_plan<", "farkas_stub<")
                    .replaceAll("\\(::(\\w+)_stub,", "($1_current,"))
        .toList();
  }

  private static void replace(Path file, String from, String to) throws IOException {
    assertThat(file).content().contains(from);
    Files.writeString(file, Files.readString(file).replace(from, to));
  }
}
