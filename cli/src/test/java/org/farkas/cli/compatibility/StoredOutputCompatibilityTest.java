package org.farkas.cli.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.farkas.testing.InTier;
import org.farkas.testing.Sampled;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The current build replays, certifies, resumes and replaces what release 0.1.0 stored. */
@InTier(Tier.FAST)
class StoredOutputCompatibilityTest extends CompatibilityFixture {
  @ParameterizedTest
  @ValueSource(strings = {"pump_step", "queue_take", "setting_parse", "thermostat"})
  void replayGivesTheStoredCoverage(String unit) throws Exception {
    JsonNode stored = storedResult("out/" + unit);
    assertThat(launch("replay out/" + unit))
        .contains(
            stored.get("tests").size() + " tests",
            stored.at("/targets/covered") + " of " + stored.at("/targets/total") + " targets");
  }

  @Test
  void anMcdcSuiteKeepsItsCoverageAndShowsTheLabelsThatItLacks() throws Exception {
    // The faulting test is credited for a stored number of events, which has no function entries.
    assertThat(launch("replay out/admit"))
        .contains("all unchanged; 6 of 9 targets covered", "`case 11` taken not covered")
        .doesNotContain("parts == 7");
  }

  @Test
  void certifyConfirmsEveryKindOfCertificate() throws Exception {
    assertThat(launch("certify out"))
        .contains(
            "pump_step/exhaustion-1: confirmed",
            "thermostat/unrolling-1: confirmed",
            "by_induction/k-induction-1: confirmed",
            "by_intervals/intervals-1: confirmed",
            "by_invariants/invariants-1: confirmed",
            "by_refinement/refinement-1: confirmed")
        // Format 2 spells this condition as the macro's use, and names no data model.
        .contains(
            "admit/intervals-1: confirmed",
            "`(level) >= (0)` false",
            "32-bit int, 64-bit long, signed char")
        .containsOnlyOnce("no undefined behaviour before the target");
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

    assertThat(feasiblePaths(folder.resolve("optimised/score/paths.jsonl"))).hasSize(24);
  }

  @Test
  void aStoredSuiteIsKeptAsSeeds() throws Exception {
    // Another criterion needs fewer tests, so a run that ignored the seeds would not have them all.
    generatePump("--criterion", "statement", "--seeds", copied("out"), "--out", copied("seeded"));
    assertThat(result(folder.resolve("seeded"), "pump_step").get("tests").findValues("inputs"))
        .containsAll(storedResult("out/pump_step").get("tests").findValues("inputs"));
  }

  @Test
  void generateReplacesStoredOutputWithoutForceAndKeepsEveryMember() throws Exception {
    Path result = folder.resolve("out/pump_step/result.json");
    String stored = Files.readString(result);
    generatePump("--out", copied("out"));
    assertThat(Files.readString(result)).isNotEqualTo(stored);
    assertKeeps(storedResult("out/pump_step"), result(results(), "pump_step"));
  }

  @Test
  void aStoredManifestStillProtectsEditedFiles() throws Exception {
    Path suite = folder.resolve("out/pump_step/tests/test_pump_step.c");
    Files.writeString(suite, "/* edited */\n");
    assertThat(farkas("generate", copied("pump.c"), "--function=pump_step", "--out", copied("out")))
        .isEqualTo(2);
    assertThat(said()).contains("test_pump_step.c");
    assertThat(suite).hasContent("/* edited */\n");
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
   * process: the stored files name their sources relative to the working directory.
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
