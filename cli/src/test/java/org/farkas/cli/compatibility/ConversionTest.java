package org.farkas.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import org.farkas.base.Budget;
import org.farkas.base.ProjectFiles;
import org.farkas.cli.TerminalConsole;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.cli.fixtures.StoredFiles;
import org.farkas.report.console.Style;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.farkas.upgrade.OldFolder;
import org.farkas.upgrade.Step;
import org.farkas.upgrade.Upgrade;
import org.farkas.upgrade.c.CSteps;
import org.farkas.upgrade.jvm.JavaSteps;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An old folder is converted once, only by {@code generate}, and without loss. */
class ConversionTest extends ProjectFixture {
  private static final Path STORED = Path.of("src/test/resources/compatibility");

  private int checkOf(String project, String... options) {
    return command("check", project, options);
  }

  /** For the releases whose output lies beside the projects. */
  private int command(String name, String project, String... options) {
    return farkas(
        Stream.concat(
                Stream.of(
                    name,
                    root().resolve(project).toString(),
                    "--out=" + root().resolve("out/" + project)),
                Stream.of(options))
            .toList());
  }

  private static Map<String, String> files(Path folder) {
    Map<String, String> all = new TreeMap<>();
    ProjectFiles.walk(
        folder,
        _ -> true,
        it ->
            all.put(
                folder.relativize(it).toString(),
                ProjectFiles.text(it, StandardCharsets.ISO_8859_1)));
    return all;
  }

  @ParameterizedTest
  @CsvSource({
    "4939df9d, c, mcdc=100",
    "4939df9d, java, branch=100",
    "c591462f, c, mcdc=50",
    "c591462f, java, branch=100"
  })
  void aFolderWithoutRecordsPassesCheckAndStaysAsItIs(
      String release, String project, String required) throws IOException {
    StoredFiles.copy(STORED.resolve(release), root());
    Map<String, String> before = files(root());

    assertThat(checkOf(project, "--require=" + required)).as(said()).isZero();

    assertThat(said()).contains(": met").doesNotContainPattern("farkas\\d{6}");
    assertThat(files(root())).isEqualTo(before);
  }

  @Test
  void generateConvertsOnceAndKeepsAnEdit() throws IOException {
    StoredFiles.copy(STORED.resolve("4939df9d"), root());
    String suite = "out/c/tests/test_share.c";
    edit(suite, "    expect_int(", "    /* reviewed */\n    expect_int(");
    Map<String, String> suites = Map.of(suite, text(suite));

    assertThat(command("generate", "c", "--budget=1s", "--library=off")).as(said()).isZero();

    assertThat(said()).contains("converted", "--require mcdc=100", "git rm -r -q --cached");
    assertThat(files(root())).containsAllEntriesOf(suites);
    assertThat(text("out/c/scenarios/share.jsonl")).contains("\"infeasible\"", "[[\"~\"");

    assertThat(command("generate", "c", "--budget=1s", "--library=off")).as(said()).isZero();
    assertThat(said()).doesNotContain("converted", "--require", "git rm");

    edit("c/share.c", "60 /", "600 /");
    assertThat(command("generate", "c", "--budget=1s", "--library=off", "--accept"))
        .as(said())
        .isOne();
    assertThat(files(root())).containsAllEntriesOf(suites);
  }

  @Test
  void aCloneKeepsItsCommittedFilesUntilGenerateConvertsIt() throws IOException {
    StoredFiles.copy(STORED.resolve("4be7d481/c"), root());
    Map<String, String> committed = files(root());

    assertThat(check("--require=mcdc=100", "--format=junit")).as(said()).isZero();

    assertThat(files(root())).containsAllEntriesOf(committed);
    assertThat(said()).contains(output().resolve("project.json").toString());
    assertThat(project().at("/targets/infeasible").asInt()).isOne();
    assertThat(files(output()))
        .containsKey("report/junit.xml")
        .allSatisfy((_, text) -> assertThat(text).doesNotContainPattern("farkas\\d{6}"));

    assertThat(run("--budget=1s")).as(said()).isZero();

    assertThat(said()).contains("--strict-checks off", "--require mcdc=100");
    assertThat(text("farkas-out/scenarios/farkas-options.json"))
        .contains("\"format\" : 2", "strict-checks", "-DLIMIT=80");
    assertThat(text("farkas-out/scenarios/valve.jsonl")).doesNotContain("\"proof\"");
    assertThat(text("farkas-out/tests/test_valve.c"))
        .isEqualTo(committed.get("farkas-out/tests/test_valve.c"));
    assertThat(text("farkas-out/scenarios/valve_library.jsonl")).isNotEmpty();

    // A merge brings the old record back into the converted folder.
    String record = "farkas-out/scenarios/valve.jsonl";
    assertThat(committed.get(record)).contains("\"proof\"", "\"edition\"");
    file(record, committed.get(record));
    upgrade(languages(), Writer.nullWriter()).inPlace(output());
    assertThat(text(record)).doesNotContain("\"proof\"", "\"edition\"");
  }

  @Test
  @InTier(Tier.FAST)
  void whatTheUserHasChosenIsNeitherStoredNorAdvised() throws IOException {
    StoredFiles.copy(STORED.resolve("4be7d481/c"), root());
    file("farkas.yaml", "strict-checks: 'on'\nrequire: {branch: 50}\n");
    StringWriter said = new StringWriter();
    Upgrade upgrade = upgrade(languages(), said);

    upgrade.adviseOnExitCodes(output());
    upgrade.inPlace(output());

    assertThat(said.toString()).contains("converted").doesNotContain("--require", "strict");
    assertThat(text("farkas-out/scenarios/farkas-options.json")).doesNotContain("strict");
  }

  @ParameterizedTest
  @InTier(Tier.FAST)
  @ValueSource(
      strings = {
        "4939df9d/out/c",
        "4939df9d/out/java",
        "c591462f/out/c",
        "4be7d481/c/farkas-out",
        "ba59f508/c/farkas-out"
      })
  void anInterruptedConversionEndsLikeAnUninterruptedOne(String out) throws IOException {
    List<Step> steps = languages();
    Path release = Path.of(out).getName(0);
    List<Map<String, String>> results = new ArrayList<>();
    for (int done = 0; done <= steps.size(); done++) {
      Path copy = folder.resolve("after" + done);
      StoredFiles.copy(STORED.resolve(release), copy.resolve(release));
      List<Step> some =
          Stream.concat(steps.stream().limit(done), Stream.of(new Interrupt())).toList();
      assertThatThrownBy(() -> upgrade(some, Writer.nullWriter()).inPlace(copy.resolve(out)))
          .isInstanceOf(CancellationException.class);

      upgrade(steps, Writer.nullWriter()).inPlace(copy.resolve(out));

      results.add(files(copy.resolve(out)));
    }
    Path whole = folder.resolve("whole");
    StoredFiles.copy(STORED.resolve(release), whole.resolve(release));
    Map<String, String> stored = files(whole.resolve(out));
    upgrade(steps, Writer.nullWriter()).inPlace(whole.resolve(out));
    Map<String, String> converted = files(whole.resolve(out));

    assertThat(results).containsOnly(converted);
    assertThat(converted).isNotEqualTo(stored).containsKeys(stored.keySet().toArray(String[]::new));
    stored.keySet().removeIf(it -> !it.contains("tests/") || it.endsWith(".json"));
    assertThat(converted).containsAllEntriesOf(stored);
    assertThat(steps).noneMatch(it -> it.isNeeded(whole.resolve(out)));
  }

  /** None of these folders needs the front end. */
  private static List<Step> languages() {
    return Stream.concat(
            CSteps.all(
                _ -> {
                  throw new AssertionError("a step has read a source file");
                })
                .stream(),
            JavaSteps.all().stream())
        .toList();
  }

  private static Upgrade upgrade(List<Step> steps, Writer notes) {
    PrintWriter out = new PrintWriter(notes);
    return new Upgrade(
        steps,
        new TerminalConsole(out, out, Style.PLAIN, List.of()),
        Budget.ofMillis(Long.MAX_VALUE));
  }

  private static final class Interrupt implements Step {
    @Override
    public boolean isNeeded(Path out) {
      return true;
    }

    @Override
    public void convert(OldFolder folder) {
      throw new CancellationException();
    }
  }
}
