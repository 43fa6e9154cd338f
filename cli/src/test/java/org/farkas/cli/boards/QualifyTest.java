package org.farkas.cli.boards;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.farkas.base.json.RecordJson;
import org.farkas.cli.CommandLineFixture;
import org.farkas.cli.reports.EvidenceTest;
import org.farkas.report.Qualification;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** {@code farkas doctor --qualify}. */
class QualifyTest extends CommandLineFixture {
  QualifyTest() {
    super(600_000);
  }

  @Test
  void thisMachinePassesWithTheDefaultsAndTheirLibrarySuite() {
    assertThat(qualify()).as(said()).isZero();

    List<Qualification.Check> checks = stored("host").checks();
    assertThat(checks).allMatch(each -> each.result() == Qualification.Result.PASSED);
    assertThat(checks)
        .extracting(Qualification.Check::name)
        .contains("controls.c: hanging", "controls.c: trapping", "controls.c: wrong_call")
        .anyMatch(name -> name.startsWith("library: test_size_of_long"));
  }

  @Test
  @InTier(Tier.ALL)
  void theCortexM3PassesAndItsOutcomeIsInTheEvidence() throws IOException {
    assertThat(qualify("--board", "cortex-m3", "--config", "none")).as(said()).isZero();
    assertThat(stored("cortex-m3").checks())
        .allMatch(each -> each.result() == Qualification.Result.PASSED)
        .extracting(Qualification.Check::topic)
        .contains("masking", "data model", "negative controls", "coverage on the board");

    assertThat(generate("int one(int a) { return a ? 1 : 0; }\n", "--format", "evidence")).isZero();
    assertThat(EvidenceTest.plain(results().resolve("report/evidence/index.html")))
        .contains("cortex-m3 Result " + stored("cortex-m3").totals(), "is stored for: host.")
        .doesNotContain("is stale");
    assertThat(results().resolve("report/evidence/self-check.html"))
        .content()
        .contains("a false claim with a correct digest", "int masked_by_and");
  }

  @Test
  @InTier(Tier.ALL)
  void aCompilerWithAnotherDataModelFails() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("farkas.yaml"),
            """
            boards:
              mine:
                build: gcc {flags} -funsigned-char {sources} -o {image}
                run: "{image}"
                timeout: 5s
            """);

    assertThat(qualify("--board", "mine", "--config", file.toString())).as(said()).isOne();

    assertThat(said()).contains("The self-check FAILED", "sign_of_char", "got 255");
    assertThat(stored("mine").checks())
        .filteredOn(Qualification.Check::failed)
        .allMatch(each -> each.topic().equals(Qualification.DATA_MODEL));
  }

  @Test
  void badOptionsAreRefusedBeforeAnyWork() {
    assertThat(farkas("doctor", "--board", "avr")).isEqualTo(2);
    assertThat(said()).contains("--board needs --qualify");
    assertThat(qualify("--board", "z80")).isEqualTo(2);
    assertThat(said()).contains("[unknown-board]");
    assertThat(results()).doesNotExist();
  }

  private int qualify(String... options) {
    List<String> arguments = new ArrayList<>(List.of("doctor", "--qualify", "--out=" + results()));
    arguments.addAll(List.of(options));
    return farkas(arguments);
  }

  private Qualification stored(String board) {
    return RecordJson.read(results().resolve(Qualification.path(board)), Qualification.class)
        .orElseThrow();
  }
}
