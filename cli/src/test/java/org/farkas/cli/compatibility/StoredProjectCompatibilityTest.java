package org.farkas.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.farkas.cli.compatibility.CompatibilityFixture.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.cli.CommandLineFixture;
import org.farkas.cli.fixtures.StoredFiles;
import org.farkas.testing.InTier;
import org.farkas.testing.Sampled;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every command opens the project runs that commit 4939df9d stored: C, C++ and Java. */
@InTier(Tier.FAST)
class StoredProjectCompatibilityTest extends CommandLineFixture {
  private static final Path RELEASE = Path.of("src/test/resources/compatibility/4939df9d");

  @BeforeEach
  void copyStoredOutput() throws IOException {
    StoredFiles.copy(RELEASE, folder);
  }

  @ParameterizedTest
  @CsvSource({
    "c, valve.c, 'FNDA:2,limited', 'BRDA:12,0,1,1', test_valve_step_read_pressure_gt_5_true",
    "cpp, gauge.cpp, 'FNDA:2,plant::Gauge::check', 'BRDA:12,0,1,1', check_level_gt_9_true",
    "java, Tickets.java, 'FNDA:1,Tickets.sell(int)', 'BRDA:8,0,1,1', sellReturnsInt"
  })
  void reportWritesEveryFormat(
      String project, String source, String function, String branch, String test)
      throws IOException {
    succeed("report", project, "--format", "lcov,cobertura,sarif,junit");

    Path report = results().resolve(project + "/report");
    assertThat(errors.toString().lines())
        .hasSize(project.equals("cpp") ? 1 : 0)
        .allMatch(it -> it.contains("their targets are open until"));
    assertThat(report.resolve("index.html")).content().contains(source);
    assertThat(page(project, source)).contains(test);
    assertThat(report.resolve("coverage.info")).content().contains(source, function, branch);
    assertThat(report.resolve("cobertura.xml")).content().contains(source, "100% (2/2)");
    assertThat(report.resolve("junit.xml")).content().contains(source, "<testcase ");
    assertThat(JSON.readTree(report.resolve("findings.sarif").toFile()).at("/runs/0/results"))
        .filteredOn(each -> each.at("/message/text").asText().contains("by zero"))
        .hasSize(project.equals("cpp") ? 0 : 1);
  }

  @ParameterizedTest
  @CsvSource({"c, valve.c", "java, Tickets.java"})
  void reportDrawsTheGraphsOfTheOutlines(String project, String source) throws IOException {
    succeed("report", project);
    assertThat(page(project, source)).contains("<svg");
  }

  @Test
  void explainShowsProofsAndTests() {
    assertThat(succeed("explain", "c", "valve.c:5"))
        .contains(
            "infeasible  `position > 100` true",
            "modules/valve/valve_step/certificates/exhaustion-1.json",
            "stubs (read_pressure)",
            "read_pressure() = 6;");
    assertThat(succeed("explain", "cpp", "gauge.cpp:10"))
        .contains("open: `level > 300` true", "earlier release", "self->level = 10;");
    assertThat(succeed("explain", "java", "Tickets.java:8"))
        .contains("covered  `sold > 1` true", "assertEquals(50, Tickets.sell(2));");
  }

  @Test
  void certifyConfirmsEveryCertificate() {
    assertThat(succeed("certify", "c"))
        .contains("share/intervals-1: confirmed", "valve_step/exhaustion-1: confirmed", "2 of 2");
  }

  @ParameterizedTest
  @CsvSource({
    "c, 'test_valve.c: 2 tests run, all unchanged; 5 of 6 targets covered'",
    "cpp, 'test_gauge.cpp: 2 tests run, all unchanged; 4 of 5 targets covered'",
    "java, '3 tests run, all unchanged; 2 of 2 targets covered'"
  })
  void replayRunsEveryTest(String project, String summary) {
    assertThat(succeed("replay", project)).contains(summary, "all unchanged");
  }

  @ParameterizedTest
  @Sampled(every = 3)
  @ValueSource(strings = {"c", "cpp", "java"})
  void generateKeepsTheVerdictsAndFindingsWithoutForce(String project) throws IOException {
    assertThat(generateAgain(project)).as(said()).isZero();

    Path stored = RELEASE.resolve("out/" + project);
    Path current = results().resolve(project);
    if (summary(stored).getLast().equals(List.of("division by zero: 60 / 0"))) {
      // The divisor is a parameter, so this finding is corrected to a required precondition.
      assertThat(summary(current))
          .containsExactly(summary(stored).get(0), summary(stored).get(1), List.of());
      try (Stream<Path> files = Files.walk(current)) {
        assertThat(files.filter(each -> each.endsWith("result.json")))
            .anySatisfy(file -> assertThat(file).content().contains("must not be 0"));
      }
    } else {
      assertThat(summary(current)).isEqualTo(summary(stored));
    }
    try (Stream<Path> files = Files.walk(stored)) {
      for (Path file : files.filter(each -> each.endsWith("result.json")).toList()) {
        JsonNode before = JSON.readTree(file.toFile());
        JsonNode after = JSON.readTree(current.resolve(stored.relativize(file)).toFile());
        for (String verdict : List.of("covered", "infeasible")) {
          assertThat(CompatibilityFixture.targets(after, verdict))
              .isEqualTo(CompatibilityFixture.targets(before, verdict));
        }
      }
    }
  }

  @ParameterizedTest
  @Sampled(every = 3)
  @CsvSource({
    "c, valve.c, 80, 81, valve_step: read_pressure() > 5 is true",
    "cpp, gauge.cpp, return 0, return 1, check_level_gt_300_false",
    "java, shop/Tickets.java, 100, 200, sellReturnsInt"
  })
  void generateComparesAnEditedSourceWithTheStoredTests(
      String project, String source, String before, String after, String test) throws IOException {
    Path file = folder.resolve(project).resolve(source);
    Files.writeString(file, Files.readString(file).replace(before, after));

    assertThat(generateAgain(project)).as(said()).isEqualTo(1);
    assertThat(said()).contains(test, "--accept");
  }

  private int generateAgain(String project) {
    return farkas(
        "generate",
        folder.resolve(project).toString(),
        "--out=" + results().resolve(project),
        "--budget=2s",
        "--format=none");
  }

  private static List<Object> summary(Path output) throws IOException {
    JsonNode project = JSON.readTree(output.resolve("project.json").toFile());
    return List.of(
        project.at("/targets/covered").asInt(-1),
        project.at("/targets/infeasible").asInt(-1),
        project.get("findings").findValuesAsText("message"));
  }

  /** Runs a command on a project's output, requires exit code 0 and returns what it said. */
  private String succeed(String command, String project, String... more) {
    Stream<String> first = Stream.of(command, results().resolve(project).toString());
    assertThat(farkas(Stream.concat(first, Stream.of(more)).toList())).as(said()).isZero();
    return said();
  }

  private String page(String project, String source) throws IOException {
    try (Stream<Path> pages = Files.list(results().resolve(project + "/report/source"))) {
      return Files.readString(
          pages
              .filter(each -> each.getFileName().toString().startsWith(source))
              .findFirst()
              .orElseThrow());
    }
  }
}
