package org.farkas.testcase.recorded;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.farkas.source.PointeeTypes.Container;
import org.farkas.source.SourceModel;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerSlot;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.ShapeOptions;
import org.farkas.testcase.StubNames;
import org.farkas.testcase.UsedMembers;
import org.jspecify.annotations.NullMarked;

/**
 * Builds the input vector of a {@link RecordedCall}. Its layout has the parameters and variables of
 * the unit's own layout, and the objects that the call's pointers reached, with their aliasing and
 * their cycles. A pointer to anything else becomes NULL.
 */
@NullMarked
public final class RecordedVector {
  private static final int MAX_OBJECTS = 96;

  /** So many bytes of an allocation or string are kept even if the call does not use them. */
  private static final long SPARE_BYTES = 256;

  /** The same for bytes of unknown extent. */
  private static final long SPARE_BUFFER_BYTES = 32;

  /** The allocators that the native program always has. */
  private static final Set<String> ALLOCATORS = Set.of("malloc", "calloc", "realloc", "free");

  /**
   * The unit that the vector is for.
   *
   * @param layout any of its layouts
   * @param symbols the functions and variables that its program has
   */
  public record Unit(
      SourceModel source,
      FunctionInfo function,
      InputLayout layout,
      ShapeOptions options,
      UsedMembers members,
      Predicate<String> symbols) {}

  /**
   * An object before its pointers are set.
   *
   * @param address in the recorded memory; 0 for an object of zeros
   */
  private record Draft(InputObject object, long address, List<Container> pointees) {}

  private final Unit unit;
  private final RecordedMemory memory;
  private final PointerPlaces places;
  private final ObjectBounds bounds;
  private final NavigableMap<Long, ObjectBounds.Region> byAddress;
  private final List<Draft> drafts = new ArrayList<>();

  /** The objects that pointers may point into, by their addresses. */
  private final NavigableMap<Long, InputObject> placed = new TreeMap<>();

  /** The objects that were made for a pointer without a recorded target. */
  private final Map<InputObject.Origin, Integer> invented = new HashMap<>();

  private final InputVector inputs;

  /**
   * Builds it.
   *
   * @param arrays see {@link ObjectBounds#divide}
   */
  public RecordedVector(Unit unit, RecordedCall recorded, boolean arrays) {
    RecordedCall call = CppArguments.ofEntry(unit.function(), recorded);
    this.unit = unit;
    this.memory = call.memory();
    this.places = new PointerPlaces(unit.source(), unit.members());
    this.bounds =
        new ObjectBounds(memory, places, at -> into(at).or(() -> variableAt(at)).isPresent());
    unit.layout().objects().stream()
        .filter(each -> !(each.origin() instanceof InputObject.Pointee))
        .forEach(root -> addRoot(root, call));
    this.byAddress = bounds.divide(arrays);
    for (int id = 0; id < drafts.size(); id++) {
      Draft owner = drafts.get(id);
      placesOf(owner).forEach(place -> addPointee(owner, place));
    }
    List<InputObject> objects = new ArrayList<>();
    List<ObjectValue> values = new ArrayList<>();
    drafts.forEach(draft -> finish(draft, objects, values));
    InputLayout layout = unit.layout().with(unit.layout().function(), objects);
    this.inputs = new InputVector(layout, List.of(), values, List.of(), List.of());
  }

  public InputVector inputs() {
    return inputs;
  }

  private void addRoot(InputObject root, RecordedCall call) {
    long address =
        switch (root.origin()) {
          case InputObject.Parameter(int index) when index < call.arguments().size() ->
              call.arguments().get(index);
          case InputObject.Global global -> call.variables().getOrDefault(global.irName(), 0L);
          default -> 0;
        };
    InputObject object = root.renumbered(drafts.size(), root.origin(), root.slots());
    List<Container> pointees = places.pointees(unit.function().name(), root);
    drafts.add(new Draft(object, address, pointees));
    if (address != 0) {
      bounds.follow(address, root.contents(), pointees);
      root.variable().ifPresent(_ -> placed.put(address, object));
    }
  }

  private List<PointerPlaces.Place> placesOf(Draft draft) {
    InputObject object = draft.object();
    return object.origin() instanceof InputObject.InitialVariable
        ? List.of()
        : places.of(object.name(), object.contents(), draft.pointees());
  }

  private long pointerIn(Draft owner, PointerPlaces.Place place) {
    return owner.address() == 0 ? 0 : memory.pointerAt(owner.address() + place.offset());
  }

  /** An object is named after the first pointer of its own type, as {@link SeedFit} expects. */
  private void addPointee(Draft owner, PointerPlaces.Place place) {
    long address = pointerIn(owner, place);
    CType pointee = place.type().pointee();
    boolean unknown =
        owner.address() == 0 && owner.object().origin() instanceof InputObject.Parameter;
    if (!place.used() || drafts.size() >= MAX_OBJECTS) {
      return;
    }
    if (CType.Opaque.isStream(pointee) && (address != 0 || unknown)) {
      invented.put(origin(owner, place), drafts.size());
      add(owner, place, new ObjectBounds.Region(0, CType.Int.INPUT, 1));
    } else if (unknown && pointee.sizeBytes() > 0) {
      invented.put(origin(owner, place), drafts.size());
      add(owner, place, new ObjectBounds.Region(0, pointee, 1));
    } else if (address != 0 && variableAt(address).isEmpty()) {
      bounds
          .view(place, address)
          .flatMap(
              view ->
                  Optional.ofNullable(byAddress.floorEntry(view.start()))
                      .map(Map.Entry::getValue)
                      .filter(region -> view.start() <= region.end())
                      .filter(region -> region.element().equals(view.element())))
          .filter(region -> !placed.containsKey(region.start()))
          .ifPresent(region -> placed.put(region.start(), add(owner, place, region)));
    }
  }

  private static InputObject.Origin origin(Draft owner, PointerPlaces.Place place) {
    return new InputObject.Pointee(owner.object().id(), place.offset());
  }

  private InputObject add(Draft owner, PointerPlaces.Place place, ObjectBounds.Region region) {
    CType element = region.element();
    boolean text =
        element.equals(CType.Int.INPUT)
            || (element.isChar() && !unit.options().bufferAt(place.path()));
    Optional<Long> fixed = fixedCount(owner, place);
    InputObject object =
        new InputObject(
            drafts.size(),
            origin(owner, place),
            "*" + place.path(),
            element,
            fixed.orElse(region.count() + (text ? 1 : 0)),
            fixed.isEmpty(),
            text && (fixed.isEmpty() || unit.options().stringAt(place.path()).isPresent()),
            text && fixed.isEmpty(),
            List.of());
    drafts.add(new Draft(object, region.start(), place.pointees()));
    return object;
  }

  /** The number of elements that the user or the declaration gives. */
  private Optional<Long> fixedCount(Draft owner, PointerPlaces.Place place) {
    return unit.options()
        .stringAt(place.path())
        .map(length -> length + 1)
        .or(() -> unit.options().lengthAt(place.path()))
        .or(() -> declaredCount(owner));
  }

  /** The number of elements of a parameter that is declared as an array. */
  private Optional<Long> declaredCount(Draft owner) {
    return owner.object().origin() instanceof InputObject.Parameter(int index)
            && unit.function().parameters().get(index).declaredType() instanceof CType.Array array
            && array.count() > 0
        ? Optional.of(array.count())
        : Optional.empty();
  }

  private void finish(Draft draft, List<InputObject> objects, List<ObjectValue> values) {
    InputObject object = draft.object();
    byte[] bytes =
        draft.address() == 0
            ? new byte[Math.toIntExact(object.sizeBytes())]
            : memory.scalars(object, draft.address());
    SortedMap<Long, PointerTarget> pointers = new TreeMap<>();
    List<PointerSlot> slots = new ArrayList<>();
    for (PointerPlaces.Place place : placesOf(draft)) {
      PointerTarget target = target(draft, place);
      List<PointerTarget> choices =
          Stream.of(new PointerTarget.Null(), target, new PointerTarget.Number())
              .filter(each -> place.mayBeNumber() || !(each instanceof PointerTarget.Number))
              .filter(each -> each.equals(target) || isNullable(draft, place))
              .distinct()
              .toList();
      slots.add(new PointerSlot(place.offset(), place.path(), place.type(), choices, true));
      slots.getLast().put(target, bytes, pointers);
    }
    boolean initial = object.origin() instanceof InputObject.InitialVariable;
    objects.add(initial ? object : object.withCount(object.count(), slots));
    values.add(new ObjectValue(bytes, pointers));
  }

  private boolean isNullable(Draft owner, PointerPlaces.Place place) {
    return !unit.options().notNullAt(place.path()) && declaredCount(owner).isEmpty();
  }

  private PointerTarget target(Draft owner, PointerPlaces.Place place) {
    Integer own = invented.get(origin(owner, place));
    long address = pointerIn(owner, place);
    if (own != null) {
      return new PointerTarget.Into(own, 0);
    }
    Optional<PointerTarget> target = Optional.empty();
    if (address != 0 && place.used()) {
      target =
          place.type().pointee() instanceof CType.Function type
              ? Optional.of(function(address, type))
              : into(address).or(() -> variableAt(address));
    }
    return target.orElse(
        place.mayBeNumber() ? new PointerTarget.Number() : new PointerTarget.Null());
  }

  private Optional<PointerTarget> into(long address) {
    return Optional.ofNullable(placed.floorEntry(address))
        .filter(
            each ->
                address - each.getKey()
                    < each.getValue().sizeBytes() + (each.getValue().variable().isEmpty() ? 1 : 0))
        .map(each -> new PointerTarget.Into(each.getValue().id(), address - each.getKey()));
  }

  /** A constant of the tested file, such as a table of functions. */
  private Optional<PointerTarget> variableAt(long address) {
    return memory
        .symbolAt(address)
        .filter(symbol -> unit.symbols().test(symbol.name()))
        .filter(
            symbol ->
                unit.source().variables().stream()
                    .anyMatch(
                        each ->
                            each.irName().equals(symbol.name())
                                && each.constant()
                                && each.defined()
                                && !each.hidden()
                                && each.type().sizeBytes() == symbol.sizeBytes()))
        .map(symbol -> new PointerTarget.Variable(symbol.name(), symbol.offsetBytes()));
  }

  /** Any other function, such as a callback of the project's tests, becomes a stub. */
  private PointerTarget function(long address, CType.Function type) {
    String stub = StubNames.forPointerTo(type);
    return new PointerTarget.Function(
        memory
            .symbolAt(address)
            .flatMap(symbol -> unit.source().function(symbol.name()))
            .filter(each -> each.addressTaken() || ALLOCATORS.contains(each.name()))
            .filter(each -> StubNames.signature(each.type()).equals(StubNames.signature(type)))
            .map(FunctionInfo::name)
            .filter(unit.symbols())
            .orElse(stub));
  }

  /**
   * Cuts the arrays of a vector with this layout to what its run uses, and some spare room.
   *
   * @param accessed by object id, the bytes that the run reads or writes
   */
  public InputVector trimmed(InputVector vector, List<BitSet> accessed) {
    InputVector result = vector;
    for (int id = drafts.size() - 1; id >= 0; id--) {
      InputObject object = vector.object(id);
      long size = object.elementType().sizeBytes();
      if (drafts.get(id).address() != 0 && object.guessedCount() && size > 0) {
        long bytes = Math.max(accessed.get(id).length(), keptBytes(drafts.get(id)));
        long count = Math.ceilDiv(bytes, size) + (object.terminated() ? 1 : 0);
        result = count < object.count() ? cut(result, object, count) : result;
      }
    }
    return result;
  }

  private long keptBytes(Draft draft) {
    InputObject object = draft.object();
    long size = object.elementType().sizeBytes();
    long cursor =
        inputs.values().stream()
            .flatMap(value -> value.pointers().values().stream())
            .mapToLong(
                to ->
                    to instanceof PointerTarget.Into(int id, long offset) && id == object.id()
                        ? offset
                        : 0)
            .max()
            .orElse(0);
    long spare = memory.allocationAt(draft.address());
    if (spare == 0 && size == 1) {
      int text = memory.textLength(draft.address() + cursor);
      spare = cursor + (object.terminated() && text > 0 ? text : SPARE_BUFFER_BYTES);
    }
    long owned =
        drafts.stream()
            .mapToLong(
                each ->
                    each.object().origin() instanceof InputObject.Pointee(int id, long offset)
                            && id == object.id()
                        ? offset + 1
                        : 0)
            .max()
            .orElse(0);
    return Math.max(Math.max(cursor + 1, owned), Math.min(spare, SPARE_BYTES));
  }

  private static InputVector cut(InputVector vector, InputObject object, long count) {
    int size = Math.toIntExact(object.withCount(count, List.of()).sizeBytes());
    ObjectValue value = vector.values().get(object.id());
    byte[] bytes = Arrays.copyOf(value.bytes(), size);
    if (object.terminated()) {
      bytes[size - 1] = 0;
    }
    return vector.with(
        object.withCount(
            count, object.slots().stream().filter(slot -> slot.offsetBytes() < size).toList()),
        new ObjectValue(bytes, value.pointers().headMap((long) size)));
  }
}
