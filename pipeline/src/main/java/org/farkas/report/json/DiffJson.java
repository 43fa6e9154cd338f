package org.farkas.report.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.farkas.base.DiagnosticException;
import org.farkas.base.json.JsonText;
import org.farkas.base.json.RecordJson;
import org.farkas.report.DiffReport;
import org.farkas.report.DiffReport.Compared;
import org.farkas.report.DiffReport.Verdict;
import org.jspecify.annotations.NullMarked;

/** Writes {@code diff.json}; see {@code docs/formats/diff.schema.json}. */
@NullMarked
public final class DiffJson {
  public static final String FILE_NAME = "diff.json";

  private DiffJson() {}

  public static String of(DiffReport report) {
    return JsonText.of(
        json -> {
          json.writeStartObject();
          json.writeNumberField("format", 1);
          json.writeStringField("old", report.old());
          JsonText.objects(json, "functions", report.functions(), it -> function(json, it));
          RecordJson.write(json, "added", report.added());
          RecordJson.write(json, "notCompared", report.notCompared());
          RecordJson.write(json, "errors", report.errors());
          json.writeEndObject();
        });
  }

  /** The functions that a stored result has proved the same, by their certificates. */
  public static Map<String, List<String>> proved(Path file) {
    JsonNode functions = RecordJson.tree(file).path("functions");
    if (!functions.isArray()) {
      throw DiagnosticException.user(
          "file-unreadable", file + " is damaged", "run farkas diff again");
    }
    return functions
        .valueStream()
        .filter(
            it ->
                it.path("verdict").asText().equals(Verdict.SAME.toString())
                    && !it.path("file").asText().endsWith(".java"))
        .collect(
            Collectors.groupingBy(
                it -> it.path("certificate").asText(),
                TreeMap::new,
                Collectors.mapping(it -> it.path("name").asText(), Collectors.toList())));
  }

  private static void function(JsonGenerator json, Compared function) throws IOException {
    json.writeStringField("name", function.name());
    json.writeStringField("file", function.place().file());
    json.writeNumberField("line", function.place().line());
    json.writeStringField("verdict", function.verdict().toString());
    json.writeStringField("reason", function.reason());
    json.writeStringField("certificate", function.certificate());
    for (Map.Entry<String, Long> each : function.counts().entrySet()) {
      json.writeNumberField(each.getKey(), each.getValue());
    }
    JsonText.objects(
        json,
        "differences",
        function.differences(),
        it -> {
          json.writeStringField("kind", it.kind().toString());
          json.writeStringField("input", it.input());
          json.writeStringField("what", it.what());
          json.writeStringField("was", it.was());
          json.writeStringField("now", it.now());
          json.writeStringField("test", it.test());
        });
  }
}
