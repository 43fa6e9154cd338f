package org.farkas.app.jvm.kept;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.app.committed.ApiChanges;
import org.farkas.base.ContentHash;
import org.farkas.base.DebugLog;
import org.farkas.base.json.RecordJson;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.fakes.AnswerKey;
import org.farkas.jvm.agent.fakes.PartKind;
import org.farkas.jvm.agent.fakes.Style;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.JavaType;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Part;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Value;
import org.jspecify.annotations.NullMarked;

/** The scenario of a Java test; see {@code docs/internals/formats/scenarios.md}. */
@NullMarked
public record SequenceJson(Catalog catalog) {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  /** Stands for the class under test, and a leading dot for its package. */
  private static final String TOP = "~";

  private static final Map<String, Function<String, Object>> LITERALS =
      Map.of(
          "Long",
          Long::valueOf,
          "Short",
          Short::valueOf,
          "Byte",
          Byte::valueOf,
          "Double",
          Double::valueOf,
          "Float",
          Float::valueOf,
          "Character",
          it -> unescaped(it).charAt(0),
          "String",
          SequenceJson::unescaped);

  static Stream<JsonNode> rows(JsonNode scenario) {
    return scenario.has("rows") ? scenario.path("rows").valueStream() : Stream.of(scenario);
  }

  static String id(JsonNode scenario) {
    return new ContentHash().add(scenario.toString()).toString().substring(0, 12);
  }

  /** The scenario of a test with one row or more. */
  JsonNode write(List<Sequence> rows) {
    return rows.size() == 1
        ? write(rows.getFirst())
        : NODES
            .objectNode()
            .set("rows", NODES.arrayNode().addAll(rows.stream().map(this::write).toList()));
  }

  JsonNode write(Sequence sequence) {
    ArrayNode steps = NODES.arrayNode();
    for (Step step : sequence.steps()) {
      ArrayNode node = steps.addArray().add(name(step.operation()));
      step.arguments().forEach(it -> node.add(value(it, sequence)));
      ObjectNode more = NODES.objectNode();
      if (!step.type().equals(JavaType.of(step.operation().result()))) {
        more.set("type", type(step.type()));
      }
      for (int i = 0; i < step.parameters().size(); i++) {
        if (!step.parameters()
            .get(i)
            .equals(usualType(step.operation(), i, step.arguments().get(i), sequence))) {
          more.set(String.valueOf(i), type(step.parameters().get(i)));
        }
      }
      step.parts().forEach(it -> more.withArrayProperty("parts").add(part(it)));
      if (!more.isEmpty()) {
        node.add(more);
      }
    }
    return steps;
  }

  /** A test of another version of the code, for this one; empty if it does not fit. */
  public Optional<Sequence> taken(Sequence test, Catalog from) {
    return read(new SequenceJson(from).write(test));
  }

  /** Empty if the code no longer has one of its classes or members. */
  Optional<Sequence> read(JsonNode scenario) {
    try {
      Sequence sequence = new Sequence(new ArrayList<>());
      for (JsonNode node : scenario) {
        Operation operation = operation(node.path(0).asText());
        JsonNode more = node.path(node.size() - 1);
        List<Value> arguments =
            node.valueStream()
                .skip(1)
                .filter(it -> !it.isObject())
                .map(SequenceJson::readValue)
                .toList();
        List<JavaType> parameters =
            IntStream.range(0, arguments.size())
                .mapToObj(
                    i ->
                        more.has(String.valueOf(i))
                            ? readType(more.path(String.valueOf(i)))
                            : usualType(operation, i, arguments.get(i), sequence))
                .toList();
        sequence
            .steps()
            .add(
                new Step(
                    sequence.size(),
                    operation,
                    more.has("type")
                        ? readType(more.path("type"))
                        : JavaType.of(operation.result()),
                    parameters,
                    arguments,
                    more.path("parts").valueStream().map(this::readPart).toList()));
      }
      return Optional.of(sequence).filter(it -> !it.calls().isEmpty());
    } catch (NoSuchElementException
        | IllegalArgumentException
        | IndexOutOfBoundsException
        | LinkageError e) {
      DebugLog.log("a scenario does not fit: %s: %s", scenario, e);
      return Optional.empty();
    }
  }

  /** A scenario whose calls have today's names and parameters. */
  JsonNode followed(JsonNode scenario, List<ApiChanges.Match> changes) {
    JsonNode copy = scenario.deepCopy();
    for (JsonNode step : rows(copy).flatMap(JsonNode::valueStream).toList()) {
      for (ApiChanges.Match each : changes) {
        if (step.path(0).asText().equals(each.before().name()) && step instanceof ArrayNode call) {
          List<JsonNode> old = call.valueStream().skip(1).filter(it -> !it.isObject()).toList();
          int first = old.size() - each.before().slots().size();
          if (each.before().types().equals(each.now().types())) {
            call.set(0, each.now().name());
          } else if (first >= 0 && old.size() + 1 == call.size()) {
            call.removeAll()
                .add(each.now().name())
                .addAll(old.subList(0, first))
                .addAll(
                    each.arguments(
                        old.subList(first, old.size()),
                        i ->
                            RecordJson.tree(
                                each.now().slots().get(i).zero().replaceFirst(".* ", ""))));
          }
        }
      }
    }
    return copy;
  }

  private static JavaType usualType(
      Operation operation, int position, Value argument, Sequence sequence) {
    int index = position - (operation.hasReceiver() ? 1 : 0);
    if (argument instanceof Value.Reference made) {
      return sequence.step(made).type();
    } else if (index >= 0 && index < operation.parameters().size()) {
      return JavaType.of(operation.parameters().get(index));
    }
    return operation.owner().isArray()
        ? JavaType.of(operation.owner().getComponentType())
        : JavaType.Plain.STRING;
  }

  /** The class, the member with a hash of its parameters, and the kind unless it is a call. */
  String name(Operation operation) {
    Member member = operation.member();
    boolean call =
        operation.kind() == Messages.Kind.METHOD || operation.kind() == Messages.Kind.CONSTRUCTOR;
    return name(operation.owner())
        + (member == null ? "" : " " + name(member))
        + (call
            ? ""
            : " " + (operation.style().isOfClass() ? operation.style() : operation.kind()));
  }

  private String name(Member member) {
    List<String> types =
        member instanceof Executable code
            ? Stream.of(code.getParameterTypes()).map(this::name).toList()
            : List.of();
    return (member instanceof Constructor ? "new" : member.getName())
        + (types.isEmpty() ? "" : "#" + new ContentHash().add(types).toString().substring(0, 4));
  }

  String name(Class<?> type) {
    return type.getTypeName()
        .replaceFirst("^" + Pattern.quote(catalog.top().getName()) + "(?!\\w)", TOP)
        .replaceFirst("^" + Pattern.quote(catalog.top().getPackageName() + "."), ".");
  }

  private Class<?> readClass(String name) {
    if (name.endsWith("[]")) {
      return readClass(name.substring(0, name.length() - 2)).arrayType();
    }
    return Optional.<Class<?>>ofNullable(Class.forPrimitiveName(name))
        .or(
            () ->
                catalog.find(
                    (name.startsWith(".") ? catalog.top().getPackageName() : "")
                        + name.replace(TOP, catalog.top().getName())))
        .orElseThrow();
  }

  private Operation operation(String name) {
    Class<?> owner = readClass(name.replaceFirst(" .*", ""));
    if (name.matches("\\S+ (ARRAY|CONTAINER|CLASS)")) {
      return catalog
          .operations()
          .making(Messages.Kind.valueOf(name.replaceFirst(".* ", "")), owner);
    }
    if (name.matches("\\S+ (STATIC|CONSTRUCTION)")) {
      return catalog
          .classMocks()
          .of(owner, Style.valueOf(name.replaceFirst(".* ", "")))
          .orElseThrow();
    }
    return Stream.of(
            catalog.entryPoints().all(), catalog.operations().of(owner), catalog.fakesOf(owner))
        .flatMap(List::stream)
        .filter(it -> name(it).equals(name))
        .findFirst()
        .orElseThrow();
  }

  private String qualified(Member member) {
    return name(member.getDeclaringClass()) + " " + name(member);
  }

  private Member member(String name, boolean field) {
    Class<?> owner = readClass(name.replaceFirst(" .*", ""));
    return Stream.<Member>of(field ? owner.getDeclaredFields() : owner.getDeclaredMethods())
        .filter(it -> !it.isSynthetic() && qualified(it).equals(name))
        .findFirst()
        .orElseThrow();
  }

  private JsonNode part(Part part) {
    ArrayNode node = NODES.arrayNode().add(part.kind().name()).add(qualified(part.member()));
    AnswerKey key = part.key();
    if (key != null) {
      return node.add(key.position()).add(key.type()).add(key.text());
    }
    return part.callback() != null
        ? node.add(part.parameter()).add(qualified(part.function()))
        : part.parameter() > 0 ? node.add(part.parameter()) : node;
  }

  private Part readPart(JsonNode node) {
    PartKind kind = PartKind.valueOf(node.path(0).asText());
    Member member = member(node.path(1).asText(), kind == PartKind.FIELD);
    return node.has(4)
        ? new Part(
            kind,
            member,
            0,
            null,
            new AnswerKey(node.path(2).asInt(), node.path(3).asText(), node.path(4).asText()))
        : new Part(
            kind,
            member,
            node.path(2).asInt(),
            node.has(3) ? (Method) member(node.path(3).asText(), false) : null,
            null);
  }

  private JsonNode type(JavaType type) {
    return switch (type) {
      case JavaType.ArrayOf it -> NODES.arrayNode().add("[]").add(type(it.element()));
      case JavaType.Wildcard it ->
          NODES.arrayNode().add(it.lower() ? "-" : "+").add(type(it.bound()));
      case JavaType.Plain _, JavaType.Variable _ ->
          type.arguments().isEmpty()
              ? NODES.textNode(name(type.raw()))
              : NODES
                  .arrayNode()
                  .add(name(type.raw()))
                  .addAll(type.arguments().stream().map(this::type).toList());
    };
  }

  private JavaType readType(JsonNode node) {
    String head = node.path(0).asText();
    return switch (head) {
      case "" -> JavaType.of(readClass(node.asText()));
      case "[]" -> new JavaType.ArrayOf(readType(node.path(1)));
      case "+", "-" -> new JavaType.Wildcard(readType(node.path(1)), head.equals("-"));
      default ->
          new JavaType.Plain(
              readClass(head), node.valueStream().skip(1).map(this::readType).toList());
    };
  }

  private static JsonNode value(Value value, Sequence sequence) {
    if (value instanceof Value.Reference(int step)) {
      return NODES.arrayNode().add(sequence.indexOf(step));
    }
    Object literal = ((Value.Literal) value).value();
    return switch (literal) {
      case null -> NODES.nullNode();
      case Integer it -> NODES.numberNode(it);
      case Boolean it -> NODES.booleanNode(it);
      case String it when StandardCharsets.UTF_8.newEncoder().canEncode(it) -> NODES.textNode(it);
      case Number it -> NODES.arrayNode().add(it.getClass().getSimpleName()).add(it.toString());
      case Object it ->
          NODES
              .arrayNode()
              .add(it.getClass().getSimpleName())
              .add(
                  it.toString()
                      .chars()
                      .mapToObj(Integer::toHexString)
                      .collect(Collectors.joining(" ")));
    };
  }

  private static String unescaped(String codes) {
    return Stream.of(codes.split(" ", -1))
        .map(it -> Character.toString(Integer.parseInt(it, 16)))
        .collect(Collectors.joining());
  }

  private static Value readValue(JsonNode node) {
    if (node.isArray()) {
      return node.size() == 1
          ? new Value.Reference(node.path(0).asInt())
          : new Value.Literal(
              Optional.ofNullable(LITERALS.get(node.path(0).asText()))
                  .orElseThrow()
                  .apply(node.path(1).asText()));
    }
    return new Value.Literal(RecordJson.read(node, Object.class).orElse(null));
  }
}
