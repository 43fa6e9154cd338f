package org.farkas.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.farkas.cli.reports.LcovCheck;
import org.farkas.job.output.ResultFolders;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** Reports of what release 0.1.0 wrote. */
@InTier(Tier.FAST)
class ReleasedReportTest extends CompatibilityFixture {
  @Test
  void everyStoredFolderHasAReportWithAllItsTargets() throws IOException {
    for (String name : List.of("out", "configured/out", "interrupted", "optimised")) {
      Path out = folder.resolve(name);
      assertThat(
              farkas(
                  "report",
                  out.toString(),
                  "--no-certify",
                  "--format",
                  "junit,lcov,sarif,cobertura"))
          .as(said())
          .isZero();
      LcovCheck.assertRules(out.resolve("report/coverage.info"));
      long cases = 0;
      for (Path unit : ResultFolders.holding(out, "result.json")) {
        JsonNode result = JSON.readTree(unit.resolve("result.json").toFile());
        cases += result.get("items").size() + result.get("findings").size();
      }
      assertThat(
              Files.readString(out.resolve("report/junit.xml"))
                  .lines()
                  .filter(line -> line.contains("<testcase")))
          .as(name)
          .hasSize((int) cases);
    }
  }

  @Test
  void eachKindOfCertificateIsPutInWords() throws IOException {
    assertThat(farkas("report", copied("out"), "--no-certify", "--format", "junit")).isZero();
    assertThat(folder.resolve("out/report/junit.xml"))
        .content()
        .contains(
            "followed every path",
            "k-induction with k =",
            "computed a range",
            "inductive invariant");
  }

  @Test
  void explainShowsTheTableOfAStoredDecision() {
    assertThat(
            farkas(
                "explain", copied("out"), "pump.c:58", "--no-certify", "--source-root", copied("")))
        .as(said())
        .isZero();
    assertThat(out.toString().replaceAll(" +", " "))
        .contains(
            "if (!s->enable ||",
            "2 T F T true infeasible",
            "B speed == 0 rows 1 and 3",
            "s->level = ");
  }
}
