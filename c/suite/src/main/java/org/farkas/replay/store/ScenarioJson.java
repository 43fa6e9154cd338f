package org.farkas.replay.store;

import static org.farkas.base.json.JsonMembers.flag;
import static org.farkas.base.json.JsonMembers.index;
import static org.farkas.base.json.JsonMembers.list;
import static org.farkas.base.json.JsonMembers.longNumber;
import static org.farkas.base.json.JsonMembers.string;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.farkas.base.json.JsonMembers.Damaged;
import org.farkas.testcase.Stop;
import org.farkas.testcase.scenario.Scenario;
import org.farkas.testcase.scenario.ScenarioValue;
import org.jspecify.annotations.NullMarked;

/** A scenario in JSON; see {@code docs/internals/formats/inputs.md}. Empty members are left out. */
@NullMarked
final class ScenarioJson {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  /** The first of these members that a value has tells its kind. */
  private static final List<String> KINDS =
      List.of(
          "text",
          "bytes",
          "length",
          "object",
          "variable",
          "function",
          "result",
          "addressOfResult",
          "counter",
          "form");

  private ScenarioJson() {}

  static ObjectNode write(Scenario scenario) {
    ObjectNode node = NODES.objectNode().put("id", scenario.id());
    ArrayNode operations = node.putArray("operations");
    for (Scenario.Operation each : scenario.operations()) {
      ObjectNode operation = operations.addObject().put(key(each.form()), each.name());
      put(operation, "arguments", each.arguments());
      each.result().ifPresent(name -> operation.put("result", name));
      if (!each.overload().isEmpty()) {
        operation.put("overload", each.overload());
      }
      if (each.times() != 1) {
        operation.put("times", each.times());
      }
    }
    put(node, "variables", scenario.variables());
    put(node, "surroundings", scenario.surroundings());
    put(node, "objects", scenario.objects());
    for (Scenario.StubAnswer each : scenario.stubs()) {
      ObjectNode answer =
          node.withArrayProperty("stubs")
              .addObject()
              .put("function", each.function())
              .put("call", each.call());
      each.result().ifPresent(result -> answer.set("result", value(result)));
      put(answer, "outputs", each.outputs());
    }
    scenario
        .failingAllocations()
        .forEach(each -> node.withArrayProperty("failingAllocations").add(each));
    write(scenario.stop(), node);
    return node;
  }

  static Scenario read(JsonNode node) {
    return new Scenario(
        list(node, "operations", ScenarioJson::operation),
        named(node, "variables"),
        named(node, "surroundings"),
        named(node, "objects"),
        node.has("stubs") ? list(node, "stubs", ScenarioJson::answer) : List.of(),
        node.has("failingAllocations")
            ? list(node, "failingAllocations", JsonNode::intValue)
            : List.of(),
        stop(node));
  }

  static void write(Stop stop, ObjectNode node) {
    if (stop.stubCall() > 0) {
      node.put("stopInStubCall", stop.stubCall());
    }
    if (stop.timer()) {
      node.put("stopWhenIdle", true);
    }
  }

  static Stop stop(JsonNode node) {
    return new Stop(
        node.has("stopInStubCall") ? index(node, "stopInStubCall") : 0,
        node.has("stopWhenIdle") && flag(node, "stopWhenIdle"));
  }

  private static String key(Scenario.Form form) {
    return form.name().toLowerCase(Locale.ROOT);
  }

  private static Scenario.Operation operation(JsonNode node) {
    Scenario.Form form =
        Stream.of(Scenario.Form.values())
            .filter(each -> node.has(key(each)))
            .findFirst()
            .orElse(Scenario.Form.CALL);
    return new Scenario.Operation(
        form,
        string(node, key(form)),
        named(node, "arguments"),
        Optional.ofNullable(node.get("result")).map(JsonNode::asText),
        node.has("times") ? index(node, "times") : 1,
        node.path("overload").asText());
  }

  private static Scenario.StubAnswer answer(JsonNode node) {
    return new Scenario.StubAnswer(
        string(node, "function"),
        index(node, "call"),
        Optional.ofNullable(node.get("result")).map(ScenarioJson::readValue),
        named(node, "outputs"));
  }

  private static SequencedMap<String, ScenarioValue> named(JsonNode node, String member) {
    SequencedMap<String, ScenarioValue> values = new LinkedHashMap<>();
    node.path(member).forEachEntry((name, value) -> values.put(name, readValue(value)));
    return values;
  }

  private static SortedMap<Long, ScenarioValue> indexed(JsonNode node, String member) {
    SortedMap<Long, ScenarioValue> values = new TreeMap<>();
    named(node, member)
        .forEach(
            (index, value) -> {
              if (!index.matches("\\d{1,18}")) {
                throw new Damaged("an index in '" + member + "' is not a number");
              }
              values.put(Long.valueOf(index), value);
            });
    return values;
  }

  private static ScenarioValue readValue(JsonNode node) {
    if (node.isValueNode()) {
      return node.isNull() ? new ScenarioValue.Null() : new ScenarioValue.Scalar(node.asText());
    }
    String kind = KINDS.stream().filter(node::has).findFirst().orElse("members");
    return switch (kind) {
      case "text" -> new ScenarioValue.Text(string(node, kind), longNumber(node, "length"));
      case "bytes" -> {
        byte[] bytes = SuiteFromJson.bytes(string(node, kind), kind);
        if (bytes.length > longNumber(node, "length")) {
          throw new Damaged("'bytes' is longer than 'length'");
        }
        yield new ScenarioValue.Bytes(string(node, kind), longNumber(node, "length"));
      }
      case "length" ->
          new ScenarioValue.Elements(indexed(node, "elements"), longNumber(node, kind));
      case "object", "variable" ->
          new ScenarioValue.Address(
              string(node, kind),
              kind.equals("variable"),
              node.path("path").asText(),
              node.path("type").asText());
      case "function" -> new ScenarioValue.Callback(string(node, kind));
      case "result", "addressOfResult" ->
          new ScenarioValue.Made(string(node, kind), !kind.equals("result"));
      case "counter" -> new ScenarioValue.Counter();
      case "form" -> new ScenarioValue.Composed(string(node, kind), indexed(node, "parts"));
      default -> new ScenarioValue.Members(named(node, kind));
    };
  }

  private static ObjectNode put(ObjectNode node, String member, Map<?, ScenarioValue> values) {
    values.forEach(
        (key, value) -> node.withObjectProperty(member).set(key.toString(), value(value)));
    return node;
  }

  private static JsonNode value(ScenarioValue value) {
    ObjectNode node = NODES.objectNode();
    return switch (value) {
      case ScenarioValue.Scalar it -> NODES.textNode(it.text());
      case ScenarioValue.Null _ -> NODES.nullNode();
      case ScenarioValue.Text it -> node.put("text", it.text()).put("length", it.length());
      case ScenarioValue.Bytes it -> node.put("bytes", it.hexadecimal()).put("length", it.length());
      case ScenarioValue.Elements it ->
          put(node.put("length", it.length()), "elements", it.elements());
      case ScenarioValue.Members it -> put(node, "members", it.members());
      case ScenarioValue.Address it -> {
        node.put(it.variable() ? "variable" : "object", it.name());
        if (!it.type().isEmpty()) {
          node.put("type", it.type());
        }
        yield it.path().isEmpty() ? node : node.put("path", it.path());
      }
      case ScenarioValue.Callback it -> node.put("function", it.function());
      case ScenarioValue.Made it ->
          node.put(it.address() ? "addressOfResult" : "result", it.name());
      case ScenarioValue.Counter _ -> node.put("counter", true);
      case ScenarioValue.Composed it -> put(node.put("form", it.form()), "parts", it.parts());
    };
  }
}
