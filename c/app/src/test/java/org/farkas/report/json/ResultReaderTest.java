package org.farkas.report.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.farkas.base.SourceSpan;
import org.farkas.model.Assumption;
import org.farkas.model.OpenReason;
import org.farkas.report.ReportSketch;
import org.farkas.trace.SourceSketch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ResultReaderTest {
  @TempDir Path folder;

  private final String written =
      ResultJson.write(
          ReportSketch.mcdc(new SourceSketch().decision("a && b"))
              .run(5, "b0 c0+ c1+ e0+")
              .open("c0.false", new OpenReason.SolverUnknown("too hard"), SourceSpan.UNKNOWN)
              .infeasible(
                  "c1.false",
                  "exhaustion-1",
                  new Assumption(Assumption.Kind.RANGE, "x", "0..9", true))
              .build());

  private StoredResult read(String text) throws IOException {
    Files.writeString(folder.resolve("result.json"), text);
    return ResultReader.read(folder).orElseThrow();
  }

  @Test
  void whatIsWrittenIsReadAgain() throws IOException {
    StoredResult result = read(written);

    assertThat(result.format()).isEqualTo(1);
    assertThat(result.language()).isEqualTo("c");
    assertThat(result.sourceHash()).contains("0".repeat(64));
    assertThat(result.function()).contains("f");
    assertThat(result.items().get(0).tests()).containsExactly("test_01");
    assertThat(result.items().get(1).key().orElseThrow()).endsWith("sketch.c:f:d0.c0.false");
    assertThat(result.items().get(1).function()).contains("f");
    assertThat(result.items().get(3).infeasible()).isTrue();
    assertThat(result.items().get(3).assumptions())
        .containsExactly("range of x: 0..9 (fixed by the user)");
    assertThat(result.items())
        .map(item -> item.reasonKind().orElse(null))
        .containsExactly(null, OpenReason.Kind.SOLVER_UNKNOWN, null, null);
  }

  @Test
  void aResultThatAWindowsEditorSavedIsTheSame() throws IOException {
    assertThat(read("\uFEFF" + written.replace("\n", "\r\n"))).isEqualTo(read(written));
  }

  @Test
  void aNewerFormatIsRefused() {
    assertThatThrownBy(() -> read(written.replace("\"format\" : 1", "\"format\" : 2")))
        .isInstanceOfSatisfying(
            DiagnosticException.class,
            e -> assertThat(e.diagnostic().code()).isEqualTo("result-too-new"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "{",
        "[]",
        "{}",
        "{\"items\": []}",
        "{\"items\": []} >>>>>>> theirs",
        "{\"format\": \"one\"}",
        "{\"format\": 0}"
      })
  void aDamagedFileIsNamed(String text) {
    assertThatThrownBy(() -> read(text))
        .isInstanceOf(DiagnosticException.class)
        .hasMessageContaining("result.json are damaged");
  }

  @Test
  void aFolderMayHaveNoResult() {
    assertThat(ResultReader.read(folder)).isEmpty();
  }

  /** The schemas are the only documentation of most members. */
  @ParameterizedTest
  @ValueSource(strings = {"result", "project"})
  void theSchemaDescribesEveryMember(String name) throws IOException {
    Path file = Path.of("../../docs/formats/" + name + ".schema.json");
    assertThat(objectsIn(new ObjectMapper().readTree(file.toFile())))
        .flatMap(JsonNode::properties)
        .isNotEmpty()
        .allMatch(member -> member.getValue().hasNonNull("description"));
  }

  /** The {@code properties} of all objects in a schema, at any depth. */
  private static List<JsonNode> objectsIn(JsonNode schema) {
    return schema.findValues("properties").stream()
        .flatMap(each -> Stream.concat(Stream.of(each), objectsIn(each).stream()))
        .toList();
  }

  @Test
  void theSchemaHasNoKeyTwice() throws IOException {
    JsonNode schema =
        new ObjectMapper()
            .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
            .readTree(Path.of("../../docs/formats/result.schema.json").toFile());
    assertThat(schema.at("/properties/precondition/type").asText()).isEqualTo("string");
  }
}
