package org.farkas.library.text;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.farkas.library.api.ApiOperation;
import org.farkas.library.api.ApiOperation.Purpose;
import org.farkas.library.api.ApiParameter;
import org.farkas.library.api.ApiParameter.Role;
import org.farkas.library.api.LibraryApi;
import org.farkas.source.CType;
import org.farkas.testcase.scenario.Scenario;
import org.farkas.testcase.scenario.ScenarioValue;
import org.jspecify.annotations.NullMarked;

/** Writes the steps of a scenario in C. */
@NullMarked
final class CStatements extends Statements {
  /** Larger objects are static, because a board has a small stack. */
  private static final int MAX_STACK_BYTES = 4096;

  /** As in {@code arguments.c}. */
  private static final int STREAM_BYTES = 1024;

  /** The variables that hold their objects; the others are pointers or arrays. */
  private final Set<String> values = new HashSet<>();

  private final Set<String> arrays = new HashSet<>();

  /** The initialisers of the structures that stand in an array, and so need no variable. */
  private final Map<String, String> elements = new HashMap<>();

  CStatements(LibraryApi api, Scenario scenario) {
    super(api, scenario);
  }

  @Override
  Code code(Scenario.Operation step, ApiOperation operation) {
    List<String> arguments = arguments(operation, step);
    if (operation.purpose() == Purpose.PROGRAM) {
      return program(arguments, "NULL");
    } else if (operation.purpose() == Purpose.ASSIGN) {
      assignMembers(operation, arguments);
    } else if (step.result().isPresent()) {
      assign(step.result().get(), operation, arguments);
    } else {
      String call = RowSheet.wrapped(ListAdapter.calleeOf(operation) + "(", arguments, ")");
      return code(call, call);
    }
    return code("", "");
  }

  @Override
  boolean isObject(String variable) {
    return values.contains(variable);
  }

  @Override
  boolean holdsStructures(String variable) {
    return arrays.contains(variable) && maker(variable).pointee() instanceof CType.Record;
  }

  private List<String> arguments(ApiOperation operation, Scenario.Operation step) {
    List<ScenarioValue> given =
        operation.parameters().stream()
            .map(it -> step.arguments().getOrDefault(it.name(), new ScenarioValue.Null()))
            .toList();
    List<String> arguments = new ArrayList<>();
    for (ApiParameter each : operation.parameters()) {
      String text = argument(each, given.get(arguments.size()));
      arguments.add(
          each.role() == Role.END && !text.equals("NULL")
              ? end(operation.part(each.partner()), arguments.get(each.partner()), text)
              : text);
    }
    for (int i = 0; i < arguments.size(); i++) {
      ApiParameter each = operation.part(i);
      if (each.role() == Role.LENGTH
          && given.get(each.partner()) instanceof ScenarioValue.Address data
          && samples.contains(data.name())) {
        arguments.set(i, sizeOfSample(data.name()));
      } else if (operation.isFurther(i)
          && each.role() == Role.NUMBER
          && !each.declared().equals(CType.Int.INT)) {
        arguments.set(i, "(%s)%s".formatted(api.declare(each.declared(), ""), arguments.get(i)));
      }
    }
    return arguments;
  }

  /** The end of an array, or of the data that a cursor points to. */
  private static String end(ApiParameter start, String argument, String offset) {
    if (start.role() != Role.VARIABLE) {
      return argument + " + " + offset;
    }
    String cursor = argument.startsWith("&") ? argument.substring(1) : "*" + argument;
    return offset.equals("0") ? cursor : cursor + " + " + offset;
  }

  private void assignMembers(ApiOperation operation, List<String> arguments) {
    String object = arguments.getFirst();
    String start = object.startsWith("&") ? object.substring(1) + "." : object + "->";
    for (int i = 1; i < arguments.size(); i++) {
      before.add(start + operation.part(i).name() + " = " + arguments.get(i) + ";");
    }
  }

  private void assign(String name, ApiOperation operation, List<String> arguments) {
    makers.put(name, operation.result());
    if (operation.result().isByValue()) {
      values.add(name);
    }
    String start = api.declare(operation.result().declared(), name) + " = ";
    if (operation.purpose() == Purpose.ARRAY) {
      declareArray(name, operation.result().pointee(), arguments);
    } else if (!operation.isStructure()) {
      before.add(RowSheet.wrapped(start + ListAdapter.calleeOf(operation) + "(", arguments, ");"));
    } else if (isOnlyAnElement(name)) {
      elements.put(name, braced("", members(operation, arguments)));
    } else {
      before.add(braced(start, members(operation, arguments)) + ";");
    }
  }

  private List<String> members(ApiOperation structure, List<String> arguments) {
    return IntStream.range(0, arguments.size())
        .filter(i -> !isZero(structure.part(i), arguments.get(i)))
        .mapToObj(i -> ".%s = %s".formatted(structure.part(i).name(), arguments.get(i)))
        .toList();
  }

  /** An empty string fills an array with zeros, but a pointer to it is not NULL. */
  private boolean isZero(ApiParameter member, String value) {
    return value.matches("0|0\\.0|NULL|\\{0}")
        || (value.equals("\"\"") && member.isEmbeddedArray())
        || api.headers().constants().getOrDefault(value, 1L) == 0;
  }

  private boolean isOnlyAnElement(String name) {
    List<Scenario.Operation> users =
        scenario.operations().stream()
            .filter(it -> it.arguments().containsValue(new ScenarioValue.Made(name, false)))
            .toList();
    return users.size() == 1 && holdsStructures(api.operation(users.getFirst()).orElseThrow());
  }

  /** An array of pointers needs a variable for each structure. */
  private static boolean holdsStructures(ApiOperation operation) {
    return operation.purpose() == Purpose.ARRAY && operation.part(0).isByValue();
  }

  private void declareArray(String name, CType element, List<String> arguments) {
    int zeros = Integer.parseInt(arguments.removeLast());
    arguments.removeIf("NULL"::equals);
    int count = arguments.size() + zeros;
    if (zeros == 1 || arguments.isEmpty()) {
      arguments.add(element instanceof CType.Pointer ? "NULL" : "{0}");
    }
    arrays.add(name);
    String declarator = "%s[%s]".formatted(name, zeros > 1 ? count : "");
    before.add(braced(api.declare(element, declarator) + " = ", arguments) + ";");
  }

  private static String braced(String start, List<String> parts) {
    return RowSheet.wrapped(start + "{", parts, parts.isEmpty() ? "0}" : "}");
  }

  @Override
  void declareSample(String name, SampleData sample) {
    samples.add(name);
    before.addAll(sample.statements(name));
    closings.add("free(%s.bytes);".formatted(name));
  }

  private String argument(ApiParameter parameter, ScenarioValue value) {
    return switch (value) {
      case ScenarioValue.Scalar it -> ValueText.number(it.text());
      case ScenarioValue.Callback it -> it.function();
      case ScenarioValue.Composed it when DataParameter.of(it).isPresent() ->
          cast(parameter, CType.Int.CHAR) + DataParameter.of(it).orElseThrow().text();
      case ScenarioValue.Composed it when it.form().equals(LibraryCalls.FILE) ->
          file(it.parts().firstEntry().getValue());
      case ScenarioValue.Text _, ScenarioValue.Bytes _ when parameter.isLiteral() ->
          ValueText.initialiser(LibraryCalls.contents(value), parameter.pointee());
      case ScenarioValue.Composed it ->
          it.form()
              .replace("$0", argument(parameter, it.parts().firstEntry().getValue()))
              .replaceFirst("^0 \\+ ", "");
      case ScenarioValue.Text _, ScenarioValue.Bytes _ ->
          cast(parameter, CType.Int.CHAR) + ValueText.string(LibraryCalls.contents(value));
      case ScenarioValue.Made it -> use(parameter, it.name());
      case ScenarioValue.Address it -> {
        if (makers.putIfAbsent(it.name(), parameter) == null) {
          declare(it.name(), parameter, Objects.requireNonNull(scenario.objects().get(it.name())));
        }
        yield use(parameter, it.name());
      }
      default -> "NULL";
    };
  }

  @Override
  String sizeOfSample(String variable) {
    return variable + ".size";
  }

  @Override
  String pointer(String name) {
    return samples.contains(name) ? name + ".bytes" : super.pointer(name);
  }

  private String use(ApiParameter parameter, String name) {
    if (parameter.isByValue()) {
      return elements.getOrDefault(name, values.contains(name) ? name : "*" + name);
    }
    CType held = samples.contains(name) ? CType.Int.CHAR : maker(name).pointee();
    return parameter.role() == Role.VARIABLE && !arrays.contains(name)
        ? "&" + name
        : cast(parameter, held instanceof CType.Pointer it ? it.pointee() : held.voidAsBytes())
            + pointer(name);
  }

  private String cast(ApiParameter parameter, CType element) {
    CType wanted = parameter.pointee();
    return parameter.role() != Role.DATA
            || wanted instanceof CType.Void
            || wanted.equals(element)
            || (wanted.isChar() && element.isChar())
        ? ""
        : "(" + api.declare(parameter.declared(), "") + ")";
  }

  private void declare(String name, ApiParameter parameter, ScenarioValue value) {
    CType type = parameter.pointee().voidAsBytes();
    String data = LibraryCalls.contents(value);
    Optional<SampleData> sample = SampleData.of(value);
    if (sample.isPresent() && parameter.role() != Role.STREAM) {
      declareSample(name, sample.get());
      return;
    } else if (DataParameter.of(value).isPresent()) {
      before.addAll(declareCopy(name, parameter, DataParameter.of(value).orElseThrow()));
      return;
    }
    switch (parameter.role() == Role.CELL && value instanceof ScenarioValue.Bytes
        ? Role.DATA
        : parameter.role()) {
      case VARIABLE -> before.add(api.declare(type, name) + " = NULL;");
      case CELL, OBJECT -> {
        values.add(name);
        before.add(
            storage(type.sizeBytes())
                + api.declare(type, name)
                + " = "
                + (type.isNumber() ? argument(parameter, value) : "{0}")
                + ";");
      }
      case STREAM -> {
        closings.add("fclose(" + name + ");");
        before.addAll(sample.isEmpty() ? openStream(name, data) : openSample(name, sample.get()));
      }
      default -> before.add(array(api, name, parameter, value, /* roomForEnd= */ false));
    }
  }

  /** A stream without data is written. */
  static List<String> openStream(String name, String data) {
    return List.of(
        "char %s_data[%s] = %s;"
            .formatted(name, data.isEmpty() ? STREAM_BYTES : "", ValueText.string(data)),
        "FILE *%1$s = farkas_open_memory(%1$s_data, %2$d, \"%3$s\");"
            .formatted(
                name, data.isEmpty() ? STREAM_BYTES : data.length(), data.isEmpty() ? "w" : "r"));
  }

  /**
   * Declares an array.
   *
   * @param roomForEnd whether the NUL of a string literal must fit, as in C++
   */
  static String array(
      LibraryApi api,
      String name,
      ApiParameter parameter,
      ScenarioValue value,
      boolean roomForEnd) {
    CType type = parameter.pointee().voidAsBytes();
    String data = LibraryCalls.contents(value);
    long capacity = LibraryCalls.capacity(value, type.sizeBytes());
    String initialiser =
        roomForEnd && capacity > 0 && capacity == data.length()
            ? ValueText.list(data, type)
            : ValueText.initialiser(data, type);
    boolean needsEnd =
        capacity == 0 && initialiser.startsWith("{") && api.types().get(parameter.type()).isText();
    long count = needsEnd ? data.length() / type.sizeBytes() + 1 : capacity;
    boolean mayHoldObjects = !parameter.isConstant() && parameter.pointee() instanceof CType.Void;
    return "%s%s%s[%s]%s = %s;"
        .formatted(
            storage(count * type.sizeBytes()),
            parameter.isConstant() ? "const " : "",
            api.declare(type, name),
            count == 0 ? "" : count,
            mayHoldObjects ? " __attribute__((aligned(16)))" : "",
            initialiser);
  }

  private static String storage(long bytes) {
    return bytes > MAX_STACK_BYTES ? "static " : "";
  }
}
