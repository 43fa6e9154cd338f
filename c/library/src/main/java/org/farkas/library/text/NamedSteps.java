package org.farkas.library.text;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.farkas.library.api.ApiOperation;
import org.farkas.library.api.ApiParameter;
import org.farkas.library.api.ApiParameter.Role;
import org.farkas.library.api.LibraryApi;
import org.farkas.library.api.PoolType;
import org.farkas.rows.Argument;
import org.farkas.rows.Place;
import org.farkas.rows.Step;
import org.farkas.rows.Steps;
import org.farkas.source.CType;
import org.farkas.testcase.scenario.Scenario;
import org.farkas.testcase.scenario.ScenarioValue;
import org.jspecify.annotations.NullMarked;

/** Turns steps into a scenario, whose objects have the names of variables. */
@NullMarked
public final class NamedSteps {
  private final LibraryApi api;
  private final List<String> samplePaths;
  private final SequencedMap<String, ScenarioValue> objects = new LinkedHashMap<>();
  private final Map<Place, String> names = new HashMap<>();
  private final Set<String> taken = new HashSet<>();
  private final Set<Place> lists = new HashSet<>();

  /** The places whose results need variables. */
  private final Set<Place> used = new HashSet<>();

  /** The arguments that are parameters of the function which makes the steps. */
  private final Map<Place, ScenarioValue> parameters = new HashMap<>();

  /** The paths of the samples are in the order of their indexes. */
  public NamedSteps(LibraryApi api, List<String> samplePaths) {
    this.api = api;
    this.samplePaths = samplePaths;
  }

  /** Gives a result a variable even if no later step takes it. */
  void keep(Place result) {
    used.add(result);
  }

  /** Lets an argument be a {@link DataParameter}, or a scalar with the name of a variable. */
  void replace(Place argument, ScenarioValue value) {
    parameters.put(argument, value);
  }

  /** Takes a name that starts like a stem, and that no other variable has. */
  String take(String stem) {
    String name = Identifiers.free(stem, api.headers().names()::contains, taken::contains);
    taken.add(name);
    return name;
  }

  /** Empty if the place has no variable. */
  Optional<String> nameOf(Place place) {
    return Optional.ofNullable(names.get(place));
  }

  public Scenario of(List<Step> steps) {
    return of(steps, Set.of());
  }

  /** The steps with some indexes always throw, and so make nothing. */
  Scenario of(List<Step> steps, Set<Integer> thrown) {
    steps.stream().flatMap(Step::sources).forEach(used::add);
    List<Step> calls = Steps.calls(steps);
    return LibraryCalls.scenario(
        steps.stream()
            .map(
                it ->
                    step(
                        it,
                        thrown.contains(it.id()),
                        !calls.isEmpty() && it.id() == calls.getLast().id()))
            .toList(),
        objects);
  }

  private Scenario.Operation step(Step step, boolean isThrown, boolean isLast) {
    ApiOperation operation = api.operations().get(step.operation());
    SequencedMap<String, ScenarioValue> arguments = new LinkedHashMap<>();
    for (int k = 0; k < operation.parameters().size(); k++) {
      ApiParameter each = operation.part(k);
      boolean endOfNull =
          each.role() == Role.END
              && k > 0
              && step.arguments().get(k - 1).mode() == Argument.Mode.NULL_VALUE;
      arguments.put(
          each.name(), endOfNull ? new ScenarioValue.Null() : argument(operation, step, k));
    }
    Place result = Place.result(step.id());
    ApiParameter made = operation.result();
    if (operation.purpose() == ApiOperation.Purpose.ARRAY) {
      lists.add(result);
    }
    // An object of a class must live until the end of the calls.
    boolean isKept =
        !isThrown
            && (made.cpp().isEmpty()
                ? operation.form() == Scenario.Form.CONSTRUCT
                : !isLast && made.isByValue() && !api.types().get(made.type()).isShown());
    return new Scenario.Operation(
        operation.form(),
        operation.name(),
        arguments,
        used.contains(result) || isKept ? Optional.of(name(result, made)) : Optional.empty(),
        step.times(),
        operation.overload());
  }

  private ScenarioValue argument(ApiOperation operation, Step step, int position) {
    ApiParameter parameter = operation.part(position);
    Argument argument = step.arguments().get(position);
    Place place = new Place(step.id(), position);
    Optional<ScenarioValue> given = Optional.ofNullable(parameters.get(place));
    UnaryOperator<ScenarioValue> counted =
        it -> argument.counted() ? composed(LibraryCalls.COUNTED, it) : it;
    ScenarioValue plain = given.orElse(new ScenarioValue.Scalar(Long.toString(argument.value())));
    Supplier<ScenarioValue> number =
        () ->
            given
                .or(() -> lengthOf(parameter, step))
                .orElseGet(() -> new ScenarioValue.Scalar(number(argument.value(), parameter)));
    return switch (argument.mode()) {
      case NULL_VALUE, UNSET -> new ScenarioValue.Null();
      case ITEM -> composed(LibraryCalls.ITEM, counted.apply(plain));
      case IN_FILE -> {
        ScenarioValue file =
            composed(
                LibraryCalls.FILE,
                given
                    .or(() -> sample(argument))
                    .orElse(new ScenarioValue.Text(argument.data(), 0)));
        yield parameter.role() == Role.NUMBER ? composed(LibraryCalls.DESCRIPTOR, file) : file;
      }
      case MADE -> {
        String name = names.getOrDefault(argument.source(), "");
        yield objects.containsKey(name) ? address(name) : new ScenarioValue.Made(name, false);
      }
      // The search marks a cell that has turned out to be an array.
      case VALUE ->
          switch (parameter.role() == Role.CELL && argument.array()
              ? Role.DATA
              : parameter.role()) {
            case NOTHING -> new ScenarioValue.Null();
            case NUMBER, REAL -> counted.apply(number.get());
            case LENGTH, END -> lengthOf(parameter, step).orElse(plain);
            case CALLBACK ->
                new ScenarioValue.Callback(api.callbacks().get((int) argument.value()));
            case CELL -> object(place, parameter, number.get());
            case OBJECT, VARIABLE ->
                object(place, parameter, new ScenarioValue.Members(new LinkedHashMap<>()));
            case DATA, ANY, STREAM ->
                given
                    .map(it -> parameter.isConstant() ? it : object(place, parameter, it))
                    .orElseGet(
                        () ->
                            data(
                                parameter,
                                operation.part(position + 1).role() == Role.END,
                                argument,
                                place));
          };
    };
  }

  /** The length of data that is a parameter, or a copy of one. */
  private Optional<ScenarioValue> lengthOf(ApiParameter length, Step step) {
    if (length.partner() < 0
        || step.arguments().get(length.partner()).mode() == Argument.Mode.IN_FILE) {
      return Optional.empty();
    }
    Argument data = step.arguments().get(length.partner());
    return DataParameter.of(
            parameters.get(data.isMade() ? data.source() : new Place(step.id(), length.partner())))
        .map(it -> new ScenarioValue.Scalar(it.size()));
  }

  private ScenarioValue data(
      ApiParameter parameter, boolean hasEnd, Argument argument, Place place) {
    Optional<ScenarioValue> sample = sample(argument);
    if (sample.isPresent()) {
      return object(place, parameter, sample.get());
    } else if (argument.writable() && parameter.pointee().isChar()) {
      return composed(LibraryCalls.WRITABLE, new ScenarioValue.Text(argument.data(), 0));
    }
    long width = api.sizeOf(api.types().get(parameter.type()));
    ScenarioValue data =
        width == 1
            ? new ScenarioValue.Text(argument.data(), argument.value())
            : new ScenarioValue.Bytes(
                argument.bytes(),
                Math.max(argument.value() * width, argument.bytes().length() / 2));
    return parameter.isLiteral()
            || (width == 1 && parameter.isConstant() && argument.value() == 0 && !hasEnd)
        ? data
        : object(place, parameter, data);
  }

  private Optional<ScenarioValue> sample(Argument argument) {
    if (!argument.hasSample()) {
      return Optional.empty();
    }
    List<SampleData.Edit> edits =
        argument.edits().stream()
            .map(it -> new SampleData.Edit(it.at(), it.removed(), Argument.decoded(it.added())))
            .toList();
    return Optional.of(new SampleData(samplePaths.get(argument.sample()), edits).value());
  }

  private static ScenarioValue composed(String form, ScenarioValue part) {
    return new ScenarioValue.Composed(form, new TreeMap<>(Map.of(0L, part)));
  }

  private static ScenarioValue address(String name) {
    return new ScenarioValue.Address(name, false, "", "");
  }

  static String number(long value, ApiParameter parameter) {
    return parameter.integer().isEmpty()
        ? Double.toString(Double.longBitsToDouble(value))
        : ValueText.integer(
            value,
            parameter.pointee(),
            parameter.choices(),
            parameter.domain() == ApiParameter.Domain.FLAGS);
  }

  private ScenarioValue object(Place place, ApiParameter parameter, ScenarioValue initial) {
    String name = name(place, parameter);
    objects.put(name, initial);
    return address(name);
  }

  /** A variable has the name of its parameter, or the last word of its type. */
  private String name(Place place, ApiParameter parameter) {
    PoolType type = api.types().get(parameter.type());
    String stem = parameter.name().replaceFirst(".*\\.", "");
    if (place.isResult() && (type.type() instanceof CType.Pointer || lists.contains(place))) {
      stem = "list";
    } else if (!stem.matches("[A-Za-z]\\w*")
        || (!type.isData() && (parameter.role() == Role.VARIABLE || stem.length() < 3))) {
      stem =
          type.isData()
              ? (type.isText() ? "text" : "data")
              : Identifiers.ofObject(api.declare(type.type(), ""));
    }
    String name = take(stem);
    names.put(place, name);
    return name;
  }
}
