package org.farkas.report.json;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.farkas.base.DiagnosticException;
import org.farkas.model.OpenReason;
import org.jspecify.annotations.NullMarked;

/** The only reader of {@code result.json}. */
@NullMarked
public final class ResultReader {
  private static final ObjectMapper JSON =
      new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

  private ResultReader() {}

  /**
   * Reads the result in a unit's folder.
   *
   * @return empty if the folder has none
   * @throws DiagnosticException if it is unreadable, damaged, or of a newer format
   */
  public static Optional<StoredResult> read(Path folder) {
    Path file = folder.resolve(ResultJson.FILE_NAME);
    return Files.exists(file) ? Optional.of(result(tree(file))) : Optional.empty();
  }

  /**
   * Reads all members of a result.
   *
   * @throws DiagnosticException if it is unreadable, damaged, or of a newer format
   */
  public static JsonNode tree(Path file) {
    if (!(parse(file) instanceof ObjectNode root)) {
      throw damaged(file);
    }
    JsonNode format = root.path("format");
    if (!format.isInt() || format.intValue() < 1) {
      throw damaged(file);
    } else if (format.intValue() > ResultJson.FORMAT) {
      throw DiagnosticException.user(
          "result-too-new",
          "%s has format %d; this Farkas reads formats up to %d"
              .formatted(file, format.intValue(), ResultJson.FORMAT),
          "use the Farkas that wrote it, or generate the results again");
    }
    if (!root.path("items").isArray()) {
      throw damaged(file);
    }
    return root;
  }

  private static JsonNode parse(Path file) {
    try {
      return JSON.readTree(file.toFile());
    } catch (JsonProcessingException _) {
      throw damaged(file);
    } catch (IOException _) {
      throw DiagnosticException.user("file-unreadable", "can't read " + file, "");
    }
  }

  private static StoredResult result(JsonNode root) {
    return new StoredResult(
        root.path("format").intValue(),
        root.path("language").asText(),
        text(root.path("sourceHash")),
        text(root.path("unit").path("function")),
        root.path("items").valueStream().map(ResultReader::item).toList());
  }

  private static StoredResult.Item item(JsonNode item) {
    return new StoredResult.Item(
        item.path("id").asText(),
        text(item.path("key")),
        text(item.path("function")),
        item.path("text").asText(),
        item.path("outcome").asText(),
        item.path("verdict").asText().equals("infeasible"),
        item.path("tests").valueStream().map(JsonNode::asText).toList(),
        item.path("byExistingTests").asBoolean(),
        item.path("assumptions").valueStream().map(JsonNode::asText).toList(),
        OpenReason.Kind.labelled(item.path("reasonKind").asText()));
  }

  private static Optional<String> text(JsonNode node) {
    return Optional.ofNullable(node.textValue());
  }

  private static DiagnosticException damaged(Path file) {
    return DiagnosticException.user(
        "suite-damaged", "the results in " + file + " are damaged", "generate them again");
  }
}
