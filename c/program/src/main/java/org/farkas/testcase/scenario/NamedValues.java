package org.farkas.testcase.scenario;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.farkas.base.ExtendedFloat;
import org.farkas.source.CType;
import org.farkas.source.SourceModel;
import org.farkas.source.VariableInfo;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.ScalarCell;
import org.farkas.testcase.scenario.ScenarioValue.Address;
import org.farkas.testcase.scenario.ScenarioValue.Bytes;
import org.farkas.testcase.scenario.ScenarioValue.Elements;
import org.farkas.testcase.scenario.ScenarioValue.Members;
import org.farkas.testcase.scenario.ScenarioValue.Null;
import org.farkas.testcase.scenario.ScenarioValue.Scalar;
import org.farkas.testcase.scenario.ScenarioValue.Text;
import org.jspecify.annotations.NullMarked;

/** Reads the bytes of input objects by their types, and names the objects that pointers reach. */
@NullMarked
final class NamedValues {
  /** Bytes are listed in hexadecimal unless they are further apart than this on average. */
  private static final int MOST_GAP_BYTES = 16;

  private final InputVector inputs;
  private final SourceModel source;
  private final Map<Integer, String> names = new HashMap<>();
  private final Set<String> taken = new HashSet<>();
  private final Deque<Integer> pending = new ArrayDeque<>();

  NamedValues(InputVector inputs, SourceModel source) {
    this.inputs = inputs;
    this.source = source;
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

  ScenarioValue at(int id, CType type, long offsetBytes, String name) {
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

  private static CType typeOf(InputObject object) {
    InputObject.Contents contents = object.contents();
    return contents.count() == 1
        ? contents.element()
        : new CType.Array(contents.element(), contents.count());
  }

  private static Scalar scalar(CType type, ObjectValue value, long bitOffset, int width) {
    BigInteger bits = value.number(bitOffset, width);
    ScalarCell cell = new ScalarCell(bitOffset, width, width, type, "");
    if (type instanceof CType.Floating) {
      return new Scalar(
          switch (width) {
            case Float.SIZE -> Float.toString(Float.intBitsToFloat(bits.intValue()));
            case Double.SIZE -> Double.toString(Double.longBitsToDouble(bits.longValue()));
            default -> ExtendedFloat.ofBits(bits).toString();
          });
    }
    BigInteger number =
        cell.signed() && bits.testBit(width - 1)
            ? bits.subtract(BigInteger.ONE.shiftLeft(width))
            : bits;
    List<CType.EnumConstant> constants =
        type instanceof CType.Enumeration it ? it.constants() : List.of();
    return new Scalar(
        constants.stream()
            .filter(each -> BigInteger.valueOf(each.value()).equals(number))
            .map(CType.EnumConstant::name)
            .findFirst()
            .orElse(number.toString()));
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
    return members;
  }

  private ScenarioValue pointer(
      ObjectValue value, CType.Pointer type, long offsetBytes, String name) {
    PointerTarget target = value.pointers().get(offsetBytes);
    if (target == null) { // in a union, the bytes may be those of a number
      BigInteger number = value.number(offsetBytes * Byte.SIZE, (int) type.sizeBytes() * Byte.SIZE);
      return number.signum() == 0 ? new Null() : new Scalar(number.toString());
    }
    return switch (target) {
      case PointerTarget.Into into -> address(into, type.pointee(), name);
      case PointerTarget.Function function -> new ScenarioValue.Callback(function.name());
      case PointerTarget.Variable it ->
          new Address(
              variableName(it.irName()),
              true,
              path(
                  variable(it.irName()).map(VariableInfo::type).orElse(new CType.Void()),
                  it.offsetBytes(),
                  type.pointee()));
      case PointerTarget.Raw raw -> new Scalar(Long.toUnsignedString(raw.address()));
      case PointerTarget.Null _,
          PointerTarget.Elsewhere _,
          PointerTarget.Beyond _,
          PointerTarget.Number _ ->
          new Null();
    };
  }

  private Address address(PointerTarget.Into into, CType pointee, String wanted) {
    InputObject object = inputs.object(into.object());
    String path = path(typeOf(object), into.offsetBytes(), pointee);
    if (object.variable().isPresent()) {
      return new Address(variableName(object.variable().get()), true, path);
    }
    String name =
        names.computeIfAbsent(
            into.object(),
            id -> {
              pending.add(id);
              return fresh(wanted);
            });
    return new Address(name, false, path);
  }

  /** The place of an offset in a type, down to the type that the pointer has. */
  private static String path(CType type, long offset, CType pointee) {
    if (type instanceof CType.Array array && array.element().sizeBytes() > 0 && offset > 0) {
      long size = array.element().sizeBytes();
      return "[" + offset / size + "]" + path(array.element(), offset % size, pointee);
    } else if (type instanceof CType.Record record
        && (offset > 0 || !(pointee.equals(type) || pointee instanceof CType.Void))) {
      for (CType.Field field : record.fields()) {
        long inside = offset - field.offsetBits() / Byte.SIZE;
        if (!field.bitField() && inside >= 0 && inside < field.type().sizeBytes()) {
          return (field.name().isEmpty() ? "" : "." + field.name())
              + path(field.type(), inside, pointee);
        }
      }
    }
    return offset == 0 ? "" : (offset > 0 ? "+" : "") + offset;
  }

  String variableName(String irName) {
    return variable(irName)
        .map(
            each ->
                each.enclosingFunction().filter(it -> !it.isEmpty()).map(it -> it + "::").orElse("")
                    + each.name())
        .orElse(irName);
  }

  private Optional<VariableInfo> variable(String irName) {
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
