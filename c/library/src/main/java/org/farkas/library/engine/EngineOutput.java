package org.farkas.library.engine;

import com.fasterxml.jackson.databind.JsonNode;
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
import org.farkas.library.engine.EngineInput.Mode;
import org.farkas.library.text.LibraryTest;
import org.farkas.library.text.ValueText;
import org.farkas.source.CType;
import org.farkas.testcase.scenario.Scenario;
import org.farkas.testcase.scenario.ScenarioValue;
import org.jspecify.annotations.NullMarked;

/** Turns one line of {@code tests.h} into a scenario with named variables. */
@SuppressWarnings("EnumOrdinal") // the enumerations mirror those of the engine
@NullMarked
final class EngineOutput {
  private static final int WHOLE = 255;
  private static final int FIRST_ELEMENT = 100;
  private static final int FIRST_NUMBER = 128;
  private static final int MAX_ELEMENTS = 4;
  private static final int FIRST_ARGUMENT = 3;
  private static final List<String> STREAMS =
      List.of("stdout", "stderr", "std::cout", "std::cerr", "std::clog");
  private static final Pattern RESERVED =
      Pattern.compile(
          "i|errno|bool|char|int|long|short|float|double|void|enum|struct|union|case|default|auto|const|static|register|signed|unsigned|switch|return|break|if|do|for|while|unix|linux|std|class|new|delete|this|template|operator|namespace|public|private|friend|using|try|catch|throw|and|or|not|xor|true|false|export|virtual|explicit|inline|extern|typename|concept|requires|(farkas|expect|fake|stub|test)_.*");

  private final LibraryApi api;
  private final SequencedMap<String, ScenarioValue> objects = new LinkedHashMap<>();

  /** By {@link #place}. */
  private final Map<Integer, String> names = new HashMap<>();

  private final Map<Integer, ApiOperation> operations = new HashMap<>();

  /** The places whose results need variables. */
  private final Set<Integer> used = new HashSet<>();

  /** The steps that end with an exception. */
  private final Set<Integer> thrown = new HashSet<>();

  private EngineOutput(LibraryApi api, JsonNode line) {
    this.api = api;
    line.path("steps")
        .valueStream()
        .flatMap(JsonNode::valueStream)
        .filter(it -> it.isArray() && mode(it) == Mode.MADE)
        .forEach(it -> used.add(place(it.path(2).asInt(), it.path(3).asInt())));
    for (JsonNode check : line.path("checks")) {
      if (kind(check) == LibraryTest.Kind.SAME) {
        used.add(check.path(5).asInt());
      }
      if (kind(check) == LibraryTest.Kind.THROWS) {
        thrown.add(check.path(1).asInt());
      }
      if (check.path(3).asInt() != WHOLE
          || kind(check) == LibraryTest.Kind.BYTES
          || kind(check) == LibraryTest.Kind.CHECKSUM) {
        used.add(place(check.path(1).asInt(), check.path(2).asInt()));
      }
    }
  }

  static LibraryTest test(LibraryApi api, JsonNode line) {
    EngineOutput reader = new EngineOutput(api, line);
    List<Scenario.Operation> steps = line.path("steps").valueStream().map(reader::step).toList();
    return new LibraryTest(
        LibrarySearch.scenario(steps, reader.objects),
        line.path("checks").valueStream().filter(reader::canFail).map(reader::check).toList(),
        line.path("key").asInt(steps.size() - 1),
        line.path("succeeds").asBoolean(),
        line.path("keepsBlocks").asBoolean(true),
        line.path("keepsState").asBoolean());
  }

  private static int place(int step, int part) {
    return (step << Byte.SIZE) | part;
  }

  private static Mode mode(JsonNode argument) {
    return Mode.values()[argument.path(0).asInt()];
  }

  private static LibraryTest.Kind kind(JsonNode check) {
    return LibraryTest.Kind.values()[check.path(4).asInt()];
  }

  private Scenario.Operation step(JsonNode step) {
    ApiOperation operation = api.operations().get(step.path(0).asInt());
    int id = step.path(1).asInt();
    operations.put(id, operation);
    SequencedMap<String, ScenarioValue> arguments = new LinkedHashMap<>();
    for (int k = 0; k < operation.parameters().size(); k++) {
      ApiParameter each = operation.part(k);
      boolean endOfNull =
          each.role() == Role.END && mode(step.path(FIRST_ARGUMENT + k - 1)) == Mode.NULL;
      arguments.put(
          each.name(),
          endOfNull
              ? new ScenarioValue.Null()
              : argument(
                  each,
                  operation.part(k + 1).role() == Role.END,
                  step.path(FIRST_ARGUMENT + k),
                  place(id, k)));
    }
    int result = place(id, ApiOperation.MAX_PARAMETERS);
    ApiParameter made = operation.result();
    boolean constructs = operation.isStructure() || made.passes(CppInterface.Passing.CONSTRUCTION);
    // An object of a class must live until the end of the test.
    boolean isKept =
        !thrown.contains(id)
            && (constructs
                || (made.cpp().isPresent()
                    && made.isByValue()
                    && !api.types().get(made.type()).isShown()));
    return new Scenario.Operation(
        constructs ? Scenario.Form.CONSTRUCT : Scenario.Form.CALL,
        operation.name(),
        arguments,
        used.contains(result) || isKept
            ? Optional.of(name(result, operation.result()))
            : Optional.empty(),
        step.path(2).asInt(),
        operation.overload());
  }

  private ScenarioValue argument(
      ApiParameter parameter, boolean hasEnd, JsonNode argument, int place) {
    long value = argument.path(4).asLong();
    UnaryOperator<ScenarioValue> counted =
        it -> argument.path(1).asBoolean() ? composed(LibraryTest.COUNTED, it) : it;
    return switch (mode(argument)) {
      case NULL, UNSET -> new ScenarioValue.Null();
      case ITEM ->
          composed(LibraryTest.ITEM, counted.apply(new ScenarioValue.Scalar(Long.toString(value))));
      case IN_FILE -> {
        ScenarioValue bytes = new ScenarioValue.Bytes(argument.path(5).asText(), 0);
        yield composed(LibraryTest.FILE, new ScenarioValue.Text(LibraryTest.contents(bytes), 0));
      }
      case MADE -> {
        String name =
            names.getOrDefault(place(argument.path(2).asInt(), argument.path(3).asInt()), "");
        yield objects.containsKey(name) ? address(name) : new ScenarioValue.Made(name, false);
      }
      // The search marks a cell that has turned out to be an array.
      case VALUE ->
          switch (parameter.role() == Role.CELL && argument.path(1).asBoolean()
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
              long width = api.sizeOf(api.types().get(parameter.type()));
              String hexadecimal = argument.path(5).asText();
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

  private ScenarioValue object(int place, ApiParameter parameter, ScenarioValue initial) {
    String name = name(place, parameter);
    objects.put(name, initial);
    return address(name);
  }

  /** A variable has the name of its parameter, or the last word of its type. */
  private String name(int place, ApiParameter parameter) {
    PoolType type = api.types().get(parameter.type());
    String stem = parameter.name().replaceFirst(".*\\.", "");
    if (!stem.matches("[A-Za-z]\\w*")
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

  private boolean canFail(JsonNode check) {
    return kind(check) != LibraryTest.Kind.NOT_NULL
        || check.path(2).asInt() != ApiOperation.MAX_PARAMETERS
        || Optional.ofNullable(operations.get(check.path(1).asInt()))
            .flatMap(ApiOperation::cpp)
            .filter(CppInterface.Call::allocates)
            .isEmpty();
  }

  /** A field of a structure, an element of the object, or an element that a field points to. */
  private CType.Field member(ApiParameter parameter, int index) {
    List<CType.Field> fields = api.types().get(parameter.type()).fields();
    if (index < FIRST_NUMBER) {
      return index < FIRST_ELEMENT
          ? fields.get(index)
          : new CType.Field("[" + (index - FIRST_ELEMENT) + "]", parameter.pointee(), 0, 0);
    }
    CType.Field array = fields.get((index - FIRST_NUMBER) / MAX_ELEMENTS);
    String name = "%s[%d]".formatted(array.name(), (index - FIRST_NUMBER) % MAX_ELEMENTS);
    return new CType.Field(name, ((CType.Pointer) array.type()).pointee(), 0, 0);
  }

  private LibraryTest.Expectation check(JsonNode check) {
    int id = check.path(1).asInt();
    int part = check.path(2).asInt();
    long value = check.path(5).asLong();
    ApiParameter parameter = operations.getOrDefault(id, api.operations().getFirst()).part(part);
    Optional<CType.Field> member =
        Optional.of(check.path(3).asInt())
            .filter(it -> it != WHOLE)
            .map(it -> member(parameter, it));
    String expected =
        switch (kind(check)) {
          case NUMBER ->
              api.cpp().isPresent()
                      && member.map(CType.Field::type).orElse(parameter.pointee()).isBool()
                  ? String.valueOf(value != 0)
                  : member
                      .map(it -> ValueText.integer(value, it.type(), List.of(), false))
                      .orElseGet(() -> number(value, parameter));
          case REAL -> Double.toString(Double.longBitsToDouble(value));
          case SAME -> names.getOrDefault((int) value, "");
          case ITEM -> Long.toString(value);
          case CHECKSUM, DEVICE -> "0x%08x".formatted(value);
          case NULL, NOT_NULL, TEXT, BYTES, CALLS, THROWS, PRINTS, IGNORED ->
              LibraryTest.contents(new ScenarioValue.Bytes(check.path(7).asText(), 0));
        };
    if (kind(check) == LibraryTest.Kind.THROWS) {
      String type = value < 0 ? "" : api.cpp().orElseThrow().exceptions().get((int) value - 1);
      // The messages of the standard library differ between its versions.
      boolean isOwn = !type.startsWith("std::") || !expected.matches("(?s)\\w*|[\\w:]*::.*");
      return new LibraryTest.Expectation(
          check.path(0).asInt(), "", type, kind(check), isOwn ? expected : "", 0);
    }
    if (kind(check) == LibraryTest.Kind.PRINTS) {
      int cutAt = value % 2 == 0 ? 0 : expected.length();
      return new LibraryTest.Expectation(
          check.path(0).asInt(), "", STREAMS.get((int) value / 2), kind(check), expected, cutAt);
    }
    return new LibraryTest.Expectation(
        check.path(0).asInt(),
        names.getOrDefault(place(id, part), ""),
        member.map(CType.Field::name).orElse(""),
        kind(check),
        expected,
        check.path(6).asInt());
  }
}
