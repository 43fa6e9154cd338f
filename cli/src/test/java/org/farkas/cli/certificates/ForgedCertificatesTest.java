package org.farkas.cli.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.farkas.cli.compatibility.CompatibilityFixture;
import org.farkas.cli.fixtures.CertifyFixture;
import org.farkas.cli.fixtures.StoredFiles;
import org.farkas.model.AssumptionTemplate;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The checker of each kind of C and C++ proof rejects a false claim in a certificate with a correct
 * digest. The certificates are stored ones, so no search runs and every gate can afford all cases.
 */
@InTier(Tier.FAST)
class ForgedCertificatesTest extends CompatibilityFixture {
  @ParameterizedTest
  @CsvSource({
    "pump_step, exhaustion",
    "by_intervals, intervals",
    "by_induction, k-induction",
    "by_invariants, invariants",
    "by_refinement, refinement",
    "thermostat, unrolling"
  })
  void aClaimAboutTheOppositeOutcomeIsNotConfirmed(String unit, String kind) throws IOException {
    Path output = results().resolve(unit);
    // With its tests, the folder would be converted, and its proofs would be made again.
    Files.delete(output.resolve("tests/inputs.json"));
    Path certificate = output.resolve("certificates/" + kind + "-1.json");
    CertifyFixture.forge(
        certificate, root -> root.withObject("basis").put("folder", folder.toString()));
    assertThat(farkas("certify", output.toString())).as(said()).isZero();

    CertifyFixture.forge(certificate, CertifyFixture::turn);

    assertThat(farkas("certify", output.toString())).as(said()).isOne();
    assertThat(said())
        .contains(kind + "-1: not confirmed")
        .containsAnyOf("an input that may reach it", "does not exclude it");
  }

  @Test
  void aFalseClaimAboutCppIsNotConfirmed() throws IOException {
    StoredFiles.copy(RELEASE.resolveSibling("4939df9d"), folder.resolve("projects"));
    Path output = folder.resolve("projects/out/cpp");
    CertifyFixture.forge(
        output.resolve("modules/gauge/plant_Gauge_check/certificates/intervals-1.json"),
        root -> {
          CertifyFixture.turn(root);
          // Without this assumption the checker stops before it asks the solver.
          root.withArray("assumptions")
              .addObject()
              .put("kind", "EVALUATION_ORDER")
              .put("subject", "")
              .put("detail", AssumptionTemplate.EVALUATION_ORDER.of().detail())
              .put("fixedByUser", false);
        });

    assertThat(farkas("certify", output.toString())).as(said()).isOne();
    assertThat(said()).contains("intervals-1: not confirmed", "an input that may reach it");
  }
}
