package org.farkas.library.engine;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.farkas.frontend.clang.api.CppInterface;
import org.farkas.library.api.ApiOperation;
import org.farkas.library.api.ApiParameter;
import org.farkas.library.api.ApiParameter.Role;
import org.farkas.library.api.LibraryApi;
import org.farkas.library.api.PoolType;
import org.farkas.library.engine.EngineProtocol.Argument;
import org.farkas.library.engine.EngineProtocol.Check;
import org.farkas.library.engine.EngineProtocol.Mode;
import org.farkas.library.engine.EngineProtocol.Part;
import org.farkas.library.engine.EngineProtocol.Place;
import org.farkas.library.engine.EngineProtocol.Step;
import org.farkas.library.text.LibraryTest;
import org.farkas.library.text.SampleData;
import org.farkas.library.text.ValueText;
import org.farkas.source.CType;
import org.farkas.testcase.scenario.Scenario;
import org.farkas.testcase.scenario.ScenarioValue;
import org.jspecify.annotations.NullMarked;

/** Turns a message of {@code output.c} into a scenario with named variables. */
@NullMarked
final class EngineOutput {
  private static final Pattern RESERVED =
      Pattern.compile(
          "i|errno|bool|char|int|long|short|float|double|void|enum|struct|union|case|default|auto|const|static|register|signed|unsigned|switch|return|break|if|do|for|while|unix|linux|std|class|new|delete|this|template|operator|namespace|public|private|friend|using|try|catch|throw|and|or|not|xor|true|false|export|virtual|explicit|inline|extern|typename|concept|requires|(farkas|expect|fake|stub|test)_.*");

  private final LibraryApi api;
  private final SequencedMap<String, ScenarioValue> objects = new LinkedHashMap<>();

  private final Map<Place, String> names = new HashMap<>();

  private final Map<Integer, ApiOperation> operations = new HashMap<>();

  /** The places whose results need variables. */
  private final Set<Place> used = new HashSet<>();

  /** The steps that end with an exception. */
  private final Set<Integer> thrown = new HashSet<>();

  private final List<LibrarySearch.Sample> samples;

  private EngineOutput(
      LibraryApi api,
      LibrarySearch.Surroundings surroundings,
      List<Step> steps,
      List<Check> checks) {
    this.api = api;
    this.samples = surroundings.samples();
    steps.stream()
        .flatMap(it -> it.arguments().stream())
        .filter(it -> it.mode() == Mode.MADE)
        .forEach(it -> used.add(it.source()));
    for (Check check : checks) {
      if (check.kind() == LibraryTest.Kind.SAME) {
        used.add(check.same());
      }
      if (check.kind() == LibraryTest.Kind.THROWS) {
        thrown.add(check.subject().step());
      }
      if (check.field() != EngineProtocol.ABSENT
          || check.element() != EngineProtocol.ABSENT
          || check.kind() == LibraryTest.Kind.BYTES
          || check.kind() == LibraryTest.Kind.CHECKSUM) {
        used.add(check.subject());
      }
    }
  }

  static LibraryTest test(
      LibraryApi api, LibrarySearch.Surroundings surroundings, EngineProtocol.Test test) {
    EngineOutput reader = new EngineOutput(api, surroundings, test.steps(), test.checks());
    return new LibraryTest(
        reader.scenario(test.steps()),
        test.checks().stream().filter(reader::canFail).map(reader::check).toList(),
        test.key(),
        test.succeeds(),
        test.keepsBlocks(),
        test.keepsState(),
        test.usesFolder(),
        // A line number would soon be out of date.
        test.passed().stream()
            .map(it -> site(it, surroundings))
            .map(it -> new FaultSite(it.fault(), it.file(), 0).text())
            .distinct()
            .toList());
  }

  static FaultSite site(EngineProtocol.Site site, LibrarySearch.Surroundings surroundings) {
    return new FaultSite(site.fault(), EngineProtocol.text(site.file()), site.line())
        .within(surroundings.root());
  }

  static Scenario scenario(
      LibraryApi api, LibrarySearch.Surroundings surroundings, List<Step> steps) {
    return new EngineOutput(api, surroundings, steps, List.of()).scenario(steps);
  }

  private Scenario scenario(List<Step> steps) {
    return LibrarySearch.scenario(steps.stream().map(this::step).toList(), objects);
  }

  private Scenario.Operation step(Step step) {
    ApiOperation operation = api.operations().get(step.operation());
    int id = step.id();
    operations.put(id, operation);
    SequencedMap<String, ScenarioValue> arguments = new LinkedHashMap<>();
    for (int k = 0; k < operation.parameters().size(); k++) {
      ApiParameter each = operation.part(k);
      boolean endOfNull =
          each.role() == Role.END && k > 0 && step.arguments().get(k - 1).mode() == Mode.NULL_VALUE;
      arguments.put(
          each.name(),
          endOfNull
              ? new ScenarioValue.Null()
              : argument(
                  each,
                  operation.part(k + 1).role() == Role.END,
                  step.arguments().get(k),
                  Place.argument(id, k)));
    }
    Place result = Place.result(id);
    ApiParameter made = operation.result();
    boolean constructs = operation.form() == Scenario.Form.CONSTRUCT;
    // An object of a class must live until the end of the test.
    boolean isKept =
        !thrown.contains(id)
            && (constructs
                || (made.cpp().isPresent()
                    && made.isByValue()
                    && !api.types().get(made.type()).isShown()));
    return new Scenario.Operation(
        operation.form(),
        operation.name(),
        arguments,
        used.contains(result) || isKept
            ? Optional.of(name(result, operation.result()))
            : Optional.empty(),
        step.times(),
        operation.overload());
  }

  private ScenarioValue argument(
      ApiParameter parameter, boolean hasEnd, Argument argument, Place place) {
    long value = argument.value();
    UnaryOperator<ScenarioValue> counted =
        it -> argument.counted() ? composed(LibraryTest.COUNTED, it) : it;
    return switch (argument.mode()) {
      case NULL_VALUE, UNSET -> new ScenarioValue.Null();
      case ITEM ->
          composed(LibraryTest.ITEM, counted.apply(new ScenarioValue.Scalar(Long.toString(value))));
      case IN_FILE -> {
        ScenarioValue file =
            composed(
                LibraryTest.FILE,
                sample(argument)
                    .orElse(new ScenarioValue.Text(EngineProtocol.bytes(argument.bytes()), 0)));
        yield parameter.role() == Role.NUMBER ? composed(LibraryTest.DESCRIPTOR, file) : file;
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
            case NUMBER -> counted.apply(new ScenarioValue.Scalar(number(value, parameter)));
            case REAL -> new ScenarioValue.Scalar(number(value, parameter));
            case LENGTH, END -> new ScenarioValue.Scalar(Long.toString(value));
            case CALLBACK -> new ScenarioValue.Callback(api.callbacks().get((int) value));
            case CELL ->
                object(place, parameter, new ScenarioValue.Scalar(number(value, parameter)));
            case OBJECT, VARIABLE ->
                object(place, parameter, new ScenarioValue.Members(new LinkedHashMap<>()));
            case DATA, ANY, STREAM -> {
              Optional<ScenarioValue> sample = sample(argument);
              if (sample.isPresent()) {
                yield object(place, parameter, sample.get());
              } else if (argument.writable() && parameter.pointee().isChar()) {
                yield composed(
                    LibraryTest.WRITABLE,
                    new ScenarioValue.Text(EngineProtocol.bytes(argument.bytes()), 0));
              }
              long width = api.sizeOf(api.types().get(parameter.type()));
              String hexadecimal = argument.bytes();
              ScenarioValue bytes =
                  new ScenarioValue.Bytes(
                      hexadecimal, Math.max(value * width, hexadecimal.length() / 2));
              boolean narrow = width == 1;
              ScenarioValue data =
                  narrow ? new ScenarioValue.Text(LibraryTest.contents(bytes), value) : bytes;
              yield parameter.isLiteral()
                      || (narrow && parameter.isConstant() && value == 0 && !hasEnd)
                  ? data
                  : object(place, parameter, data);
            }
          };
    };
  }

  private Optional<ScenarioValue> sample(Argument argument) {
    return Optional.of(argument.sample())
        .filter(it -> it != EngineProtocol.ABSENT)
        .map(
            it ->
                new SampleData(
                        samples.get(it).path(),
                        argument.edits().stream()
                            .map(
                                each ->
                                    new SampleData.Edit(
                                        each.at(),
                                        each.removed(),
                                        EngineProtocol.bytes(each.added())))
                            .toList())
                    .value());
  }

  private static ScenarioValue composed(String form, ScenarioValue part) {
    return new ScenarioValue.Composed(form, new TreeMap<>(Map.of(0L, part)));
  }

  private static ScenarioValue address(String name) {
    return new ScenarioValue.Address(name, false, "", "");
  }

  private static String number(long value, ApiParameter parameter) {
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
    if (type.type() instanceof CType.Pointer && place.part() == Part.RETURNED) {
      stem = "list";
    } else if (!stem.matches("[A-Za-z]\\w*")
        || (!type.isData() && (parameter.role() == Role.VARIABLE || stem.length() < 3))) {
      stem =
          type.isData()
              ? (type.isText() ? "text" : "data")
              : api.declare(type.type(), "")
                  .replaceFirst("^[^<]*\\(.*|^std::function<.*", "callback")
                  .replaceFirst("<.*", "")
                  .replaceFirst("^std::\\w*stream$", "stream")
                  .replaceFirst(".*::", "")
                  .replaceAll("([A-Z])([A-Z][a-z])", "$1_$2")
                  .replaceAll("([a-z])([A-Z])", "$1_$2")
                  .toLowerCase(Locale.ROOT)
                  .replaceFirst("(_(.|struct|type|\\d+)?)+$", "")
                  .replaceFirst(".*[_ ]", "")
                  .replaceFirst("^(?![a-z]).*", "object");
    }
    if (RESERVED.matcher(stem).matches() || api.headers().names().contains(stem)) {
      stem = "the_" + stem;
    }
    String name = stem;
    for (int number = 2;
        names.containsValue(name) || api.headers().names().contains(name);
        number++) {
      name = stem + number;
    }
    names.put(place, name);
    return name;
  }

  private boolean canFail(Check check) {
    return check.kind() != LibraryTest.Kind.NOT_NULL
        || check.subject().part() != Part.RETURNED
        || Optional.ofNullable(operations.get(check.subject().step()))
            .flatMap(ApiOperation::cpp)
            .filter(CppInterface.Call::allocates)
            .isEmpty();
  }

  /** A field of a structure, an element of the object, or an element that a field points to. */
  private Optional<CType.Field> member(ApiParameter parameter, Check check) {
    Optional<CType.Field> field =
        Optional.of(check.field())
            .filter(it -> it != EngineProtocol.ABSENT)
            .map(it -> api.types().get(parameter.type()).fields().get(it));
    if (check.element() == EngineProtocol.ABSENT) {
      return field;
    }
    String name = "%s[%d]".formatted(field.map(CType.Field::name).orElse(""), check.element());
    CType type =
        field.map(it -> ((CType.Pointer) it.type()).pointee()).orElseGet(parameter::pointee);
    return Optional.of(new CType.Field(name, type, 0, 0));
  }

  private LibraryTest.Expectation check(Check check) {
    Place subject = check.subject();
    long value = check.value();
    ApiOperation operation = operations.getOrDefault(subject.step(), api.operations().getFirst());
    ApiParameter parameter =
        subject.part() == Part.ARGUMENT ? operation.part(subject.parameter()) : operation.result();
    Optional<CType.Field> member = member(parameter, check);
    String expected =
        switch (check.kind()) {
          case NUMBER ->
              api.cpp().isPresent()
                      && member.map(CType.Field::type).orElse(parameter.pointee()).isBool()
                  ? String.valueOf(value != 0)
                  : member
                      .map(it -> ValueText.integer(value, it.type(), List.of(), false))
                      .orElseGet(() -> number(value, parameter));
          case REAL -> Double.toString(Double.longBitsToDouble(value));
          case SAME -> names.getOrDefault(check.same(), "");
          case ITEM -> Long.toString(value);
          case CHECKSUM, DEVICE, LONG_FILE -> "0x%08x".formatted(value);
          case NULL, NOT_NULL, TEXT, BYTES, CALLS, THROWS, PRINTS, FILE, IGNORED ->
              EngineProtocol.bytes(check.bytes());
        };
    if (check.kind() == LibraryTest.Kind.THROWS) {
      String type = value < 0 ? "" : api.cpp().orElseThrow().exceptions().get((int) value - 1);
      // The messages of the standard library differ between its versions.
      boolean isOwn = !type.startsWith("std::") || !expected.matches("(?s)\\w*|[\\w:]*::.*");
      return new LibraryTest.Expectation(
          check.after(), "", type, check.kind(), isOwn ? expected : "", 0);
    }
    if (check.kind() == LibraryTest.Kind.PRINTS) {
      int cutAt = check.cut() ? expected.length() : 0;
      return new LibraryTest.Expectation(
          check.after(), "", check.stream(), check.kind(), expected, cutAt);
    }
    return new LibraryTest.Expectation(
        check.after(),
        names.getOrDefault(check.subject(), ""),
        member.map(CType.Field::name).orElse(EngineProtocol.bytes(check.file())),
        check.kind(),
        expected,
        check.size());
  }
}
