package org.farkas.app.delivery.names;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.criteria.names.Circumstance;
import org.farkas.criteria.names.Circumstance.Kind;
import org.farkas.criteria.names.Wording;
import org.farkas.emit.syntax.ValueSpelling;
import org.farkas.emit.values.InputSpellings;
import org.farkas.exec.stubs.StubFailures;
import org.farkas.search.shrink.EntryParameters;
import org.farkas.search.shrink.InputCell;
import org.farkas.search.shrink.InputPointer;
import org.farkas.source.CType;
import org.farkas.source.CallSequence;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.StubCall;
import org.farkas.testcase.StubNames;
import org.farkas.testcase.calls.InputRole;
import org.farkas.testcase.calls.PreparedInputs;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Puts the inputs of a test into words, and gives it single inputs of another test. */
@NullMarked
final class InputFacts {
  /** Larger objects are buffers and tables, whose single elements say little. */
  private static final int MAX_OBJECT_BYTES = 16 << 10;

  private static final int MAX_ELEMENTS = 16;

  private static final Pattern PRINTABLE = Pattern.compile("[\\s -~]");

  /** Objects beyond these many facts lie deep behind pointers. */
  private static final int ENOUGH_FACTS = 100;

  /** Where the inputs hold a circumstance. */
  private sealed interface Place {}

  private record Scalar(InputCell cell) implements Place {}

  private record Pointer(InputPointer pointer) implements Place {}

  /** The text has a character for each byte. */
  private record Text(int object, String text) implements Place {}

  private record FailingAllocation(int number) implements Place {}

  private final SourceModel source;
  private final InputVector inputs;
  private final FunctionInfo unit;
  private final StubFailures failures;
  private final InputSpellings spellings;
  private final EntryParameters parameters;
  private final SequencedMap<String, Circumstance> facts = new LinkedHashMap<>();
  private final Map<String, Place> places = new HashMap<>();

  /**
   * Describes the inputs.
   *
   * @param read by object id, the bytes whose values the run uses
   */
  InputFacts(
      SourceModel source, InputVector inputs, StubFailures failures, IntFunction<BitSet> read) {
    this.source = source;
    this.inputs = inputs;
    this.failures = failures;
    this.unit = source.function(inputs.kind().unit()).orElseThrow();
    this.spellings = new InputSpellings(source, source.constants(), inputs);
    this.parameters = new EntryParameters(source, inputs);
    for (int number : inputs.failingAllocations()) {
      String subject = "allocation " + (number + 1);
      add(new Circumstance(Kind.FAILURE, subject, subject, ""), new FailingAllocation(number));
    }
    smallObjects(source, inputs)
        .filter(it -> !PreparedInputs.withoutValue(inputs).contains(it.id()))
        .sorted(Comparator.comparingInt(this::rank))
        .takeWhile(_ -> facts.size() < ENOUGH_FACTS)
        .forEachOrdered(it -> add(it, read.apply(it.id())));
  }

  InputVector inputs() {
    return inputs;
  }

  List<Circumstance> all() {
    return List.copyOf(facts.values());
  }

  /**
   * The unit's own arguments come first, and then the latest results of stubs. A text says more
   * than a number.
   */
  private int rank(InputObject object) {
    return switch (object.origin()) {
      case InputObject.StubResult _ -> 2 * inputs.objectCount() - object.id();
      case InputObject.Pointee it when isText(object) ->
          isArgument(inputs.object(it.owner())) ? 0 : 2 * inputs.objectCount();
      default -> isArgument(object) ? 1 : 2 * inputs.objectCount() + 1;
    };
  }

  private void add(InputObject object, BitSet read) {
    boolean passed =
        object.origin() instanceof InputObject.Parameter
            || object.origin() instanceof InputObject.StubResult
            || (object.origin() instanceof InputObject.StubOutput it && it.parameter() >= 0);
    if (object.holdsInput()) {
      addText(object, "input", inputs.characters(object.id()));
      return;
    }
    if (object.origin() instanceof InputObject.InitialVariable || (!passed && read.isEmpty())) {
      return;
    }
    ObjectValue value = inputs.values().get(object.id());
    if (isText(object)) {
      addText(object, subject(object.name()), characters(object));
      return;
    }
    InputCell.of(object)
        .filter(it -> passed || read.get((int) (it.cell().bitOffset() / Byte.SIZE)))
        .filter(it -> it.cell().bitWidth() <= Long.SIZE && !it.isHidden(inputs))
        .filter(it -> parameters.role(it) == InputRole.VALUE)
        .limit(object.elementType().isNumber() ? MAX_ELEMENTS : ENOUGH_FACTS)
        .forEach(
            it ->
                spelled(
                        it.cell().type(),
                        value,
                        it.cell().bitOffset(),
                        it.cell().bitWidth(),
                        spellings.of(object.id()))
                    .ifPresent(text -> add(object, it.cell().path(), text, new Scalar(it))));
    object.slots().stream()
        .filter(it -> it.choices().size() > 1 && (passed || read.get((int) it.offsetBytes())))
        .map(it -> new InputPointer(object.id(), it))
        .forEach(
            it ->
                add(
                    object,
                    it.slot().path(),
                    it.isNull(inputs) ? Circumstance.NULL : Wording.VALID,
                    new Pointer(it)));
  }

  /** An array of other bytes is a text if three quarters of them are printable. */
  private boolean isText(InputObject object) {
    if (object.elementType().isChar() || !object.elementType().isByte()) {
      return object.elementType().isChar() && (object.count() > 1 || object.terminated());
    }
    String text = new String(characters(object), StandardCharsets.ISO_8859_1);
    return text.length() > 1 && 4 * PRINTABLE.matcher(text).results().count() >= 3L * text.length();
  }

  /** The bytes before the zeros at the end; of a string, before its first zero. */
  private byte[] characters(InputObject object) {
    byte[] all = inputs.values().get(object.id()).bytes();
    int length = 0;
    for (int i = 0; i < all.length && (all[i] != 0 || !object.elementType().isChar()); i++) {
      length = all[i] == 0 ? length : i + 1;
    }
    return Arrays.copyOf(all, length);
  }

  private void addText(InputObject object, String subject, byte[] text) {
    String whole = new String(text, StandardCharsets.ISO_8859_1);
    boolean own =
        object.origin() instanceof InputObject.Pointee it && isArgument(inputs.object(it.owner()));
    boolean alone = unit.parameters().size() == 1 && text.length > 0;
    add(
        new Circumstance(
            own ? Kind.ARGUMENT : Kind.STATE,
            object.name() + " text",
            own && alone ? "" : subject,
            Wording.text(whole),
            whole),
        new Text(object.id(), whole));
  }

  private void add(InputObject object, String path, String value, Place place) {
    boolean whole = path.equals(object.name());
    if (whole && object.origin() instanceof InputObject.StubResult result) {
      Kind kind = failingCall(object.id()).isPresent() ? Kind.FAILURE : Kind.ANSWER;
      String nth = result.call() == 0 ? "" : " call " + (result.call() + 1);
      stubName(result.function())
          .ifPresent(it -> add(new Circumstance(kind, path, it + nth, value), place));
    } else if (whole && object.origin() instanceof InputObject.StubOutput output) {
      outputName(output).ifPresent(it -> add(new Circumstance(Kind.STATE, path, it, value), place));
    } else if (whole && isArgument(object)) {
      boolean alone = unit.parameters().size() == 1 && place instanceof Scalar;
      add(
          new Circumstance(
              Kind.ARGUMENT, path, alone && !value.matches("[a-z]+") ? "" : subject(path), value),
          place);
    } else {
      add(new Circumstance(Kind.STATE, path, subject(path), value), place);
    }
  }

  private void add(Circumstance fact, Place place) {
    if (!fact.subject().contains("__") && facts.putIfAbsent(fact.key(), fact) == null) {
      places.put(fact.key(), place);
    }
  }

  private Optional<StubCall> failingCall(int result) {
    return failures.planned(inputs).stream()
        .filter(it -> it.result().equals(Optional.of(result)))
        .findFirst();
  }

  private Optional<String> stubName(String symbol) {
    if (StubNames.isPointerStub(symbol)) {
      return Optional.of("callback");
    }
    return unit.cpp().isPresent()
        ? unit.entry().flatMap(it -> CallEffects.callee(it, symbol))
        : source.function(symbol).map(FunctionInfo::spelling);
  }

  /** What a stub writes is known by its parameter. */
  private Optional<String> outputName(InputObject.StubOutput output) {
    return output.parameter() < 0
        ? Optional.of("errno").filter(_ -> output.parameter() == StubCall.ERRNO)
        : source.function(output.function()).stream()
            .flatMap(stub -> stub.parameters().stream().skip(output.parameter()).limit(1))
            .map(FunctionInfo.Parameter::name)
            .filter(name -> !name.isEmpty() && unit.cpp().isEmpty())
            .findFirst()
            .or(() -> stubName(output.function()).map(it -> it + " output"));
  }

  /** Whether the unit gets it, and not a call of the set-up. */
  private boolean isArgument(InputObject object) {
    String label = label(inputs, object.name());
    return object.origin() instanceof InputObject.Parameter
        && (!label.contains("().") || label.startsWith(unit.name() + "()."))
        && !label.matches(".*_(new|call)\\d_.*");
  }

  /** The last member of a path, with its subscripts. */
  private String subject(String path) {
    return label(inputs, path)
        .replaceAll("\\{\\d+}|.*(\\.|->)|\\*|\\w*_(new|call)\\d_|\\(\\)(#\\d+)?", "")
        .replaceFirst("^volatile ", "")
        .replaceFirst("^argument \\d+ of (\\w+)(#\\d+)?", "$1 output");
  }

  /** The inputs with one of them as another test has it, or else with its plainest value. */
  Optional<InputVector> moved(Circumstance fact, InputFacts other) {
    Place theirs = other.places.get(fact.key());
    return Optional.ofNullable(places.get(fact.key()))
        .map(own -> moved(own, theirs, other.inputs))
        .filter(it -> !it.equals(inputs));
  }

  private InputVector moved(Place own, @Nullable Place theirs, InputVector others) {
    return switch (own) {
      case FailingAllocation(int number) ->
          inputs.withFailingAllocations(
              inputs.failingAllocations().stream().filter(it -> it != number).toList());
      case Scalar(InputCell cell) when theirs instanceof Scalar(InputCell their) ->
          cell.with(inputs, their.bits(others));
      case Scalar(InputCell cell) ->
          failingCall(cell.object())
              .map(it -> failures.succeeding(it, inputs))
              .orElseGet(() -> cell.with(inputs, cell.encode(cell.bits(inputs) == 0 ? 1 : 0)));
      case Pointer(InputPointer it) ->
          (it.isNull(inputs)
                  ? it.slot().firstValid()
                  : it.slot().choices().stream()
                      .filter(PointerTarget.Null.class::isInstance)
                      .findFirst())
              .map(target -> it.with(inputs, target))
              .orElse(inputs);
      case Text(int id, String _) ->
          withText(
              id,
              theirs instanceof Text it
                  ? it.text().getBytes(StandardCharsets.ISO_8859_1)
                  : new byte[0]);
    };
  }

  private InputVector withText(int id, byte[] text) {
    InputObject object = inputs.object(id);
    if (object.holdsInput()) {
      return inputs;
    }
    InputVector roomy =
        object.guessedCount() && object.count() <= text.length
            ? inputs.resized(id, text.length + 1L)
            : inputs;
    int size = roomy.values().get(id).sizeBytes();
    return size <= text.length
        ? inputs
        : roomy.withValue(
            id, new ObjectValue(Arrays.copyOf(text, size), roomy.values().get(id).pointers()));
  }

  /** A number in words, or the constant or character by which the test writes it. */
  static Optional<String> spelled(
      CType type, ObjectValue value, long bitOffset, int bitWidth, ValueSpelling spelling) {
    if (!type.isInteger() && !(type instanceof CType.Floating && bitWidth <= Long.SIZE)) {
      return Optional.empty();
    }
    String text = spelling.scalar(type, value, bitOffset, bitWidth);
    if (text.startsWith("'")) {
      return Optional.of(Wording.text(Character.toString((int) value.bits(bitOffset, Byte.SIZE))));
    }
    String plain = text.replaceFirst("^\\([\\w :]+\\) ?", "");
    return Optional.of(
        plain.matches("-?[A-Za-z][\\w:]*([ |+-]+[\\w:]+)?")
            ? plain.replace(" + ", " plus ").replace(" - ", " minus ").replace(" | ", " or ")
            : Wording.number(plain));
  }

  static Stream<InputObject> smallObjects(SourceModel source, InputVector inputs) {
    Set<Integer> unused = PreparedInputs.unused(inputs);
    return IntStream.range(0, inputs.objectCount())
        .filter(it -> !unused.contains(it))
        .mapToObj(inputs::object)
        .filter(new EntryParameters(source, inputs)::isArgument)
        .filter(object -> object.sizeBytes() <= MAX_OBJECT_BYTES);
  }

  static String label(InputVector inputs, String path) {
    return PreparedInputs.label(inputs, CallSequence.spoken(path));
  }
}
