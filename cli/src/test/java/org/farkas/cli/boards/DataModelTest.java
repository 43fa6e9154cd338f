package org.farkas.cli.boards;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.function.Consumer;
import org.farkas.cli.fixtures.CertifyFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Sampled;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Proofs name the data model, and certify compares assumptions by their meaning. */
class DataModelTest extends CertifyFixture {
  private static final String LP64 = "data model of 32-bit int, 64-bit long, signed char";
  private static final String ABOVE_127 = "int f(char c) { if (c > 127) return 1; return 0; }";

  private JsonNode storedCertificate() throws IOException {
    return new ObjectMapper().readTree(certificate().toFile());
  }

  private static ObjectNode assumption(JsonNode certificate, String kind) {
    return (ObjectNode)
        certificate
            .get("assumptions")
            .valueStream()
            .filter(each -> each.get("kind").asText().equals(kind))
            .findFirst()
            .orElseThrow();
  }

  @ParameterizedTest
  @Sampled(every = 6)
  @ValueSource(strings = {"portfolio", "intervals", "explore", "bounded", "refine", "invariants"})
  void summaryResultAndCertificateNameTheModel(String strategy) throws IOException {
    generated(ABOVE_127, "f", "--strategy", strategy);

    assertThat(said()).containsIgnoringWhitespaces("(2) 32-bit int, 64-bit long, signed char");
    assertThat(result("f").get("items").findValues("assumptions").toString()).contains(LP64);
    assertThat(storedCertificate().get("format").asInt()).isEqualTo(3);
    assertThat(assumption(storedCertificate(), "DATA_MODEL").get("subject").asText())
        .isEqualTo("32-bit int, 64-bit long, signed char");
    assertThat(certify()).as(said()).isZero();
    assertThat(said())
        .contains(
            "\n  32-bit int, 64-bit long, signed char, and this build's flags and libraries\n");
  }

  @Test
  void theModelFollowsTheFlags() throws IOException {
    String text = "int f(char c) { if (c > 127) return 1; if (c < 0) return 2; return 0; }";

    generated(text, "f", "--", "-fsigned-char", "-funsigned-char");

    assertThat(notCovered(result("f"))).containsExactly("c < 0 true infeasible");
    assertThat(said()).containsIgnoringWhitespaces("64-bit long, unsigned char");
  }

  @Test
  @InTier(Tier.ALL)
  void otherWordsAreAcceptedButOtherNumbersAndModelsAreRefused() throws IOException {
    generated("int f(int x) { if (x > 5) return 1; return 0; }", "f", "--range", "x=0..3");
    String original = Files.readString(certificate());

    edit(
        root -> {
          assumption(root, "NO_UNDEFINED_BEHAVIOUR").put("detail", "up to the target");
          assumption(root, "RANGE").put("detail", "from 0 to 3");
        });
    assertThat(certify()).as(said()).isZero();
    assertThat(said()).contains("range of x: 0..3").doesNotContain("up to the target");

    Map<String, Consumer<ObjectNode>> changes =
        Map.of(
            "range of x: 0..9",
            root -> assumption(root, "RANGE").put("detail", "0..9"),
            "range of y",
            root -> assumption(root, "RANGE").put("subject", "y"),
            "data model of 16-bit int",
            root ->
                assumption(root, "DATA_MODEL")
                    .put("subject", "16-bit int, 64-bit long, signed char"),
            LP64,
            root -> root.withArray("assumptions").removeIf(assumption(root, "DATA_MODEL")::equals));
    for (Map.Entry<String, Consumer<ObjectNode>> change : changes.entrySet()) {
      Files.writeString(certificate(), original);
      edit(change.getValue());
      assertThat(certify()).as(change.getKey()).isEqualTo(2);
      assertThat(said()).contains("refused: ", change.getKey());
    }
  }
}
