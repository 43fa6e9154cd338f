package org.farkas.testcase.scenario;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.farkas.source.CType;
import org.farkas.source.SourceModel;
import org.farkas.source.VariableInfo;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerSlot;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.ScalarCell;
import org.farkas.testcase.StubNames;
import org.farkas.testcase.scenario.ScenarioValue.Address;
import org.farkas.testcase.scenario.ScenarioValue.Bytes;
import org.farkas.testcase.scenario.ScenarioValue.Elements;
import org.farkas.testcase.scenario.ScenarioValue.Members;
import org.farkas.testcase.scenario.ScenarioValue.Null;
import org.farkas.testcase.scenario.ScenarioValue.Scalar;
import org.farkas.testcase.scenario.ScenarioValue.Text;

/** Reads the bytes of input objects by their types, and names the objects that pointers reach. */
final class NamedValues {
  /** Bytes are listed in hexadecimal unless they are further apart than this on average. */
  private static final int MOST_GAP_BYTES = 16;

  /** Starts a number that is an address. */
  static final String HEXADECIMAL = "0x";

  private final InputVector inputs;
  private final SourceModel source;
  private final Map<Integer, String> names = new HashMap<>();
  private final Set<String> taken = new HashSet<>();
  private final Deque<Integer> pending = new ArrayDeque<>();
  private final Map<String, String> pointerStubs = new HashMap<>();

  /** By the names that stored tests have for them. */
  private final Map<String, String> formerStubs = new HashMap<>();

  NamedValues(InputVector inputs, SourceModel source) {
    this.inputs = inputs;
    this.source = source;
    for (int id = 0; id < inputs.objectCount(); id++) {
      for (PointerSlot slot : inputs.object(id).slots()) {
        // Two stubs must not get one name.
        if (slot.type().pointee() instanceof CType.Function type
            && !pointerStubs.containsKey(StubNames.forPointerTo(type))) {
          String stub = StubNames.forPointerTo(type);
          pointerStubs.put(
              stub,
              Stream.of(StubNames.inScenarios(type), stub)
                  .filter(it -> !pointerStubs.containsValue(it))
                  .findFirst()
                  .orElse(stub + "_2"));
          formerStubs.putIfAbsent(StubNames.signature(type), StubNames.inScenarios(type));
        }
      }
    }
  }

  /** The name of a function or stub in a scenario. */
  String function(String name) {
    return pointerStubs.getOrDefault(name, formerStubs.getOrDefault(name, name));
  }

  /** A name that no other object or result has. */
  String fresh(String wanted) {
    String name = wanted;
    for (int i = 2; !taken.add(name); i++) {
      name = wanted + "_" + i;
    }
    return name;
  }

  /** The objects that the values so far point to, also indirectly. */
  SequencedMap<String, ScenarioValue> objects() {
    SequencedMap<String, ScenarioValue> objects = new LinkedHashMap<>();
    while (!pending.isEmpty()) {
      int id = pending.remove();
      String name = Objects.requireNonNull(names.get(id));
      objects.put(name, of(id, name));
    }
    return objects;
  }

  /**
   * The contents of an object.
   *
   * @param name for what it points to
   */
  ScenarioValue of(int id, String name) {
    InputObject object = inputs.object(id);
    if (object.holdsInput()) {
      byte[] characters = inputs.characters(id);
      return new Bytes(HexFormat.of().formatHex(characters), characters.length);
    }
    return at(id, typeOf(object), 0, name);
  }

  private ScenarioValue at(int id, CType type, long offsetBytes, String name) {
    ObjectValue value = inputs.values().get(id);
    return switch (type) {
      case CType.Int it -> scalar(type, value, offsetBytes * Byte.SIZE, it.widthBits());
      case CType.Enumeration it ->
          scalar(type, value, offsetBytes * Byte.SIZE, it.underlying().widthBits());
      case CType.Floating it when ScalarCell.varies(it) ->
          scalar(type, value, offsetBytes * Byte.SIZE, it.valueBits());
      case CType.Pointer it -> pointer(value, it, offsetBytes, name);
      case CType.Array it -> elements(id, it, offsetBytes, name);
      case CType.Record it -> new Members(members(id, it, offsetBytes));
      case CType.Floating _, CType.Opaque _, CType.Void _, CType.Function _ ->
          bytes(used(value, offsetBytes, type.sizeBytes()), type.sizeBytes());
    };
  }

  /**
   * The type of a whole object. Where the source does not declare the number of elements, a value
   * with a length always gives that number.
   */
  static CType typeOf(InputObject object) {
    CType element = object.contents().element();
    boolean declared =
        !(object.origin() instanceof InputObject.Pointee
            || object.origin() instanceof InputObject.StubOutput);
    boolean mayHaveLength =
        element instanceof CType.Array
            || element instanceof CType.Floating
            || element instanceof CType.Opaque;
    return object.count() == 1 && (declared || !mayHaveLength)
        ? element
        : new CType.Array(element, object.count());
  }

  /** Decimal text cannot hold the payload of a NaN, and is read with the precision of a double. */
  private static ScenarioValue scalar(CType type, ObjectValue value, long bitOffset, int width) {
    ScalarCell cell = new ScalarCell(bitOffset, width, width, type, "");
    String text = cell.text(value);
    if (type instanceof CType.Floating
        && !cell.parse(text)
            .orElseThrow()
            .mod(BigInteger.TWO.pow(width))
            .equals(cell.integer(value))) {
      return bytes(used(value, bitOffset / Byte.SIZE, width / Byte.SIZE), type.sizeBytes());
    }
    return new Scalar(text);
  }

  private ScenarioValue elements(int id, CType.Array array, long offsetBytes, String name) {
    ObjectValue value = inputs.values().get(id);
    long size = array.element().sizeBytes();
    if (size == 1
        && array.element() instanceof CType.Int element
        && element.kind() != CType.IntKind.BOOL) {
      byte[] used = used(value, offsetBytes, array.sizeBytes());
      String text = new String(used, StandardCharsets.ISO_8859_1);
      if (element.kind() == CType.IntKind.CHAR
          && text.chars().allMatch(c -> c >= ' ' && c <= '~')) {
        return new Text(text, array.count());
      } else if (used.length <= MOST_GAP_BYTES * text.chars().filter(c -> c != 0).count()) {
        return bytes(used, array.count());
      }
    }
    SortedMap<Long, ScenarioValue> elements = new TreeMap<>();
    for (long i = 0; i < array.count(); i++) {
      if (!isZero(value, offsetBytes + i * size, size)) {
        elements.put(i, at(id, array.element(), offsetBytes + i * size, name));
      }
    }
    return new Elements(elements, array.count());
  }

  private SequencedMap<String, ScenarioValue> members(
      int id, CType.Record record, long offsetBytes) {
    ObjectValue value = inputs.values().get(id);
    SequencedMap<String, ScenarioValue> members = new LinkedHashMap<>();
    for (CType.Field field : record.fields()) {
      long bitOffset = offsetBytes * Byte.SIZE + field.offsetBits();
      long offset = bitOffset / Byte.SIZE;
      if (field.bitField()) {
        if (!field.name().isEmpty() && value.number(bitOffset, field.bitWidth()).signum() != 0) {
          members.put(field.name(), scalar(field.type(), value, bitOffset, field.bitWidth()));
        }
      } else if (field.name().isEmpty() && field.type() instanceof CType.Record unnamed) {
        members.putAll(members(id, unnamed, offset));
      } else if (!isZero(value, offset, field.type().sizeBytes())) {
        members.put(field.name(), at(id, field.type(), offset, field.name()));
      }
    }
    members.values().removeIf(Null.class::isInstance); // another member of a union has the bytes

    return members;
  }

  private ScenarioValue pointer(
      ObjectValue value, CType.Pointer type, long offsetBytes, String name) {
    return switch (value.pointers().getOrDefault(offsetBytes, new PointerTarget.Null())) {
      case PointerTarget.Into into -> address(into, type.pointee(), name);
      case PointerTarget.Function function -> new ScenarioValue.Callback(function(function.name()));
      case PointerTarget.Variable it ->
          new Address(
              variableName(source, it.irName()),
              true,
              ObjectPaths.of(
                  variable(source, it.irName()).map(VariableInfo::type).orElse(new CType.Void()),
                  it.offsetBytes(),
                  type.pointee()),
              "");
      case PointerTarget.Raw raw -> new Scalar(HEXADECIMAL + Long.toHexString(raw.address()));
      case PointerTarget.Null _,
          PointerTarget.Elsewhere _,
          PointerTarget.Beyond _,
          PointerTarget.Number _ ->
          new Null();
    };
  }

  private Address address(PointerTarget.Into into, CType pointee, String wanted) {
    InputObject object = inputs.object(into.object());
    String path = ObjectPaths.of(typeOf(object), into.offsetBytes(), pointee);
    if (object.variable().isPresent()) {
      return new Address(variableName(source, object.variable().get()), true, path, "");
    }
    String name =
        names.computeIfAbsent(
            into.object(),
            id -> {
              pending.add(id);
              return fresh(wanted);
            });
    String type = ElementTypes.name(object.elementType());
    return new Address(
        name,
        false,
        path,
        type.equals(ElementTypes.name(ElementTypes.elementFor(pointee))) ? "" : type);
  }

  static String variableName(SourceModel source, String irName) {
    return variable(source, irName).map(NamedValues::variableName).orElse(irName);
  }

  static String variableName(VariableInfo variable) {
    return variable.enclosingFunction().filter(it -> !it.isEmpty()).map(it -> it + "::").orElse("")
        + variable.name();
  }

  private static Optional<VariableInfo> variable(SourceModel source, String irName) {
    return source.variables().stream().filter(each -> each.irName().equals(irName)).findFirst();
  }

  private static Bytes bytes(byte[] used, long length) {
    return new Bytes(HexFormat.of().formatHex(used), length);
  }

  /** The bytes of a range, without the zeros at its end. */
  private static byte[] used(ObjectValue value, long offset, long size) {
    int count = (int) Math.clamp(size, 0, Math.max(0, value.sizeBytes() - offset));
    while (count > 0 && value.byteAt((int) offset + count - 1) == 0) {
      count--;
    }
    byte[] used = new byte[count];
    for (int i = 0; i < count; i++) {
      used[i] = value.byteAt((int) offset + i);
    }
    return used;
  }

  private static boolean isZero(ObjectValue value, long offset, long size) {
    return used(value, offset, size).length == 0
        && value.pointers().subMap(offset, offset + size).values().stream()
            .allMatch(PointerTarget.Null.class::isInstance);
  }
}
