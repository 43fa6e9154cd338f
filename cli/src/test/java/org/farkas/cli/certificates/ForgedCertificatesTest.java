package org.farkas.cli.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.farkas.cli.compatibility.CompatibilityFixture;
import org.farkas.cli.fixtures.CertifyFixture;
import org.farkas.model.AssumptionTemplate;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The checker of each kind of C and C++ proof rejects a false claim in a certificate with a correct
 * digest. Those for C are stored ones, so no search runs and every gate can afford all cases.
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

  /** The checker cannot read the stored certificates for C++, so this one is generated. */
  @Test
  void aFalseClaimAboutCppIsNotConfirmed() throws IOException {
    Path file =
        Files.writeString(
            Files.createDirectory(folder.resolve("cpp")).resolve("gauge.cpp"),
            "struct Gauge { int check(int n) const { return (n & 7) > 7 ? 1 : 0; } };\n");
    Path output = file.resolveSibling("out");
    assertThat(
            farkas(
                "generate",
                file.toString(),
                "--all",
                "--out=" + output,
                "--framework=plain",
                "--strengthen=off",
                "--format=none"))
        .as(said())
        .isZero();
    assertThat(farkas("certify", output.toString())).as(said()).isZero();

    try (Stream<Path> certificates =
        Files.list(functionFolder(output, "Gauge_check").resolve("certificates"))) {
      CertifyFixture.forge(
          certificates.findFirst().orElseThrow(),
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
    }

    assertThat(farkas("certify", output.toString())).as(said()).isOne();
    assertThat(said()).contains(": not confirmed", "an input that may reach it");
  }
}
