package org.farkas.cli.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.farkas.cli.Unstrengthened;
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
 * digest.
 */
@InTier(Tier.FAST)
@Unstrengthened
class ForgedCertificatesTest extends CompatibilityFixture {
  @ParameterizedTest
  @CsvSource({
    "pump.c, pump_step, mcdc, explore, exhaustion",
    "proofs.c, by_intervals, branch, intervals, intervals",
    "proofs.c, by_induction, branch, bounded, k-induction",
    "proofs.c, by_invariants, branch, invariants, invariants",
    "proofs.c, by_refinement, branch, refine, refinement",
    "thermostat.c, thermostat, condition, bounded, unrolling"
  })
  void aClaimAboutTheOppositeOutcomeIsNotConfirmed(
      String file, String function, String criterion, String strategy, String kind)
      throws IOException {
    Path output = folder.resolve("fresh");
    farkas(
        "generate",
        folder.resolve(file).toString(),
        "--function=" + function,
        "--criterion=" + criterion,
        "--strategy=" + strategy,
        "--budget=3s",
        "--out=" + output);
    Path certificate = functionFolder(output, function).resolve("certificates/" + kind + "-1.json");
    assertThat(certificate).as(said()).exists();
    assertThat(farkas("certify", output.toString())).as(said()).isZero();

    CertifyFixture.forge(certificate, CertifyFixture::turn);

    assertThat(farkas("certify", output.toString())).as(said()).isOne();
    assertThat(said())
        .contains(kind + "-1: not confirmed")
        .containsAnyOf("an input that may reach it", "does not exclude it");
  }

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
