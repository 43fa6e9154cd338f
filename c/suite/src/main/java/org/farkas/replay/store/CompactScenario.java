package org.farkas.replay.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.json.JsonMembers;
import org.farkas.testcase.scenario.Scenario;
import org.farkas.testcase.scenario.ScenarioValue;
import org.jspecify.annotations.NullMarked;

/**
 * A scenario in the short form that teams commit; see {@code docs/internals/formats/scenarios.md}.
 */
@NullMarked
public final class CompactScenario {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
  private static final Pattern STEP =
      Pattern.compile("(?s)(?:([^\\s:<]+)<-)?(?:([^\\s:<]+)@)?(\\+|set |)(.*?)(?:#(\\w+))?");
  private static final Pattern INTEGER = Pattern.compile("0|-?[1-9]\\d{0,14}");

  /** In the order of {@link Scenario.Form}. */
  private static final List<String> FORMS = List.of("", "+", "set ");

  /** Stands for the name of the function under test. */
  private static final String UNIT = "~";

  private CompactScenario() {}

  public static JsonNode write(Scenario scenario, String unit) {
    ArrayNode all = NODES.arrayNode();
    scenario.operations().forEach(it -> all.add(step(it, unit)));
    ObjectNode rest = NODES.objectNode();
    rest.set("variables", values(scenario.variables()));
    rest.set("surroundings", values(scenario.surroundings()));
    rest.set("&", values(scenario.objects()));
    for (Scenario.StubAnswer each : scenario.stubs()) {
      ObjectNode answer = values(each.outputs());
      each.result().ifPresent(it -> answer.set("", value(it)));
      ArrayNode calls = rest.withObjectProperty("stubs").withArrayProperty(each.function());
      while (calls.size() < each.call()) {
        calls.addNull();
      }
      calls.add(answer);
    }
    scenario.failingAllocations().forEach(rest.putArray("failing")::add);
    rest.removeIf(JsonNode::isEmpty);
    ScenarioJson.write(scenario.stop(), rest);
    return rest.isEmpty() ? all : all.add(rest);
  }

  private static JsonNode step(Scenario.Operation operation, String unit) {
    SequencedMap<String, ScenarioValue> arguments = new LinkedHashMap<>(operation.arguments());
    StringBuilder head = new StringBuilder(operation.result().map(it -> it + "<-").orElse(""));
    if (arguments.get(Scenario.RECEIVER) instanceof ScenarioValue.Made it
        && !it.address()
        && arguments.firstEntry().getKey().equals(Scenario.RECEIVER)) {
      head.append(it.name()).append('@');
      arguments.remove(Scenario.RECEIVER);
    }
    head.append(FORMS.get(List.of(Scenario.Form.values()).indexOf(operation.form())))
        .append(shortened(operation.name(), unit))
        .append(operation.overload().isEmpty() ? "" : "#" + operation.overload());
    if (arguments.isEmpty() && operation.times() == 1) {
      return NODES.textNode(head.toString());
    }
    ArrayNode step = NODES.arrayNode().add(head.toString());
    if (List.copyOf(arguments.keySet())
        .equals(IntStream.rangeClosed(1, arguments.size()).mapToObj(String::valueOf).toList())) {
      values(arguments).forEach(step.addArray()::add);
    } else {
      step.add(values(arguments));
    }
    return operation.times() == 1 ? step : step.add(operation.times());
  }

  /** The function under test, and then the classes and namespaces around it. */
  private static List<String> scopes(String unit) {
    return Stream.iterate(
            unit, it -> !it.isEmpty(), it -> it.substring(0, Math.max(0, it.lastIndexOf("::"))))
        .toList();
  }

  private static String shortened(String name, String unit) {
    List<String> scopes = scopes(unit);
    return IntStream.range(0, scopes.size())
        .filter(i -> (name + "::").startsWith(scopes.get(i) + "::"))
        .mapToObj(i -> UNIT.repeat(i + 1) + name.substring(scopes.get(i).length()))
        .findFirst()
        .orElse(name);
  }

  private static String expanded(String name, String unit) {
    int depth = name.replaceFirst("::.*", "").length();
    return name.matches("~+(::.*)?")
        ? scopes(unit).stream().skip(depth - 1).findFirst().orElse("") + name.substring(depth)
        : name;
  }

  /** Empty if the node is no scenario. */
  public static Optional<Scenario> read(JsonNode node, String unit) {
    try {
      JsonNode rest = node.path(node.size() - 1);
      List<Scenario.StubAnswer> stubs = new ArrayList<>();
      rest.path("stubs")
          .forEachEntry(
              (function, calls) -> {
                for (int call = 0; call < calls.size(); call++) {
                  if (calls.path(call).isObject()) {
                    SequencedMap<String, ScenarioValue> outputs = named(calls.path(call));
                    stubs.add(
                        new Scenario.StubAnswer(
                            function, call, Optional.ofNullable(outputs.remove("")), outputs));
                  }
                }
              });
      return Optional.of(
              new Scenario(
                  node.valueStream()
                      .filter(it -> !it.isObject())
                      .map(it -> operation(it, unit))
                      .toList(),
                  named(rest.path("variables")),
                  named(rest.path("surroundings")),
                  named(rest.path("&")),
                  stubs,
                  rest.path("failing").valueStream().map(JsonNode::asInt).toList(),
                  ScenarioJson.stop(rest)))
          .filter(it -> !it.operations().isEmpty());
    } catch (JsonMembers.Damaged | IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  private static Scenario.Operation operation(JsonNode node, String unit) {
    Matcher step = STEP.matcher(node.path(0).asText(node.asText()));
    if (!step.matches()) {
      throw new IllegalArgumentException("not a step");
    }
    SequencedMap<String, ScenarioValue> arguments = named(node.path(1));
    for (int i = 0; node.path(1).has(i); i++) {
      arguments.put(String.valueOf(i + 1), readValue(node.path(1).path(i)));
    }
    Optional.ofNullable(step.group(2))
        .ifPresent(it -> arguments.putFirst(Scenario.RECEIVER, new ScenarioValue.Made(it, false)));
    return new Scenario.Operation(
        List.of(Scenario.Form.values()).get(FORMS.indexOf(step.group(3))),
        expanded(step.group(4), unit),
        arguments,
        Optional.ofNullable(step.group(1)),
        node.path(2).asInt(1),
        Objects.requireNonNullElse(step.group(5), ""));
  }

  private static ObjectNode values(Map<?, ScenarioValue> values) {
    ObjectNode node = NODES.objectNode();
    values.forEach((key, value) -> node.set(key.toString(), value(value)));
    return node;
  }

  private static JsonNode value(ScenarioValue value) {
    ArrayNode list = NODES.arrayNode();
    return switch (value) {
      case ScenarioValue.Scalar(String text) ->
          INTEGER.matcher(text).matches()
              ? NODES.numberNode(Long.parseLong(text))
              : NODES.textNode(text);
      case ScenarioValue.Null _ -> NODES.nullNode();
      case ScenarioValue.Text it -> list.add(it.text()).add(it.length());
      case ScenarioValue.Bytes it -> list.add(it.length()).add(it.hexadecimal());
      case ScenarioValue.Elements it -> list.add(it.length()).add(values(it.elements()));
      case ScenarioValue.Members it -> values(it.members());
      case ScenarioValue.Address it ->
          it.variable() || !(it.path() + it.type()).isEmpty()
              ? list.add(it.variable()).add(it.name()).add(it.path()).add(it.type())
              : NODES.textNode("&" + it.name());
      case ScenarioValue.Callback it -> NODES.textNode("@" + it.function());
      case ScenarioValue.Made it -> NODES.textNode((it.address() ? "^" : "=") + it.name());
      case ScenarioValue.Counter _ -> NODES.textNode("#");
      case ScenarioValue.Composed it -> list.add(it.form()).add(values(it.parts()));
    };
  }

  private static SequencedMap<String, ScenarioValue> named(JsonNode node) {
    SequencedMap<String, ScenarioValue> values = new LinkedHashMap<>();
    node.forEachEntry((name, value) -> values.put(name, readValue(value)));
    return values;
  }

  private static SortedMap<Long, ScenarioValue> indexed(JsonNode node) {
    SortedMap<Long, ScenarioValue> values = new TreeMap<>();
    named(node).forEach((index, value) -> values.put(Long.valueOf(index), value));
    return values;
  }

  private static ScenarioValue readValue(JsonNode node) {
    JsonNode first = node.path(0);
    JsonNode second = node.path(1);
    if (node.isObject()) {
      return new ScenarioValue.Members(named(node));
    } else if (!node.isArray()) {
      return node.isNull() || node.asText().isEmpty()
          ? new ScenarioValue.Null()
          : word(node.asText());
    } else if (first.isBoolean()) {
      return new ScenarioValue.Address(
          second.asText(), first.asBoolean(), node.path(2).asText(), node.path(3).asText());
    } else if (first.isTextual()) {
      return second.isObject()
          ? new ScenarioValue.Composed(first.asText(), indexed(second))
          : new ScenarioValue.Text(first.asText(), second.asLong());
    } else if (second.isObject()) {
      return new ScenarioValue.Elements(indexed(second), first.asLong());
    }
    return new ScenarioValue.Bytes(
        second.asText(), Math.max(first.asLong(), HexFormat.of().parseHex(second.asText()).length));
  }

  private static ScenarioValue word(String text) {
    return switch (text.charAt(0)) {
      case '&' -> new ScenarioValue.Address(text.substring(1), false, "", "");
      case '@' -> new ScenarioValue.Callback(text.substring(1));
      case '=', '^' -> new ScenarioValue.Made(text.substring(1), text.startsWith("^"));
      case '#' -> new ScenarioValue.Counter();
      default -> new ScenarioValue.Scalar(text);
    };
  }
}
