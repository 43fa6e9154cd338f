package org.farkas.certificate.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.farkas.base.json.JsonMembers;
import org.farkas.base.json.JsonText;
import org.farkas.base.json.RecordJson;
import org.farkas.certificate.ProofHint;
import org.jspecify.annotations.NullMarked;

/**
 * A {@link ProofHint} as one line of JSON; see {@code docs/internals/formats/scenarios.md}. The
 * line stands in the section of a function, and leaves out that function's name.
 */
@NullMarked
public final class ProofHintJson {
  private ProofHintJson() {}

  public static String write(ProofHint hint, String function) {
    return RecordJson.tree(JsonText.of(json -> write(json, hint, function))).toString();
  }

  private static void write(JsonGenerator json, ProofHint hint, String function)
      throws IOException {
    String own = function + ":";
    json.writeStartObject();
    RecordJson.write(
        json,
        "targets",
        hint.targets().stream()
            .map(it -> it.startsWith(own) ? it.substring(function.length()) : it)
            .toList());
    if (!hint.entry().equals(function)) {
      json.writeStringField("entry", hint.entry());
    }
    CertificateJson.argument(json, hint.argument());
    json.writeEndObject();
  }

  /** Empty if the line is damaged, or has a kind of proof that this version does not know. */
  public static Optional<ProofHint> read(String text, String function) {
    JsonNode line = RecordJson.tree(text);
    try {
      List<String> targets =
          CertificateReader.strings(line, "targets").stream()
              .map(it -> it.startsWith(":") ? function + it : it)
              .toList();
      return Optional.of(
          new ProofHint(
              line.path("entry").asText(function), targets, CertificateReader.argument(line)));
    } catch (JsonMembers.Damaged | IllegalArgumentException | NullPointerException _) {
      return Optional.empty();
    }
  }
}
