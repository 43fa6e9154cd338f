package org.farkas.replay.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Locale;
import java.util.Map;
import org.farkas.testcase.scenario.Scenario;
import org.farkas.testcase.scenario.ScenarioValue;
import org.jspecify.annotations.NullMarked;

/** Writes a scenario; see {@code docs/internals/formats/inputs.md}. Empty members are left out. */
@NullMarked
final class ScenarioJson {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  private ScenarioJson() {}

  static ObjectNode write(Scenario scenario) {
    ObjectNode node = NODES.objectNode();
    ArrayNode operations = node.putArray("operations");
    for (Scenario.Operation each : scenario.operations()) {
      ObjectNode operation =
          operations.addObject().put(each.form().name().toLowerCase(Locale.ROOT), each.name());
      put(operation, "arguments", each.arguments());
      each.result().ifPresent(name -> operation.put("result", name));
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
    return node;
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
