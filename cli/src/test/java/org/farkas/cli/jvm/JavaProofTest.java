package org.farkas.cli.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import org.farkas.base.json.RecordJson;
import org.farkas.certificate.json.CertificateDigest;
import org.farkas.cli.fixtures.JavaFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** Dead branches in Java, from {@code generate} to {@code certify} and the reports. */
class JavaProofTest extends JavaFixture {
  private static final String GATE =
      """
      public class Gate {
        public static int sum(int n) {
          int sum = 0;
          for (int i = 0; i < (n & 3); i++) {
            if (i >= 0) sum++;
          }
          return sum;
        }
      }
      """;

  private Path certificate() {
    return results().resolve("Gate/certificates/relaxed-1.json");
  }

  private int certify() {
    return farkas("certify", results().toString());
  }

  /** Certifies a changed certificate with a correct digest, and restores the original. */
  private int certifyForged(Consumer<ObjectNode> change) throws IOException {
    String original = Files.readString(certificate());
    ObjectNode forged = ((ObjectNode) RecordJson.tree(certificate())).without("digest");
    change.accept(forged);
    Files.writeString(certificate(), CertificateDigest.sealed(forged.toPrettyString()));
    int status = certify();
    Files.writeString(certificate(), original);
    return status;
  }

  @Test
  void aClassWithADeadBranchMeetsFullCoverage() throws IOException {
    assertThat(generateFor(java("Gate", GATE), "--require", "branch=100")).as(said()).isZero();
    assertThat(said())
        .contains(
            "3 of 4 targets covered", "1 infeasible, 0 open", "All proofs assume: (1) no agent");
    assertThat(notCovered(result("Gate"))).containsExactly("i >= 0 false infeasible");

    assertThat(certify()).as(said()).isZero();
    assertThat(said()).contains("Gate/relaxed-1: confirmed by z3", ":5: `i >= 0` false");
  }

  @Test
  @InTier(Tier.ALL)
  void falseEditedAndOutdatedCertificatesFail() throws IOException {
    assertThat(generateFor(java("Gate", GATE))).as(said()).isZero();

    assertThat(
            certifyForged(
                json ->
                    ((ObjectNode) json.at("/claims/0"))
                        .put("target", "d1.true")
                        .put("outcome", "true")))
        .isEqualTo(1);
    assertThat(said()).contains("model of the method reaches it", "d1.false is marked infeasible");
    assertThat(certifyForged(json -> json.withObject("relaxation").putArray("loopFacts")))
        .isEqualTo(1);
    assertThat(
            certifyForged(
                json -> ((ObjectNode) json.at("/relaxation/loopFacts/0")).put("atLeast", false)))
        .isEqualTo(1);
    assertThat(said()).contains("can make a loop invariant false");
    assertThat(certifyForged(json -> json.putArray("assumptions"))).isEqualTo(2);
    assertThat(certifyForged(json -> json.putArray("claims").addNull())).isEqualTo(2);
    assertThat(certifyForged(json -> ((ObjectNode) json.at("/claims/0")).put("target", "d9.true")))
        .isEqualTo(2);

    java("Gate", GATE.replace("i >= 0", "i >= 1"));
    assertThat(certify()).isEqualTo(2);
    assertThat(said()).contains("refused: the class files have changed");

    java("Gate", GATE);
    Files.writeString(
        certificate(), Files.readString(certificate()).replace("Gate.java", "Door.java"));
    assertThat(certify()).isEqualTo(2);
    assertThat(said()).contains("refused: it was edited");

    Files.delete(certificate());
    assertThat(certify()).isEqualTo(1);
    assertThat(said()).contains("Gate: d1.false is marked infeasible");
  }

  @Test
  @InTier(Tier.ALL)
  void aProjectShowsItsProofsAndKeepsThemWithItsSuite() throws IOException {
    Path root = java("Gate", GATE).getParent();
    assertThat(generateFor(root, "--require", "branch=100")).as(said()).isZero();
    assertThat(said()).contains(" infeasible ", "100.0 % of the feasible ones");
    JsonNode project = RecordJson.tree(results().resolve("project.json"));
    assertThat(project.at("/targets/infeasible").asInt()).isOne();
    assertThat(project.findValuesAsText("certificate")).containsExactly("Gate/relaxed-1");

    java("Gate", "\n" + GATE);
    assertThat(generateFor(root, "--require", "branch=100")).as(said()).isZero();
    assertThat(certify()).as(said()).isZero();
    assertThat(said()).contains("1 of 1 certificate confirmed");

    assertThat(farkas("explain", results().toString(), "Gate.java:6")).as(said()).isZero();
    assertThat(said().replaceAll("\\s+", " "))
        .contains("No call of its method reaches", "confirmed by z3", "no agent or debugger");
    assertThat(farkas("report", results().toString())).as(said()).isZero();
    try (var files = Files.walk(results())) {
      assertThat(files.filter(each -> each.getFileName().toString().matches(".*Gate.*\\.html")))
          .singleElement()
          .satisfies(page -> assertThat(page).content().contains("confirmed by z3"));
    }
  }

  @Test
  @InTier(Tier.ALL)
  void aClassFolderIsCertifiedWithoutItsSources() throws IOException {
    Path classes = compiled(17, Map.of("Gate.java", GATE));
    assertThat(generateFor(classes, "--strategy", "jtexpert", "--budget", "1s"))
        .as(said())
        .isZero();
    assertThat(certify()).as(said()).isZero();

    Files.delete(classes.resolve("Gate.class"));
    assertThat(certify()).isEqualTo(2);
    assertThat(said()).contains("refused: there is no class Gate in", "build it again");
  }

  @Test
  @InTier(Tier.ALL)
  void replayReportsATestThatCoversAProvedTarget() throws IOException {
    assertThat(generateFor(java("Gate", GATE))).as(said()).isZero();
    assertThat(farkas("replay", results().toString())).as(said()).isZero();
    Path result = results().resolve("Gate/result.json");
    JsonNode json = RecordJson.tree(result);
    ((ObjectNode) json.at("/items/0")).put("verdict", "infeasible").putArray("tests");
    Files.writeString(result, json.toString());

    assertThat(farkas("replay", results().toString())).isEqualTo(1);
    assertThat(said()).contains("is covered, but was proved infeasible");
  }

  @Test
  @InTier(Tier.ALL)
  void theRelaxationOfStringsCoversAConditionOnTwoStrings() throws IOException {
    Path source =
        java(
            "Code",
            """
            public class Code {
              public static boolean opens(String a, String b, int n) {
                String s = a + "-" + b;
                return s.length() == 9 & s.startsWith("k") & s.charAt(3) == '-'
                    & s.charAt(8) * 3 + n == 31337 & s.charAt(5) == s.charAt(8) + 9 ? true : false;
              }
            }
            """);
    assertThat(generateFor(source, "--budget=2s", "--strategy=evolve", "--hybrid=none"))
        .isEqualTo(ZERO_WITH_GAPS);
    assertThat(generateAnew(source, "--budget=4s")).as(said()).isZero();
  }
}
