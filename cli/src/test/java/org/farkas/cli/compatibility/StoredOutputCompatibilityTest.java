package org.farkas.cli.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.farkas.job.output.ResultFolders;
import org.farkas.testing.InTier;
import org.farkas.testing.Sampled;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The current build converts, replays, proves again and resumes what release 0.1.0 stored. */
@InTier(Tier.FAST)
class StoredOutputCompatibilityTest extends CompatibilityFixture {
  @ParameterizedTest
  @Sampled(every = 3)
  @ValueSource(strings = {"queue_take", "setting_parse", "thermostat"})
  void replayGivesTheStoredCoverage(String unit) throws Exception {
    JsonNode stored = storedResult("out/" + unit);

    assertThat(farkas("replay", copied("out/" + unit))).as(said()).isZero();

    assertThat(said())
        .contains(
            stored.get("tests").size() + " tests",
            stored.at("/targets/covered") + " of " + stored.at("/targets/total") + " targets");
  }

  @Test
  @InTier(Tier.GATE)
  void anMcdcSuiteKeepsItsCoverageAndShowsTheLabelsThatItLacks() {
    assertThat(farkas("replay", copied("out/admit"))).as(said()).isZero();

    assertThat(said()).contains("all unchanged; 8 of 11 targets covered");
    assertThat(farkas("explain", copied("out/admit"), "macro.c:16")).as(said()).isZero();
    assertThat(said()).containsPattern("open +`case 11`");
  }

  @Test
  @InTier(Tier.GATE)
  void theConvertedFolderKeepsEveryTestAndEveryKindOfProof() throws Exception {
    List<String> units =
        ResultFolders.in(RELEASE.resolve("out")).stream()
            .map(it -> it.getFileName().toString())
            .toList();

    generatePump("--out", copied("out"));

    assertKeeps(storedResult("out/pump_step"), result(results(), "pump_step"));
    for (String unit : units) {
      assertThat(results().resolve(unit)).doesNotExist();
      assertThat(results().resolve("tests/kept_%1$s/test_%1$s.c".formatted(unit)))
          .hasSameBinaryContentAs(RELEASE.resolve("out/%1$s/tests/test_%1$s.c".formatted(unit)));
    }
    assertThat(farkas("certify", copied("out"))).as(said()).isZero();
    assertThat(said())
        .contains(
            "pump_step/exhaustion-1: confirmed",
            "thermostat/unrolling-1: confirmed",
            "by_induction/k-induction-1: confirmed",
            "by_intervals/intervals-1: confirmed",
            "by_invariants/invariants-1: confirmed",
            "by_refinement/refinement-1: confirmed",
            "admit/intervals-1: confirmed");
    assertThat(farkas("run", copied("out"))).as(said()).isZero();
    units.forEach(unit -> assertThat(said()).contains("test_" + unit + ".c"));
    assertThat(farkas("check", "--out", copied("out"))).as(said()).isZero();
  }

  @ParameterizedTest
  @Sampled(every = 2)
  @ValueSource(strings = {"--criterion paths --config paths.yaml", "--criterion paths"})
  void anInterruptedEnumerationResumes(String criterion) throws Exception {
    // --resume needs the criterion on the command line, also where farkas.yaml names it.
    Files.writeString(
        folder.resolve("paths.yaml"), "files: {paths.c: {functions: {score: {criterion: paths}}}}");
    // Reorder two members of the first line. A restart would write the line again and undo this.
    Path paths = folder.resolve("interrupted/score/paths.jsonl");
    String stored = Files.readString(paths);
    String marked =
        stored.replace("{\"kind\":\"path\",\"number\":1,", "{\"number\":1,\"kind\":\"path\",");
    assertThat(marked).isNotEqualTo(stored);
    Files.writeString(paths, marked);
    assertThat(feasiblePaths(paths)).hasSize(9);

    launch(
        "generate paths.c --function score --kept-tests 3 --deterministic"
            + " --out interrupted --resume "
            + criterion);

    paths = folder.resolve("interrupted/modules/paths/score/paths.jsonl");
    assertThat(Files.readString(paths)).startsWith(marked);
    assertThat(feasiblePaths(paths))
        .containsExactlyInAnyOrderElementsOf(
            feasiblePaths(RELEASE.resolve("complete/score/paths.jsonl")));
    JsonNode result = result(folder.resolve("interrupted"), "score");
    assertThat(result.at("/paths/feasible").asInt()).isEqualTo(24);
    assertThat(result.at("/paths/complete").asBoolean()).isTrue();
  }

  @Test
  void anEnumerationResumesWithFlagsThatAreNowRewritten() throws Exception {
    launch(
        "generate paths.c --function score --criterion paths --kept-tests 3 --deterministic"
            + " --out optimised --resume -- -O2 -lm");

    assertThat(feasiblePaths(folder.resolve("optimised/modules/paths/score/paths.jsonl")))
        .hasSize(24);
  }

  @Test
  void aStoredSuiteIsKeptAsSeeds() throws Exception {
    // Another criterion needs fewer tests, so a run that ignored the seeds would not have them all.
    generatePump("--criterion", "statement", "--seeds", copied("out"), "--out", copied("seeded"));
    assertThat(result(folder.resolve("seeded"), "pump_step").get("tests").findValues("inputs"))
        .containsAll(storedResult("out/pump_step").get("tests").findValues("inputs"));
  }

  @Test
  void aSourceThatHasChangedSinceIsChangedBehaviour() throws Exception {
    Path source = folder.resolve("pump.c");
    Files.writeString(source, Files.readString(source).replace("return -2;", "return -7;"));

    assertThat(farkas("generate", copied("pump.c"), "--function=pump_step", "--out", copied("out")))
        .isOne();

    assertThat(said()).contains("Changed behaviour", "test_pump_step_02_s_level_ge_0_false");
    assertThat(results().resolve("tests/kept_pump_step/test_pump_step.c"))
        .hasSameBinaryContentAs(RELEASE.resolve("out/pump_step/tests/test_pump_step.c"));
  }

  @Test
  void anEditedFileIsKeptEvenIfItDoesNotBuild() throws Exception {
    Files.writeString(folder.resolve("out/pump_step/tests/test_pump_step.c"), "/* edited */\n");

    assertThat(
            farkas(
                "generate",
                copied("pump.c"),
                "--function=pump_step",
                "--accept",
                "--out",
                copied("out")))
        .isOne();

    assertThat(said()).contains("kept_pump_step/test_pump_step.c");
    assertThat(results().resolve("tests/kept_pump_step/test_pump_step.c"))
        .hasContent("/* edited */\n");
  }

  private void generatePump(String... options) {
    List<String> arguments =
        new ArrayList<>(
            List.of("generate", copied("pump.c"), "--function=pump_step", "--deterministic"));
    arguments.addAll(List.of(options));
    assertThat(farkas(arguments)).as(said()).isZero();
  }

  private static List<String> feasiblePaths(Path file) throws IOException {
    List<String> paths = new ArrayList<>();
    for (String line : Files.readAllLines(file)) {
      JsonNode entry = JSON.readTree(line);
      if (entry.get("kind").asText().equals("path")) {
        paths.add(entry.get("id").asText() + " " + entry.get("path").asText());
      }
    }
    return paths;
  }

  /**
   * Runs ./farkas in the copy, requires exit code 0 and returns the output. These commands need a
   * process: a checkpoint names its source relative to the working directory.
   */
  private String launch(String arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(Path.of("../farkas").toRealPath().toString()));
    command.addAll(List.of(arguments.split(" ", -1)));
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
    builder.environment().put("FARKAS_NO_BUILD", "1");
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }
}
