package org.farkas.strategy.fuzz;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.cfg.CallGraph;
import org.farkas.exec.library.AtomicLibrary;
import org.farkas.exec.library.LibraryModels;
import org.farkas.exec.library.LibraryResults;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.stubs.ErrorNames;
import org.farkas.search.UnitTask;
import org.farkas.search.entry.FirstGuess;
import org.farkas.search.random.SeedVectors;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.farkas.source.stubs.StubSummary;
import org.farkas.testcase.BaseAddresses;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.MainArguments;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.Played;
import org.farkas.testcase.PointerSlot;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.ScalarCell;
import org.farkas.testcase.ShapeGuess;
import org.farkas.testcase.ShapeOptions;
import org.farkas.testcase.StubCall;
import org.farkas.testcase.fuzz.Field;
import org.farkas.testcase.fuzz.ImageFormat;
import org.jspecify.annotations.NullMarked;

/**
 * The inputs that the fuzzer varies: one layout with roomy buffers, the results of stubs that give
 * only a number, and the other stub calls that tests have planned so far.
 */
@NullMarked
final class FuzzedInputs {
  private static final int FEW_OBJECTS = 16;
  private static final long MAX_BUFFER_BYTES = 256;
  private static final long ALL_BUFFERS_BYTES = 4_096;
  private static final long STUB_BUFFER_BYTES = 32;
  private static final int MAX_PLANNED_CALLS = 128;

  private final UnitTask task;
  private final SeedVectors guesses;
  private final FormatBuilder builder = new FormatBuilder();
  private final Set<String> numberStubs = new HashSet<>();
  private final Optional<MainArguments> arguments;
  private final Set<String> addresses;

  private InputVector base;
  private ImageFormat format;

  FuzzedInputs(UnitTask task) {
    this.task = task;
    ShapeGuess guess = shape(task);
    InputLayout layout = task.layout(guess);
    this.guesses = SeedVectors.of(task, guess, task.seed() + 1);
    this.arguments = MainArguments.of(layout);
    this.addresses = BaseAddresses.of(layout).keySet();
    InputVector first = guesses.next();
    List<ObjectValue> values = new ArrayList<>(first.values().subList(0, layout.objects().size()));
    arguments.ifPresent(each -> values.set(each.strings().id(), allArguments(each.strings())));
    this.base = InputVector.of(layout, values);
    addNumberStubs();
    layout.objects().forEach(object -> add(object, task.options()));
    this.format = builder.format(base, SeedVectors.literals(task));
  }

  ImageFormat format() {
    return format;
  }

  /** The next of the boundary and random inputs. */
  InputVector guess() {
    return guesses.next();
  }

  /** Whether a run has called a stub for which no image holds results yet. */
  boolean lacksCalls(Map<String, Integer> made) {
    return canGrow()
        && made.entrySet().stream()
            .anyMatch(
                each ->
                    isPlanned(each.getKey())
                        && planned(each.getKey())
                            < Math.min(each.getValue(), Machine.MAX_ADDED_CALLS));
  }

  /** Whether a call is one of a stub that may have outputs. */
  boolean mayWrite(StubCall call) {
    return !numberStubs.contains(call.function());
  }

  /** Extends the format with the stub calls of a test that it lacks. */
  void addCallsOf(InputVector test) {
    int before = base.stubCalls().size();
    for (StubCall call : test.stubCalls()) {
      if (canGrow()
          && !Played.plays(call, task.source())
          && isPlanned(call.function())
          && call.call() == planned(call.function())) {
        int first = base.objectCount();
        base = PlannedCalls.appended(base, test, call, FuzzedInputs::enlarged);
        for (int id = first; id < base.objectCount(); id++) {
          add(base.object(id), ShapeOptions.DEFAULT);
        }
      }
    }
    if (base.stubCalls().size() > before) {
      format = builder.format(base, format.words());
    }
  }

  /** Allocators and assertion handlers need no plan. */
  private boolean isPlanned(String stub) {
    return !numberStubs.contains(stub) && !base.layout().stubs().of(stub).acts();
  }

  private boolean canGrow() {
    return !builder.isFull() && base.stubCalls().size() < MAX_PLANNED_CALLS;
  }

  private long planned(String stub) {
    return base.stubCalls().stream().filter(call -> call.function().equals(stub)).count();
  }

  private static ShapeGuess shape(UnitTask task) {
    boolean small = task.layout(ShapeGuess.FIRST).objects().size() <= FEW_OBJECTS;
    ShapeGuess guess =
        FirstGuess.enlarged(task, small ? ShapeGuess.ROOMY.withSharing(false) : ShapeGuess.FIRST);
    List<InputObject> buffers =
        task.layout(guess).objects().stream().filter(FuzzedInputs::isBuffer).toList();
    long capacity = Math.min(MAX_BUFFER_BYTES, ALL_BUFFERS_BYTES / Math.max(1, buffers.size()));
    for (InputObject buffer : buffers) {
      if (buffer.count() < capacity) {
        guess = guess.withCapacity(buffer.name().replaceFirst("^\\*", ""), capacity);
      }
    }
    return guess;
  }

  private static boolean isBuffer(InputObject object) {
    return object.guessedCount()
        && !(object.origin() instanceof InputObject.StubOutput)
        && (object.holdsInput()
            || (object.elementType() instanceof CType.Int type && type.sizeBytes() == 1));
  }

  private static InputObject enlarged(InputObject object) {
    long count = object.holdsInput() ? MAX_BUFFER_BYTES + 1 : STUB_BUFFER_BYTES;
    return isBuffer(object) && object.count() < count ? object.withCount(count, List.of()) : object;
  }

  /** An {@code argv} with as many strings as fit; a test keeps the first {@code argc}. */
  private static ObjectValue allArguments(InputObject strings) {
    ObjectValue value = ObjectValue.zero(strings.sizeBytes());
    for (PointerSlot slot : strings.slots()) {
      boolean last = slot.equals(strings.slots().getLast());
      value = slot.set(value, last ? new PointerTarget.Null() : slot.choices().getLast());
    }
    return value;
  }

  /** The stubs that return a number and write nothing, in the order of the source. */
  private void addNumberStubs() {
    Set<String> called = CallGraph.of(task.module()).reachableFrom(List.of(task.function().name()));
    for (FunctionInfo function : task.source().functions()) {
      if (called.contains(function.name()) && givesOnlyNumber(function) && !builder.isFull()) {
        InputObject result = PlannedCalls.result(task.source(), base, function.name(), 0);
        ScalarCell.of(result).stream()
            .flatMap(cell -> numbers(result, cell, ShapeOptions.DEFAULT).stream())
            .forEach(
                numbers -> {
                  builder.addResults(function.name(), (int) result.sizeBytes(), numbers);
                  numberStubs.add(function.name());
                });
      }
    }
  }

  private boolean givesOnlyNumber(FunctionInfo function) {
    CType result = function.type().result();
    StubSummary summary = base.layout().stubs().of(function.name());
    return !function.defined()
        && !summary.acts()
        && Stream.ofNullable(task.module().functions().get(function.name()))
            .anyMatch(each -> each.declaration() && !each.noReturn())
        && LibraryModels.treatment(function.name()) == LibraryModels.Treatment.STUB
        && !AtomicLibrary.contains(function.name())
        && result.isNumber()
        && function.type().parameters().stream()
            .noneMatch(each -> each instanceof CType.Pointer pointer && !pointer.pointeeConst());
  }

  private void add(InputObject object, ShapeOptions options) {
    ObjectValue value = base.values().get(object.id());
    builder.addObject(
        object,
        value,
        cell -> numbers(object, cell, options),
        slot -> choices(object, slot, value));
  }

  private Optional<Field.Numbers> numbers(
      InputObject object, ScalarCell cell, ShapeOptions options) {
    Optional<ShapeOptions.Range> range = options.rangeAt(cell.path());
    if (object.origin() instanceof InputObject.StubResult(String stub, int _)) {
      range =
          LibraryResults.range(stub)
              .map(each -> range(each.least(), each.greatest()))
              .or(() -> results(base.layout().stubs().of(stub), cell));
    } else if (object.origin() instanceof InputObject.StubOutput output && output.parameter() < 0) {
      range =
          Optional.of(
              output.parameter() == StubCall.ERRNO
                  ? range(0, ErrorNames.LAST)
                  : range(-1, STUB_BUFFER_BYTES));
    } else if (arguments.filter(each -> each.count().id() == object.id()).isPresent()) {
      range = Optional.of(range(0, arguments.orElseThrow().strings().count() - 1));
    }
    return addresses.contains(cell.path()) ? Optional.empty() : CellNumbers.of(cell, range);
  }

  /** The numbers between the least and the greatest result that a summary allows. */
  private static Optional<ShapeOptions.Range> results(StubSummary summary, ScalarCell cell) {
    boolean signed =
        cell.type() instanceof CType.Enumeration type
            ? type.underlying().signed()
            : cell.type() instanceof CType.Int number && number.signed();
    return summary
        .first(StubSummary.ReturnsOneOf.class)
        .map(fact -> range(Collections.min(fact.values()), Collections.max(fact.values())))
        .or(
            () ->
                summary
                    .first(StubSummary.ReturnsRange.class)
                    .map(
                        fact ->
                            range(
                                fact.least(),
                                fact.atMost() == StubSummary.ABSENT
                                    ? Integer.MAX_VALUE
                                    : MAX_BUFFER_BYTES)))
        .filter(
            range -> cell.valueBits() >= Integer.SIZE && (signed || !range.low().startsWith("-")));
  }

  private static ShapeOptions.Range range(long low, long high) {
    return new ShapeOptions.Range(Long.toString(low), Long.toString(high));
  }

  /**
   * A pointer that may point into an earlier pointer's object is a cursor: its index is its
   * position there. Any other points to its own objects, or to none.
   */
  private List<PointerTarget> choices(InputObject owner, PointerSlot slot, ObjectValue value) {
    boolean ofMain =
        arguments
            .filter(each -> each.vector().id() == owner.id() || each.strings().id() == owner.id())
            .isPresent();
    if (ofMain || !task.options().aliases().isEmpty()) {
      return List.of(slot.in(value));
    }
    InputObject.Origin own = new InputObject.Pointee(owner.id(), slot.offsetBytes());
    List<PointerTarget.Into> places =
        slot.choices().stream()
            .filter(PointerTarget.Into.class::isInstance)
            .map(PointerTarget.Into.class::cast)
            .sorted(Comparator.comparingLong(PointerTarget.Into::offsetBytes))
            .toList();
    int earliest = places.stream().mapToInt(PointerTarget.Into::object).min().orElse(0);
    boolean cursor = !places.isEmpty() && !base.object(earliest).origin().equals(own);
    List<PointerTarget> choices = new ArrayList<>();
    for (PointerTarget.Into place : places) {
      boolean ownStart =
          place.offsetBytes() == 0 && base.object(place.object()).origin().equals(own);
      if (cursor ? place.object() == earliest : ownStart) {
        choices.add(place);
      }
    }
    // Without the structure around it, a part ends most runs in a fault.
    List<PointerTarget.Into> inContainers =
        places.stream()
            .filter(place -> base.object(place.object()).name().endsWith("*)" + slot.path() + ")"))
            .toList();
    if (!cursor && !inContainers.isEmpty()) {
      choices = new ArrayList<>(inContainers);
    }
    slot.choices().stream()
        .filter(
            each -> !(each instanceof PointerTarget.Into || each instanceof PointerTarget.Beyond))
        .forEach(choices::add);
    return choices.isEmpty() ? List.of(slot.in(value)) : choices;
  }
}
