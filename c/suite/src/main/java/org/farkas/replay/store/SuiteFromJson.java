package org.farkas.replay.store;

import static org.farkas.base.json.JsonMembers.constant;
import static org.farkas.base.json.JsonMembers.flag;
import static org.farkas.base.json.JsonMembers.index;
import static org.farkas.base.json.JsonMembers.list;
import static org.farkas.base.json.JsonMembers.longNumber;
import static org.farkas.base.json.JsonMembers.member;
import static org.farkas.base.json.JsonMembers.string;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.farkas.base.json.JsonMembers.Damaged;
import org.farkas.model.RunEnd;
import org.farkas.source.CType;
import org.farkas.source.CallSequence;
import org.farkas.source.RepeatedCalls;
import org.farkas.source.VolatileReads;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerSlot;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.ShapeGuess;
import org.farkas.testcase.StubCall;

/** Rebuilds a suite from its JSON; see {@link SuiteToJson}. */
final class SuiteFromJson {
  private static final int MAX_OBJECT_BYTES = 64 << 20;

  private TypesFromJson types;
  private List<InputLayout> layouts;

  StoredSuite suite(JsonNode node) {
    if (!node.isObject() || longNumber(node, "format") != SuiteStore.FORMAT) {
      throw new Damaged("its format is not " + SuiteStore.FORMAT);
    }
    types = new TypesFromJson(list(node, "types", type -> type));
    layouts = list(node, "layouts", this::layout);
    SortedMap<String, String> settings = new TreeMap<>();
    JsonNode given = member(node, "settings");
    given.forEachEntry((name, _) -> settings.put(name, string(given, name)));
    return new StoredSuite(
        string(node, "function"),
        path(string(node, "file")),
        string(node, "sourceHash"),
        list(node, "flags", JsonNode::asText),
        settings,
        list(node, "tests", this::test));
  }

  private Path path(String text) {
    try {
      return Path.of(text);
    } catch (InvalidPathException _) {
      throw new Damaged("'file' is not a path");
    }
  }

  private StoredTest test(JsonNode node) {
    int layout = index(node, "layout");
    if (layout < 0 || layout >= layouts.size()) {
      throw new Damaged("there is no layout " + layout);
    }
    List<InputObject> dynamic = list(node, "dynamicObjects", this::object);
    List<ObjectValue> values = list(node, "values", this::value);
    InputLayout own = layouts.get(layout);
    checkSizes(own.objects(), values, 0);
    checkSizes(dynamic, values, own.objects().size());
    if (values.size() != own.objects().size() + dynamic.size()) {
      throw new Damaged("a test has values for an unknown object");
    }
    List<StubCall> calls = list(node, "stubCalls", this::stubCall);
    checkReferences(values, calls);
    InputVector inputs =
        new InputVector(
            own,
            dynamic,
            values,
            calls,
            list(node, "failingAllocations", JsonNode::intValue),
            ScenarioJson.stop(node));
    RunEnd end = new RunEnd(constant(node, "end", RunEnd.Kind.class), index(node, "code"));
    Optional<StoredResults> results = Optional.ofNullable(node.get("results")).map(this::results);
    return new StoredTest(
        string(node, "id"),
        inputs,
        end,
        results,
        Optional.ofNullable(node.get("scenario")).map(ScenarioJson::read));
  }

  private StoredResults results(JsonNode node) {
    SortedMap<String, StoredResults.Value> values = new TreeMap<>();
    for (Map.Entry<String, JsonNode> each : node.properties()) {
      BitSet skipped = new BitSet();
      for (JsonNode offset : each.getValue().path("skipped")) {
        if (!offset.canConvertToInt() || offset.intValue() < 0) {
          throw new Damaged("'skipped' contains an invalid offset");
        }
        skipped.set(offset.intValue());
      }
      values.put(each.getKey(), new StoredResults.Value(string(each.getValue(), "value"), skipped));
    }
    return new StoredResults(values);
  }

  private void checkSizes(List<InputObject> objects, List<ObjectValue> values, int first) {
    for (int i = 0; i < objects.size(); i++) {
      boolean fits =
          first + i < values.size()
              && objects.get(i).id() == first + i
              && values.get(first + i).sizeBytes() == objects.get(i).sizeBytes();
      if (!fits) {
        throw new Damaged("object " + (first + i) + " of a test has no valid value");
      }
    }
  }

  private void checkReferences(List<ObjectValue> values, List<StubCall> calls) {
    List<Integer> objects = new ArrayList<>();
    for (ObjectValue value : values) {
      for (PointerTarget target : value.pointers().values()) {
        if (target instanceof PointerTarget.Into into) {
          objects.add(into.object());
        }
      }
      boolean inside =
          value.pointers().keySet().stream()
              .allMatch(offset -> offset >= 0 && offset <= value.sizeBytes() - Integer.BYTES);
      if (!inside) {
        throw new Damaged("a pointer is outside its object");
      }
    }
    for (StubCall call : calls) {
      call.result().ifPresent(objects::add);
      objects.addAll(call.outputs().values());
    }
    if (!objects.stream().allMatch(object -> object >= 0 && object < values.size())) {
      throw new Damaged("an entry refers to an object that does not exist");
    }
  }

  static byte[] bytes(String hexadecimal, String member) {
    try {
      return HexFormat.of().parseHex(hexadecimal);
    } catch (IllegalArgumentException _) {
      throw new Damaged("'" + member + "' is not hexadecimal");
    }
  }

  private void put(String hexadecimal, String member, long offset, byte[] bytes) {
    byte[] used = bytes(hexadecimal, member);
    if (offset < 0 || offset > bytes.length - used.length) {
      throw new Damaged("'" + member + "' is longer than 'size'");
    }
    System.arraycopy(used, 0, bytes, (int) offset, used.length);
  }

  private ObjectValue value(JsonNode node) {
    int size = index(node, "size");
    if (size < 0 || size > MAX_OBJECT_BYTES) {
      throw new Damaged("an object of " + size + " bytes");
    }
    byte[] bytes = new byte[size];
    put(string(node, "bytes"), "bytes", 0, bytes);
    node.path("blocks")
        .forEachEntry((at, block) -> put(block.asText(), "blocks", offset(at), bytes));
    SortedMap<Long, PointerTarget> pointers = new TreeMap<>();
    member(node, "pointers").forEachEntry((at, to) -> pointers.put(offset(at), target(to)));
    return new ObjectValue(bytes, pointers);
  }

  private Long offset(String text) {
    try {
      return Long.valueOf(text);
    } catch (NumberFormatException _) {
      throw new Damaged("a pointer's offset is not a number");
    }
  }

  private PointerTarget target(JsonNode node) {
    String to = string(node, "to");
    return switch (to) {
      case "null" -> new PointerTarget.Null();
      case "object" -> new PointerTarget.Into(index(node, "object"), longNumber(node, "offset"));
      case "function" -> new PointerTarget.Function(string(node, "name"));
      case "variable" ->
          new PointerTarget.Variable(string(node, "name"), longNumber(node, "offset"));
      case "number" -> new PointerTarget.Raw(longNumber(node, "number"));
      case "elsewhere" -> new PointerTarget.Elsewhere();
      case "beyond" -> new PointerTarget.Beyond();
      case "bytes" -> new PointerTarget.Number();
      default -> throw new Damaged("a pointer can't point to '" + to + "'");
    };
  }

  private StubCall stubCall(JsonNode node) {
    SortedMap<Integer, Integer> outputs = new TreeMap<>();
    JsonNode objects = member(node, "outputs");
    objects.forEachEntry(
        (key, _) -> outputs.put(Math.toIntExact(offset(key)), index(objects, key)));
    return new StubCall(
        string(node, "function"),
        index(node, "call"),
        node.has("result") ? Optional.of(index(node, "result")) : Optional.empty(),
        outputs);
  }

  private InputLayout layout(JsonNode node) {
    int calls = node.has("calls") ? index(node, "calls") : 1;
    if (calls < 1 || calls > CallSequence.MOST_CALLS) {
      throw new Damaged("there are no tests of " + calls + " calls");
    }
    String function = string(node, "function");
    String run =
        node.has("preparation")
            ? PreparationJson.read(function, node.get("preparation")).name()
            : node.path("repeated").asBoolean(false)
                ? RepeatedCalls.nameOf(function)
                : CallSequence.nameOf(function, calls);
    return new InputLayout(
        node.path("instrumented").asBoolean(false) ? VolatileReads.nameOf(run) : run,
        list(node, "objects", this::object),
        index(node, "maxStubDepth"),
        node.path("openedCapacity").asLong(ShapeGuess.FIRST.inputCapacity()),
        stubCapacities(node.path("stubCapacities")),
        SummaryJson.read(node.path("stubs")),
        node.path("faithfulStubs").asBoolean(false));
  }

  private static Map<String, Long> stubCapacities(JsonNode node) {
    Map<String, Long> result = new HashMap<>();
    node.properties().forEach(each -> result.put(each.getKey(), each.getValue().asLong()));
    return result;
  }

  private InputObject object(JsonNode node) {
    return new InputObject(
        index(node, "id"),
        origin(member(node, "origin")),
        string(node, "name"),
        types.type(node, "elementType"),
        longNumber(node, "count"),
        flag(node, "guessedCount"),
        flag(node, "terminated"),
        flag(node, "terminatorGuessed"),
        list(node, "slots", this::slot),
        node.path("sparse").asBoolean(false));
  }

  private PointerSlot slot(JsonNode node) {
    if (!(types.type(node, "type") instanceof CType.Pointer pointer)) {
      throw new Damaged("a pointer's type is not a pointer type");
    }
    return new PointerSlot(
        longNumber(node, "offset"),
        string(node, "path"),
        pointer,
        list(node, "choices", this::target),
        flag(node, "nullGuessed"));
  }

  private long address(String hexadecimal) {
    try {
      return Long.decode(hexadecimal);
    } catch (NumberFormatException _) {
      throw new Damaged("'" + hexadecimal + "' is not an address");
    }
  }

  private InputObject.Origin origin(JsonNode node) {
    String kind = string(node, "kind");
    return switch (kind) {
      case "parameter" -> new InputObject.Parameter(index(node, "index"));
      case "pointee" -> new InputObject.Pointee(index(node, "owner"), longNumber(node, "offset"));
      case "global" ->
          new InputObject.Global(string(node, "name"), node.path("constant").asBoolean(false));
      case "fixed" -> new InputObject.Fixed(address(string(node, "address")));
      case "initialVariable" -> new InputObject.InitialVariable(string(node, "name"));
      case "environmentVariable" -> new InputObject.EnvironmentVariable(string(node, "name"));
      case "standardInput" -> new InputObject.StandardInput();
      case "stubResult" ->
          new InputObject.StubResult(string(node, "function"), index(node, "call"));
      case "stubOutput" ->
          new InputObject.StubOutput(
              string(node, "function"), index(node, "call"), index(node, "parameter"));
      default -> throw new Damaged("there is no kind of object '" + kind + "'");
    };
  }
}
