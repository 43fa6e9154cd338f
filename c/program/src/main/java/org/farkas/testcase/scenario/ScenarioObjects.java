package org.farkas.testcase.scenario;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.source.CType;
import org.farkas.source.SourceModel;
import org.farkas.source.VariableInfo;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerSlot;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.ScalarCell;
import org.farkas.testcase.SeedFit.Misfit;
import org.farkas.testcase.StubNames;
import org.farkas.testcase.UsedMembers;
import org.farkas.testcase.recorded.PointerPlaces;
import org.farkas.testcase.scenario.ScenarioValue.Address;
import org.farkas.testcase.scenario.ScenarioValue.Bytes;
import org.farkas.testcase.scenario.ScenarioValue.Elements;
import org.farkas.testcase.scenario.ScenarioValue.Members;
import org.farkas.testcase.scenario.ScenarioValue.Scalar;
import org.farkas.testcase.scenario.ScenarioValue.Text;

/** Writes named values into input objects, and adds the objects that their pointers point to. */
final class ScenarioObjects {
  private static final long MAX_OBJECT_BYTES = 64 << 20;

  @SuppressWarnings("ArrayRecordComponent") // drafts are filled in place, and never compared
  private record Draft(
      InputObject object,
      Optional<ScenarioValue> value,
      byte[] bytes,
      SortedMap<Long, PointerTarget> pointers) {}

  private final Map<String, ScenarioValue> pointees;
  private final InputLayout layout;
  private final SourceModel source;
  private final List<Draft> drafts = new ArrayList<>();
  private final List<InputObject> filled = new ArrayList<>();
  private final Map<String, Integer> ids = new HashMap<>();

  /** By their stored names, which change with the sizes of the structures in their types. */
  private final Map<String, CType.Function> pointerStubs = new HashMap<>();

  /** What the layout says of an object or a pointer with the same path still holds. */
  private final Map<String, InputObject> knownObjects = new HashMap<>();

  private final Map<String, PointerSlot> knownSlots = new HashMap<>();

  ScenarioObjects(Map<String, ScenarioValue> pointees, InputLayout layout, SourceModel source) {
    this.pointees = pointees;
    this.layout = layout;
    this.source = source;
    for (InputObject object : layout.objects()) {
      knownObjects.putIfAbsent(object.name(), object);
      object.slots().forEach(slot -> knownSlots.putIfAbsent(slot.path(), slot));
    }
  }

  /** The number of elements of an object that has this value. */
  static long count(CType element, ScenarioValue value) {
    return switch (value) {
      case Text it -> it.length();
      case Bytes it -> it.length() + (element.equals(CType.Int.INPUT) ? 1 : 0);
      case Elements it -> it.length();
      default -> 1;
    };
  }

  /** Adds an object and returns its id. It gets its value in the next {@link #fill}. */
  int add(
      InputObject.Origin origin,
      String name,
      CType element,
      long count,
      Optional<ScenarioValue> value)
      throws Misfit {
    if (count < 0 || count > MAX_OBJECT_BYTES / Math.max(1, element.sizeBytes())) {
      throw otherType(name);
    }
    InputObject known = knownObjects.get(name);
    boolean pointee = origin instanceof InputObject.Pointee;
    boolean ended =
        element.equals(CType.Int.INPUT) || value.map(each -> endsInZero(each, count)).orElse(true);
    boolean text =
        element.equals(CType.Int.INPUT) || (pointee && value.orElse(null) instanceof Text);
    InputObject object =
        new InputObject(
            drafts.size(),
            origin,
            name,
            element,
            count,
            known == null ? pointee : known.guessedCount(),
            ended && (known == null ? text : known.terminated()),
            ended && (known == null ? text : known.terminatorGuessed()),
            List.of(),
            known != null && known.sparse());
    drafts.add(new Draft(object, value, new byte[(int) object.sizeBytes()], new TreeMap<>()));
    return object.id();
  }

  private static boolean endsInZero(ScenarioValue value, long count) {
    return switch (value) {
      case Text it -> it.text().length() < count;
      case Bytes it -> it.hexadecimal().length() < 2 * count;
      case Elements it -> !it.elements().containsKey(count - 1);
      default -> value.equals(new Scalar("0"));
    };
  }

  /** Writes the values of the new objects and of all that they reach. Returns the number of all. */
  int fill() throws Misfit {
    while (filled.size() < drafts.size()) {
      Draft draft = drafts.get(filled.size());
      InputObject object = draft.object();
      if (draft.value().isPresent()) {
        write(draft, NamedValues.typeOf(object), 0, object.name(), draft.value().get());
      } else if (object.origin() instanceof InputObject.Parameter) {
        pointToZeros(draft);
      }
      boolean input =
          !object.isBlank() && !(object.origin() instanceof InputObject.InitialVariable);
      filled.add(input ? object.withCount(object.count(), slots(draft)) : object);
    }
    return filled.size();
  }

  List<InputObject> objects() {
    return filled;
  }

  List<ObjectValue> values() {
    return drafts.stream().map(each -> new ObjectValue(each.bytes(), each.pointers())).toList();
  }

  /** The type of the stub that a function pointer of the scenario points to. */
  CType.Function pointerStub(String name) throws Misfit {
    CType.Function type = pointerStubs.get(name);
    if (type == null) {
      throw new Misfit("a function pointer has another type now");
    }
    return type;
  }

  /** A parameter of a call that is not made, or the memory of a handle, may not allow NULL. */
  private void pointToZeros(Draft draft) throws Misfit {
    InputObject parameter = draft.object();
    PointerSlot known = knownSlots.get(parameter.name());
    if (known != null
        && parameter.elementType() instanceof CType.Pointer pointer
        && known.choices().getFirst() instanceof PointerTarget.Into into) {
      int id =
          add(
              new InputObject.Pointee(parameter.id(), 0),
              "*" + parameter.name(),
              ElementTypes.elementFor(pointer.pointee()),
              layout.objects().get(into.object()).count(),
              Optional.empty());
      draft.pointers().put(0L, new PointerTarget.Into(id, 0));
    }
  }

  private List<PointerSlot> slots(Draft draft) {
    List<PointerSlot> slots = new ArrayList<>();
    PointerTarget none = new PointerTarget.Null();
    PointerTarget number = new PointerTarget.Number();
    InputObject object = draft.object();
    for (PointerPlaces.Place place :
        new PointerPlaces(source, UsedMembers.ALL)
            .of(object.name(), object.contents(), List.of())) {
      PointerSlot known = knownSlots.get(place.path());
      boolean zero =
          IntStream.range(0, source.pointerBytes())
              .allMatch(i -> draft.bytes()[(int) place.offset() + i] == 0);
      PointerTarget target = draft.pointers().getOrDefault(place.offset(), zero ? none : number);
      List<PointerTarget> choices =
          Stream.of(
                  known == null || known.choices().contains(none) ? none : target,
                  target,
                  place.mayBeNumber() ? number : target)
              .distinct()
              .toList();
      slots.add(
          new PointerSlot(
              place.offset(),
              place.path(),
              place.type(),
              choices,
              known == null || known.nullGuessed()));
      slots.getLast().put(target, draft.bytes(), draft.pointers());
    }
    return slots;
  }

  private void write(Draft draft, CType type, long offset, String path, ScenarioValue value)
      throws Misfit {
    if (offset + Math.min(1, type.sizeBytes()) > draft.bytes().length) {
      throw otherType(path);
    }
    if (type instanceof CType.Pointer pointer) {
      if (!draft.pointers().containsKey(offset)) { // each pointer of a union names the same target
        draft
            .pointers()
            .put(
                offset,
                target(new InputObject.Pointee(draft.object().id(), offset), pointer, path, value));
      }
      return;
    }
    switch (value) {
      case Scalar it ->
          scalar(
              draft,
              type,
              offset * Byte.SIZE,
              type instanceof CType.Floating floating
                  ? floating.valueBits()
                  : (int) type.sizeBytes() * Byte.SIZE,
              path,
              it);
      case Text it when isBytes(type) ->
          copy(draft, type, offset, path, it.text().getBytes(StandardCharsets.ISO_8859_1));
      case Bytes it when draft.object().holdsInput() ->
          characters(draft, HexFormat.of().parseHex(it.hexadecimal()));
      case Bytes it
          when isBytes(type)
              || ((type instanceof CType.Floating || type instanceof CType.Opaque)
                  && it.length() == type.sizeBytes()) ->
          copy(draft, type, offset, path, HexFormat.of().parseHex(it.hexadecimal()));
      case Elements it when type instanceof CType.Array(CType element, long count) -> {
        for (Map.Entry<Long, ScenarioValue> each : it.elements().entrySet()) {
          long index = each.getKey();
          if (index < 0 || index >= count) {
            throw new Misfit("'" + path + "' has another number of elements now");
          }
          write(
              draft,
              element,
              offset + index * element.sizeBytes(),
              count == 1 && path.startsWith("*") ? path : ScalarCell.elementName(path, index),
              each.getValue());
        }
      }
      case Members it when type instanceof CType.Record -> {
        for (Map.Entry<String, ScenarioValue> each : it.members().entrySet()) {
          CType.Field field = ObjectPaths.member(type, each.getKey());
          String member = ScalarCell.memberName(path, field.name());
          if (field.bitField() && each.getValue() instanceof Scalar scalar) {
            long bitOffset = offset * Byte.SIZE + field.offsetBits();
            scalar(draft, field.type(), bitOffset, field.bitWidth(), member, scalar);
          } else if (field.bitField()) {
            throw otherType(member);
          } else {
            write(
                draft,
                field.type(),
                offset + field.offsetBits() / Byte.SIZE,
                member,
                each.getValue());
          }
        }
      }
      default -> throw otherType(path);
    }
  }

  private static void scalar(
      Draft draft, CType type, long bitOffset, int width, String path, Scalar value) throws Misfit {
    int valueBits =
        switch (type) {
          case CType.Int it -> it.kind() == CType.IntKind.BOOL ? 1 : width;
          case CType.Enumeration _ -> width;
          case CType.Floating it when ScalarCell.varies(it) -> width;
          default -> throw otherType(path);
        };
    BigInteger bits =
        new ScalarCell(bitOffset, width, valueBits, type, path)
            .parse(value.text())
            .orElseThrow(() -> otherType(path));
    ObjectValue.putNumber(draft.bytes(), bitOffset, width, bits);
  }

  private static boolean isBytes(CType type) {
    return type instanceof CType.Array(CType.Int element, long _)
        && element.sizeBytes() == 1
        && element.kind() != CType.IntKind.BOOL;
  }

  private static void copy(Draft draft, CType type, long offset, String path, byte[] bytes)
      throws Misfit {
    if (bytes.length > type.sizeBytes()) {
      throw new Misfit("'" + path + "' has another number of elements now");
    }
    System.arraycopy(bytes, 0, draft.bytes(), (int) offset, bytes.length);
  }

  private static void characters(Draft draft, byte[] characters) {
    for (int i = 0; i < characters.length; i++) {
      ObjectValue.putBits(
          draft.bytes(),
          (long) i * Short.SIZE,
          Short.SIZE,
          Byte.toUnsignedInt(characters[i]) | CType.IntKind.INPUT_CHARACTER);
    }
  }

  private PointerTarget target(
      InputObject.Pointee place, CType.Pointer pointer, String path, ScenarioValue value)
      throws Misfit {
    return switch (value) {
      case ScenarioValue.Null _ -> new PointerTarget.Null();
      case Scalar(String text) when text.matches(NamedValues.HEXADECIMAL + "\\p{XDigit}{1,16}") ->
          new PointerTarget.Raw(
              HexFormat.fromHexDigitsToLong(text.substring(NamedValues.HEXADECIMAL.length())));
      case ScenarioValue.Callback(String name)
          when pointer.pointee() instanceof CType.Function type ->
          function(name, type, path);
      case Address it when !(pointer.pointee() instanceof CType.Function) ->
          it.variable() ? variable(it) : pointee(place, pointer, path, it);
      default -> throw otherType(path);
    };
  }

  private PointerTarget function(String name, CType.Function type, String path) throws Misfit {
    String stub = StubNames.forPointerTo(type);
    if (StubNames.isPointerStub(name)) {
      pointerStubs.put(name, type);
      return new PointerTarget.Function(stub);
    }
    if (source
        .function(name)
        .filter(each -> StubNames.signature(each.type()).equals(StubNames.signature(type)))
        .isEmpty()) {
      throw otherType(path);
    }
    return new PointerTarget.Function(name);
  }

  private PointerTarget variable(Address address) throws Misfit {
    VariableInfo variable =
        source.variables().stream()
            .filter(each -> NamedValues.variableName(each).equals(address.name()))
            .findFirst()
            .orElseThrow(
                () -> new Misfit("the variable '" + address.name() + "' no longer exists"));
    for (Draft draft : drafts) {
      if (draft.object().variable().equals(Optional.of(variable.irName()))) {
        return into(draft.object(), address);
      }
    }
    return new PointerTarget.Variable(
        variable.irName(), ObjectPaths.offset(variable.type(), address.path()));
  }

  /** The first pointer to an object adds it. */
  private PointerTarget pointee(
      InputObject.Pointee place, CType.Pointer pointer, String path, Address address)
      throws Misfit {
    Integer id = ids.get(address.name());
    if (id == null) {

      CType element =
          address.type().isEmpty()
              ? ElementTypes.elementFor(pointer.pointee())
              : ElementTypes.in(source).get(address.type());
      ScenarioValue value = pointees.get(address.name());
      if (element == null || value == null) {
        throw otherType(path);
      }
      id = add(place, "*" + path, element, count(element, value), Optional.of(value));
      ids.put(address.name(), id);
    }
    return into(drafts.get(id).object(), address);
  }

  private static PointerTarget into(InputObject object, Address address) throws Misfit {
    return new PointerTarget.Into(
        object.id(), ObjectPaths.offset(NamedValues.typeOf(object), address.path()));
  }

  private static Misfit otherType(String path) {
    return new Misfit("'" + path + "' has another type now");
  }
}
