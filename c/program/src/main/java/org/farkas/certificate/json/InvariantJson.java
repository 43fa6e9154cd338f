package org.farkas.certificate.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.base.json.JsonMembers;
import org.farkas.base.json.JsonText;
import org.farkas.base.json.RecordJson;
import org.farkas.certificate.Certificate;
import org.farkas.certificate.StateVariable;
import org.farkas.ir.CodePoint;

/** Invariants in certificates; see {@code docs/internals/formats/certificate.md}. */
final class InvariantJson {
  private static final Pattern POINT = Pattern.compile("(.+):(\\d{1,9}):(\\d{1,9})");

  private InvariantJson() {}

  static void write(JsonGenerator json, Certificate.Invariant invariant) throws IOException {
    json.writeObjectFieldStart(invariant.method().label());
    json.writeObjectFieldStart("variables");
    for (Map.Entry<String, StateVariable> each : invariant.variables().entrySet()) {
      write(json, each.getKey(), each.getValue());
    }
    json.writeEndObject();
    RecordJson.write(json, "definitions", invariant.definitions());
    JsonText.objects(
        json,
        "facts",
        invariant.facts(),
        fact -> {
          write(json, "stack", fact.stack());
          json.writeStringField("holds", fact.holds());
        });
    json.writeEndObject();
  }

  private static void write(JsonGenerator json, String name, StateVariable variable)
      throws IOException {
    json.writeObjectFieldStart(name);
    switch (variable) {
      case StateVariable.Register(List<CodePoint> callers, int index) -> {
        write(json, "callers", callers);
        json.writeNumberField("register", index);
      }
      case StateVariable.Condition(List<CodePoint> callers, int id) -> {
        write(json, "callers", callers);
        json.writeNumberField("condition", id);
      }
      case StateVariable.Address(String symbol) -> json.writeStringField("symbol", symbol);
      case StateVariable.Cell(StateVariable.Area area, String address) -> {
        region(json, area);
        json.writeStringField("address", address);
      }
    }
    json.writeEndObject();
  }

  private static void write(JsonGenerator json, String name, List<CodePoint> points)
      throws IOException {
    RecordJson.write(json, name, points.stream().map(CodePoint::toString).toList());
  }

  private static void region(JsonGenerator json, StateVariable.Area area) throws IOException {
    switch (area) {
      case StateVariable.Unnamed unnamed ->
          json.writeStringField("region", unnamed.name().toLowerCase(Locale.ROOT));
      case StateVariable.Typed(StateVariable.Area within, int type) -> {
        region(json, within);
        json.writeNumberField("type", type);
      }
      case StateVariable object -> write(json, "region", object);
    }
  }

  static Certificate.Invariant read(Certificate.Method method, JsonNode node) {
    SequencedMap<String, StateVariable> variables = new LinkedHashMap<>();
    JsonNode listed = JsonMembers.member(node, "variables");
    JsonMembers.names(listed, "variables")
        .forEach(name -> variables.put(name, variable(listed.get(name))));
    return new Certificate.Invariant(
        method,
        variables,
        CertificateReader.strings(node, "definitions"),
        JsonMembers.list(
            node,
            "facts",
            fact ->
                new Certificate.Fact(points(fact, "stack"), JsonMembers.string(fact, "holds"))));
  }

  private static StateVariable variable(JsonNode node) {
    if (node.has("register")) {
      return new StateVariable.Register(
          points(node, "callers"), JsonMembers.number(node, "register"));
    }
    if (node.has("condition")) {
      return new StateVariable.Condition(
          points(node, "callers"), JsonMembers.number(node, "condition"));
    }
    if (node.has("symbol")) {
      return new StateVariable.Address(JsonMembers.string(node, "symbol"));
    }
    StateVariable.Area area = area(JsonMembers.member(node, "region"));
    return new StateVariable.Cell(
        node.has("type") ? new StateVariable.Typed(area, JsonMembers.number(node, "type")) : area,
        JsonMembers.string(node, "address"));
  }

  private static StateVariable.Area area(JsonNode node) {
    if (node.isTextual()) {
      return StateVariable.Unnamed.valueOf(node.textValue().toUpperCase(Locale.ROOT));
    }
    if (variable(node) instanceof StateVariable.Area object) {
      return object;
    }
    throw new JsonMembers.Damaged("a 'region' is not the address of an object");
  }

  private static List<CodePoint> points(JsonNode node, String name) {
    return JsonMembers.list(
        node,
        name,
        each -> {
          Matcher parts = POINT.matcher(each.asText());
          if (!parts.matches()) {
            throw new JsonMembers.Damaged(
                "'%s' is not a location in the code".formatted(each.asText()));
          }
          return new CodePoint(
              parts.group(1), Integer.parseInt(parts.group(2)), Integer.parseInt(parts.group(3)));
        });
  }
}
