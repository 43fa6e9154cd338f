package org.farkas.base.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.farkas.base.Background;
import org.jspecify.annotations.NullMarked;

/** Stores records of plain values as JSON. */
@NullMarked
public final class RecordJson {
  /**
   * Keeps no table of member names, because inputs are members and may be very many. The result of
   * a campaign's task is one string, and can exceed the default limit.
   */
  private static final ObjectMapper JSON =
      JsonMapper.builder(
              JsonFactory.builder()
                  .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
                  .streamReadConstraints(
                      StreamReadConstraints.builder().maxStringLength(Integer.MAX_VALUE).build())
                  .build())
          .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
          .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
          .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
          .build();

  private RecordJson() {}

  /** Inspects record classes in another thread, which makes their first writing much quicker. */
  public static void prepareToWrite(List<Class<? extends Record>> types) {
    var _ = Background.start("JSON writers", () -> types.stream().map(JSON::writerFor).toList());
  }

  public static String write(Record value) {
    return JsonText.of(json -> JSON.writeValue(json, value));
  }

  /** A record in one line, without spaces. */
  public static String line(Record value) {
    try {
      return JSON.writeValueAsString(value);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Writes a record, an enum constant or a list of them as a member of an object. */
  public static void write(JsonGenerator json, String member, Object value) throws IOException {
    json.writeFieldName(member);
    JSON.writeValue(json, value);
  }

  /** Writes a tree. */
  public static void write(JsonGenerator json, JsonNode tree) throws IOException {
    JSON.writeTree(json, tree);
  }

  /** Such a value as a tree. */
  public static JsonNode node(Object value) {
    return JSON.valueToTree(value);
  }

  /** Reads text that {@link #write} made in the same version of Farkas. */
  public static <T extends Record> T parse(String text, Class<T> type) {
    try {
      return JSON.readValue(text, type);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Empty if the file is missing, damaged or of another form: a cache is then rebuilt. */
  public static <T extends Record> Optional<T> read(Path file, Class<T> type) {
    return read(tree(file), type);
  }

  /** Empty if the node is missing, null or of another form. */
  public static <T> Optional<T> read(JsonNode node, Class<T> type) {
    try {
      return node.isMissingNode()
          ? Optional.empty()
          : Optional.ofNullable(JSON.treeToValue(node, type));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /** Any JSON text; a missing node if it is not valid. */
  public static JsonNode tree(String text) {
    try {
      return JSON.readTree(text);
    } catch (IOException _) {
      return MissingNode.getInstance();
    }
  }

  /** Any JSON file; a missing node if it cannot be read. */
  public static JsonNode tree(Path file) {
    try {
      return Files.isRegularFile(file) ? JSON.readTree(file.toFile()) : MissingNode.getInstance();
    } catch (IOException _) {
      return MissingNode.getInstance();
    }
  }
}
