package org.farkas.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.farkas.cli.reports.LcovCheck;
import org.farkas.job.output.ResultFolders;
import org.farkas.testing.InTier;
import org.farkas.testing.Sampled;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reports of what release 0.1.0 wrote. */
@InTier(Tier.FAST)
class ReleasedReportTest extends CompatibilityFixture {
  @Test
  @InTier(Tier.GATE)
  void theReportHasAllFilesAndPutsEachKindOfCertificateInWords() throws IOException {
    assertThat(report("out"))
        .contains("pump.c", "macro.c", "queue.c", "setting.c", "thermostat.c", "proofs.c")
        .contains(
            "followed every path",
            "k-induction with k =",
            "computed a range",
            "inductive invariant");
  }

  @ParameterizedTest
  @Sampled(every = 2)
  @ValueSource(strings = {"interrupted", "optimised"})
  void theTestsOfPathsHaveAReport(String name) throws IOException {
    assertThat(report(name)).contains("paths.c", "<testcase");
  }

  @Test
  void resultsWithoutTestsHaveAReportWithAllTheirTargets() throws IOException {
    long cases = 0;
    for (Path unit : ResultFolders.holding(folder.resolve("configured/out"), "result.json")) {
      JsonNode result = JSON.readTree(unit.resolve("result.json").toFile());
      cases += result.get("items").size() + result.get("findings").size();
    }

    assertThat(report("configured/out").lines().filter(line -> line.contains("<testcase")))
        .hasSize((int) cases);
  }

  /** Returns the JUnit report. */
  private String report(String name) throws IOException {
    assertThat(
            farkas(
                "report", copied(name), "--no-certify", "--format", "junit,lcov,sarif,cobertura"))
        .as(said())
        .isZero();
    LcovCheck.assertRules(folder.resolve(name + "/report/coverage.info"));
    return Files.readString(folder.resolve(name + "/report/junit.xml"));
  }

  @Test
  void explainShowsTheTableOfAStoredDecision() {
    assertThat(
            farkas(
                "explain",
                copied("out/pump_step"),
                "pump.c:58",
                "--no-certify",
                "--source-root",
                copied("")))
        .as(said())
        .isZero();
    assertThat(out.toString().replaceAll(" +", " "))
        .contains(
            "if (!s->enable ||",
            "2 T F T true infeasible",
            "B speed == 0 rows 1 and 3",
            "kept_pump_step/test_pump_step_13_s_enable_false");
  }
}
