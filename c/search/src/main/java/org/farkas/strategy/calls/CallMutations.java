package org.farkas.strategy.calls;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.farkas.search.UnitTask;
import org.farkas.search.entry.BufferArguments;
import org.farkas.search.entry.FirstGuess;
import org.farkas.search.random.SeedVectors;
import org.farkas.source.CType;
import org.farkas.source.entries.Preparation;
import org.farkas.source.entries.Preparation.Call;
import org.farkas.source.entries.Preparation.Input;
import org.farkas.source.entries.Preparation.Step;
import org.farkas.testcase.BaseAddresses;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerSlot;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.ScalarCell;
import org.farkas.testcase.ShapeGuess;
import org.farkas.testcase.calls.PreparedInputs;
import org.jspecify.annotations.NullMarked;

/**
 * Makes and changes the inputs of a prepared entry, one call at a time. Most APIs accept small
 * numbers and real buffers, so most arguments are made of these. Not thread-safe.
 */
@NullMarked
final class CallMutations {
  private static final long[] SMALL = {0, 0, 1, 1, 1, 2, 2, 3, 3, 4, 5, 6, 7, 8, 16};
  private static final long[] RESULTS = {-1, -1, 0, 1, 1, 2};
  private static final long[] TIMES = {1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 2, 2, 2, 3, 4, 5, 9, 17};

  /** A random vector has values for all calls, so it serves several changes. */
  private static final int USES_OF_DONOR = 8;

  private static final int MAX_LEARNT = 24;

  private final UnitTask task;
  private final Preparation preparation;
  private final SplittableRandom random;
  private final SeedVectors seeds;
  private final InputLayout layout;
  private final Set<String> addresses;

  /** By the id of an object without an owner: it, and all that it points to. */
  private final Map<Integer, List<InputObject>> families = new HashMap<>();

  /** Numbers that tests of the direct call need, such as a key that the unit looks for. */
  private final List<Long> learnt = new ArrayList<>();

  private InputVector donor;

  CallMutations(UnitTask task, Preparation preparation) {
    this.task = task;
    this.preparation = preparation;
    this.random = new SplittableRandom(task.seed());
    ShapeGuess guess = ShapeGuess.ROOMY.withSharing(false).withSingleRecords().withDepth(2);
    this.seeds = SeedVectors.of(task, FirstGuess.enlarged(task, guess), task.seed());
    this.donor = seeds.next();
    this.layout = donor.layout();
    this.addresses = BaseAddresses.of(layout).keySet();
    for (InputObject object : layout.objects()) {
      InputObject root = object;
      while (root.origin() instanceof InputObject.Pointee pointee) {
        root = layout.objects().get(pointee.owner());
      }
      families.computeIfAbsent(root.id(), _ -> new ArrayList<>()).add(object);
    }
  }

  /** Constructors and the unit with new arguments, and no operations. */
  InputVector fresh() {
    InputVector inputs =
        InputVector.of(layout, donor().values().subList(0, layout.objects().size()));
    for (Step step : preparation.steps()) {
      inputs =
          step.times().isPresent()
              ? PreparedInputs.with(inputs, step.times(), 0)
              : chosen(inputs, step);
    }
    return withArguments(inputs, preparation.last());
  }

  /** One small change. */
  InputVector mutated(InputVector inputs) {
    List<Step> steps = preparation.steps();
    if (steps.isEmpty()) {
      return withArguments(inputs, preparation.last()); // the unit is the setup function
    }
    Step step = steps.get(random.nextInt(steps.size()));
    Call call =
        random.nextBoolean()
            ? preparation.last()
            : PreparedInputs.callOf(inputs, step).orElse(null);
    int choice = random.nextInt(10);
    if (choice < 3 || call == null) {
      return chosen(inputs, step);
    }
    if (choice == 3 && step.times().isPresent()) {
      return PreparedInputs.with(inputs, step.times(), random.nextInt(4) == 0 ? 0 : any(TIMES));
    }
    if (choice == 4 && !inputs.dynamicObjects().isEmpty()) {
      return withOtherResults(inputs);
    }
    List<Input> arguments = inputsOf(call);
    if (arguments.isEmpty()) {
      return chosen(inputs, step);
    }
    Input argument = arguments.get(random.nextInt(arguments.size()));
    return choice < 7
        ? withOtherCell(inputs, argument)
        : withLengths(rolled(inputs, argument), call);
  }

  /** The values of a test of another entry, wherever the inputs have the same names. */
  InputVector adopted(InputVector inputs, InputVector other) {
    Map<String, Integer> ids = new HashMap<>();
    other.layout().objects().forEach(each -> ids.put(each.name(), each.id()));
    List<ObjectValue> values = new ArrayList<>(inputs.values());
    for (InputObject object : layout.objects()) {
      Integer id = ids.get(object.name());
      if (id != null
          && !(object.origin() instanceof InputObject.InitialVariable)
          && other.object(id).elementType().sizeBytes() == object.elementType().sizeBytes()) {
        values.set(object.id(), copied(object, values.get(object.id()), other.values().get(id)));
      }
    }
    return inputs.withValues(values);
  }

  /** Later changes also use the numbers of this test. */
  void learnFrom(InputVector test) {
    for (InputObject object : test.layout().objects()) {
      if (!(object.origin() instanceof InputObject.InitialVariable)) {
        ScalarCell.of(object).stream()
            .limit(MAX_LEARNT)
            .filter(this::isFree)
            .map(cell -> cell.get(test.values().get(object.id())))
            .filter(number -> number != 0 && learnt.size() < MAX_LEARNT && !learnt.contains(number))
            .forEach(learnt::add);
      }
    }
  }

  /** Stubs whose calls were planned just now return objects, and not NULL. */
  InputVector withObjectsFromStubs(InputVector inputs, int firstNew) {
    List<ObjectValue> values = new ArrayList<>(inputs.values());
    for (int id = firstNew; id < inputs.objectCount(); id++) {
      if (!(inputs.object(id).origin() instanceof InputObject.Pointee)) {
        values.set(id, withOwnObjects(inputs.object(id), values.get(id)));
      }
    }
    return inputs.withValues(values);
  }

  /** The arguments of calls that are not made are zeroed, so that they cost a reader nothing. */
  InputVector withoutUnused(InputVector inputs) {
    List<ObjectValue> values = new ArrayList<>(inputs.values());
    for (int id : PreparedInputs.unused(inputs)) {
      ObjectValue value = ObjectValue.zero(inputs.object(id).sizeBytes());
      for (PointerSlot slot : inputs.object(id).slots()) {
        boolean nullable = slot.choices().getFirst() instanceof PointerTarget.Null;
        value = slot.set(value, nullable ? new PointerTarget.Null() : slot.in(values.get(id)));
      }
      values.set(id, value);
    }
    return inputs.withValues(values);
  }

  /** A step with a new call. The first functions insert, and are chosen more often. */
  private InputVector chosen(InputVector inputs, Step step) {
    int choice =
        random.nextInt(
            random.nextInt(3) == 0 ? Math.min(2, step.calls().size()) : step.calls().size());
    InputVector result = PreparedInputs.with(inputs, step.choice(), choice);
    return withArguments(
        PreparedInputs.with(result, step.times(), any(TIMES)), step.calls().get(choice));
  }

  private InputVector withArguments(InputVector inputs, Call call) {
    InputVector result = inputs;
    for (Input argument : inputsOf(call)) {
      result = rolled(result, argument);
    }
    return withLengths(result, call);
  }

  /** Lengths mostly fit their buffers. */
  private InputVector withLengths(InputVector inputs, Call call) {
    InputVector result = inputs;
    for (BufferArguments pair : BufferArguments.of(call.function(), call.inputIndices())) {
      InputObject buffer = pair.buffer(inputs).orElse(null);
      if (buffer != null && random.nextBoolean()) {
        ObjectValue contents = inputs.values().get(buffer.id());
        int length = buffer.terminated() ? 0 : (int) buffer.count();
        while (buffer.terminated()
            && length < contents.sizeBytes()
            && contents.byteAt(length) != 0) {
          length++;
        }
        result = pair.withLength(result, length);
      }
    }
    return result;
  }

  private static List<Input> inputsOf(Call call) {
    return call.arguments().stream()
        .filter(Input.class::isInstance)
        .map(Input.class::cast)
        .toList();
  }

  private InputVector rolled(InputVector inputs, Input argument) {
    List<ObjectValue> values = new ArrayList<>(inputs.values());
    InputVector from = donor();
    for (InputObject object : familyOf(argument)) {
      ObjectValue value = from.values().get(object.id());
      boolean modest =
          random.nextInt(5) > 0
              && (object.id() == argument.index() || object.elementType() instanceof CType.Record);
      values.set(object.id(), modest ? modest(object, value) : value);
    }
    return inputs.withValues(values);
  }

  private InputVector withOtherCell(InputVector inputs, Input argument) {
    List<InputObject> family = familyOf(argument);
    InputObject object = family.get(random.nextInt(family.size()));
    List<ScalarCell> cells = ScalarCell.of(object);
    int count = cells.size() - (object.terminated() ? 1 : 0);
    if (count <= 0) {
      return rolled(inputs, argument);
    }
    ScalarCell cell = cells.get(random.nextInt(1 + random.nextInt(count)));
    if (cell.bitWidth() > Long.SIZE
        || !object.slots().stream().noneMatch(PointerSlot::mayBeNumber)) {
      return rolled(inputs, argument);
    }
    ObjectValue value = inputs.values().get(object.id());
    long bits =
        isFree(cell) && random.nextBoolean()
            ? cell.get(value) + (random.nextBoolean() ? 1 : -1)
            : cell.get(donor().values().get(object.id()));
    return inputs.withValue(object.id(), value.withBits(cell.bitOffset(), cell.bitWidth(), bits));
  }

  /** Other results for some stub calls, such as those of a function that compares keys. */
  private InputVector withOtherResults(InputVector inputs) {
    List<ObjectValue> values = new ArrayList<>(inputs.values());
    int share = 1 + random.nextInt(inputs.dynamicObjects().size());
    for (InputObject object : inputs.dynamicObjects()) {
      if (object.origin() instanceof InputObject.StubResult
          && object.elementType() instanceof CType.Int type
          && type.widthBits() <= Long.SIZE
          && random.nextInt(share) == 0) {
        long result = type.signed() ? any(RESULTS) : random.nextInt(2);
        values.set(object.id(), values.get(object.id()).withBits(0, type.widthBits(), result));
      }
    }
    return inputs.withValues(values);
  }

  private ObjectValue modest(InputObject object, ObjectValue given) {
    ObjectValue value = given;
    if (object.slots().stream().noneMatch(PointerSlot::mayBeNumber)) {
      for (ScalarCell cell : ScalarCell.of(object)) {
        if (isFree(cell) && !cell.path().endsWith("]")) {
          long number =
              !learnt.isEmpty() && random.nextInt(4) == 0
                  ? learnt.get(random.nextInt(learnt.size()))
                  : any(SMALL);
          value = value.withBits(cell.bitOffset(), cell.bitWidth(), number);
        }
      }
    }
    return withOwnObjects(object, value);
  }

  private boolean isFree(ScalarCell cell) {
    return cell.type() instanceof CType.Int
        && cell.valueBits() >= Byte.SIZE
        && cell.bitWidth() <= Long.SIZE
        && !addresses.contains(cell.path())
        && task.options().rangeAt(cell.path()).isEmpty();
  }

  private static ObjectValue withOwnObjects(InputObject object, ObjectValue given) {
    ObjectValue value = given;
    for (PointerSlot slot : object.slots()) {
      if (!slot.mayBeNumber()) {
        value = slot.set(value, slot.firstValid().orElse(slot.in(given)));
      }
    }
    return value;
  }

  /** The numbers of an earlier value, and its pointers as far as they are NULL or not. */
  private static ObjectValue copied(InputObject object, ObjectValue own, ObjectValue earlier) {
    if ((object.terminated() && earlier.sizeBytes() > own.sizeBytes())
        || object.slots().stream().anyMatch(PointerSlot::mayBeNumber)) {
      return own;
    }
    ObjectValue value =
        new ObjectValue(Arrays.copyOf(earlier.bytes(), own.sizeBytes()), own.pointers());
    for (PointerSlot slot : object.slots()) {
      PointerTarget before =
          slot.offsetBytes() < earlier.sizeBytes() ? slot.in(earlier) : slot.in(own);
      boolean same = !(before instanceof PointerTarget.Into) && slot.choices().contains(before);
      value = slot.set(value, same ? before : slot.firstValid().orElse(slot.in(own)));
    }
    return value;
  }

  private List<InputObject> familyOf(Input argument) {
    return families.getOrDefault(argument.index(), List.of());
  }

  private InputVector donor() {
    if (random.nextInt(USES_OF_DONOR) == 0) {
      donor = seeds.next();
    }
    return donor;
  }

  private long any(long[] numbers) {
    return numbers[random.nextInt(numbers.length)];
  }
}
