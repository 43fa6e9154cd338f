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
import org.farkas.emit.syntax.CodeText;
import org.farkas.library.api.ApiOperation;
import org.farkas.library.api.ApiOperation.Purpose;
import org.farkas.library.api.ApiParameter;
import org.farkas.library.api.ApiParameter.Role;
import org.farkas.library.api.LibraryApi;
import org.farkas.library.text.LibraryTest.Expectation;
import org.farkas.source.CType;
import org.farkas.testcase.scenario.Scenario;
import org.farkas.testcase.scenario.ScenarioValue;
import org.jspecify.annotations.NullMarked;

/** The body of a library test: it builds, calls, checks what a caller sees, and releases. */
@NullMarked
public final class TestStatements {
  /** Larger objects are static, because a board has a small stack. */
  private static final int MAX_STACK_BYTES = 4096;

  /** As in {@code arguments.c}. */
  private static final int STREAM_BYTES = 1024;

  private final LibraryApi api;
  private final LibraryTest test;
  private final CodeText out = new CodeText().open("{");
  private final List<String> closings = new ArrayList<>();

  /** For each variable, the parameter or result that has made it. */
  private final Map<String, ApiParameter> makers = new HashMap<>();

  /** The variables that hold their objects; the others are pointers or arrays. */
  private final Set<String> values = new HashSet<>();

  private final Set<String> arrays = new HashSet<>();
  private final Set<String> samples = new HashSet<>();

  /** The initialisers of the structures that stand in an array, and so need no variable. */
  private final Map<String, String> elements = new HashMap<>();

  private int fileCount;

  private TestStatements(LibraryApi api, LibraryTest test) {
    this.api = api;
    this.test = test;
  }

  /** Indented lines, without the braces. */
  public static String of(LibraryApi api, LibraryTest test, boolean checksLeaks) {
    TestStatements body = new TestStatements(api, test);
    test.tolerated()
        .forEach(
            it ->
                body.out.line(
                    "farkas_tolerates(%s);".formatted(ValueText.string(LibraryTest.asBytes(it)))));
    if (test.usesFolder()) {
      body.out.line("farkas_use_folder();");
    }
    if (test.scenario().operations().stream().anyMatch(it -> it.times() > 1)) {
      body.out.line("int i;");
    }
    IntStream.range(0, test.scenario().operations().size()).forEach(body::step);
    body.out.lines(body.closings);
    if (checksLeaks && !test.keepsBlocks()) {
      body.out.line("expect_no_leaks();");
    }
    return body.out.toString().substring("{\n".length());
  }

  private void step(int index) {
    Scenario.Operation step = test.scenario().operations().get(index);
    ApiOperation operation = api.operation(step).orElseThrow();
    List<String> arguments = arguments(operation, step);
    String function = ListAdapter.calleeOf(operation);
    if (operation.purpose() == Purpose.PROGRAM) {
      String input = arguments.removeLast();
      if (!input.equals("NULL")) {
        out.call("farkas_redirect_input", List.of(input), ";");
      }
      arguments.removeIf("NULL"::equals);
      arguments.add("NULL");
      function = "farkas_program";
    }
    List<Expectation> checks =
        new ArrayList<>(test.checks().stream().filter(it -> it.step() == index).toList());
    Optional<Expectation> ofResult =
        checks.stream()
            .filter(
                it -> it.variable().isEmpty() && it.kind().compareTo(LibraryTest.Kind.CALLS) < 0)
            .findFirst();
    ofResult.ifPresent(checks::remove);
    if (step.times() > 1) {
      out.open("for (i = 0; i < %d; i++) {".formatted(step.times()));
    }
    if (operation.purpose() == Purpose.ASSIGN) {
      assignMembers(operation, arguments);
    } else if (step.result().isPresent()) {
      assign(step.result().get(), operation, arguments);
    } else if (ofResult.isPresent()) {
      List<String> around = expectation(ofResult.get());
      out.call(around.getFirst() + function, arguments, around.getLast());
    } else {
      out.call(function, arguments, ";");
    }
    if (step.times() > 1) {
      out.close("}");
    }
    checks.forEach(it -> out.line(String.join(subject(it), expectation(it))));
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
        arguments.set(i, data.name() + ".size");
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
      out.line(start + operation.part(i).name() + " = " + arguments.get(i) + ";");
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
      out.call(start + ListAdapter.calleeOf(operation), arguments, ";");
    } else if (isOnlyAnElement(name)) {
      elements.put(name, braced("", members(operation, arguments)));
    } else {
      out.line(braced(start, members(operation, arguments)) + ";");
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
        test.scenario().operations().stream()
            .filter(it -> it.arguments().containsValue(new ScenarioValue.Made(name, false)))
            .toList();
    return users.size() == 1
        && holdsStructures(api.operation(users.getFirst()).orElseThrow())
        && test.checks().stream()
            .noneMatch(it -> it.variable().equals(name) || it.value().equals(name));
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
    out.line(braced(api.declare(element, declarator) + " = ", arguments) + ";");
  }

  private static String braced(String start, List<String> parts) {
    StringBuilder line = new StringBuilder(start + "{");
    for (int i = 0; i < parts.size(); i++) {
      boolean fits =
          line.length() - line.lastIndexOf("\n") + parts.get(i).length()
              < CodeText.WIDTH - 2 * CodeText.INDENT;
      line.append(i == 0 ? "" : fits ? ", " : ",\n            ").append(parts.get(i));
    }
    return line + (parts.isEmpty() ? "0}" : "}");
  }

  /** Files have their names by their order, as in the search. */
  private String file(ScenarioValue contents) {
    String name = "\"file%d\"".formatted(++fileCount);
    Optional<SampleData> sample = SampleData.of(contents);
    if (sample.isEmpty()) {
      return "farkas_new_file(%s, %s)"
          .formatted(name, ValueText.string(LibraryTest.contents(contents)));
    }
    String variable = "farkas_sample" + fileCount;
    declareSample(variable, sample.get());
    return "farkas_write_file(%1$s, %2$s.bytes, %2$s.size)".formatted(name, variable);
  }

  private void declareSample(String name, SampleData sample) {
    samples.add(name);
    out.lines(sample.statements(name));
    closings.add("free(%s.bytes);".formatted(name));
  }

  private String argument(ApiParameter parameter, ScenarioValue value) {
    return switch (value) {
      case ScenarioValue.Scalar it -> ValueText.number(it.text());
      case ScenarioValue.Callback it -> it.function();
      case ScenarioValue.Composed it when it.form().equals(LibraryTest.FILE) ->
          file(it.parts().firstEntry().getValue());
      case ScenarioValue.Text _, ScenarioValue.Bytes _ when parameter.isLiteral() ->
          ValueText.initialiser(LibraryTest.contents(value), parameter.pointee());
      case ScenarioValue.Composed it ->
          it.form()
              .replace("$0", argument(parameter, it.parts().firstEntry().getValue()))
              .replaceFirst("^0 \\+ ", "");
      case ScenarioValue.Text _, ScenarioValue.Bytes _ ->
          cast(parameter, CType.Int.CHAR) + ValueText.string(LibraryTest.contents(value));
      case ScenarioValue.Made it -> use(parameter, it.name());
      case ScenarioValue.Address it -> {
        if (makers.putIfAbsent(it.name(), parameter) == null) {
          declare(
              it.name(),
              parameter,
              Objects.requireNonNull(test.scenario().objects().get(it.name())));
        }
        yield use(parameter, it.name());
      }
      default -> "NULL";
    };
  }

  private ApiParameter maker(String name) {
    return Objects.requireNonNull(makers.get(name));
  }

  private String pointer(String name) {
    return values.contains(name) ? "&" + name : samples.contains(name) ? name + ".bytes" : name;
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
    String data = LibraryTest.contents(value);
    Optional<SampleData> sample = SampleData.of(value);
    if (sample.isPresent() && parameter.role() != Role.STREAM) {
      declareSample(name, sample.get());
      return;
    }
    switch (parameter.role() == Role.CELL && value instanceof ScenarioValue.Bytes
        ? Role.DATA
        : parameter.role()) {
      case VARIABLE -> out.line(api.declare(type, name) + " = NULL;");
      case CELL, OBJECT -> {
        values.add(name);
        out.line(
            storage(type.sizeBytes())
                + api.declare(type, name)
                + " = "
                + (type.isNumber() ? argument(parameter, value) : "{0}")
                + ";");
      }
      case STREAM -> {
        closings.add("fclose(" + name + ");");
        sample.ifPresent(it -> declareSample(name + "_sample", it));
        out.lines(
            sample.isEmpty()
                ? openStream(name, data)
                : List.of(
                    "FILE *%1$s = farkas_open_memory(%1$s_sample.bytes, %1$s_sample.size, \"r\");"
                        .formatted(name)));
      }
      default -> out.line(array(api, name, parameter, value, /* roomForEnd= */ false));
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
    String data = LibraryTest.contents(value);
    long capacity = LibraryTest.capacity(value, type.sizeBytes());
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

  private String subject(Expectation check) {
    String name = check.variable();
    if (check.kind() == LibraryTest.Kind.FILE || check.kind() == LibraryTest.Kind.LONG_FILE) {
      return ValueText.string(check.member());
    } else if (name.isEmpty()) {
      return check.kind() == LibraryTest.Kind.DEVICE
          ? "farkas_device_checksum()"
          : "farkas_calls()";
    } else if (!check.member().isEmpty()) {
      return name
          + (check.member().startsWith("[") ? "" : values.contains(name) ? "." : "->")
          + check.member();
    }
    return maker(name).role() == Role.STREAM
        ? name + "_data"
        : samples.contains(name) ? pointer(name) : name;
  }

  /** The text before the checked expression, and that after it. */
  private List<String> expectation(Expectation check) {
    String value = check.value();
    return switch (check.kind()) {
      case NUMBER -> around("expect_int", ValueText.number(value));
      case REAL -> around("expect_double", ValueText.number(value));
      case NULL -> around("expect_pointer", "NULL");
      case NOT_NULL -> List.of("expect_not_null(", ");");
      case SAME -> around("expect_pointer", pointer(value));
      case ITEM -> around("expect_pointer", "&farkas_items[" + value + "]");
      case TEXT, CALLS -> around("expect_text", ValueText.string(value));
      case BYTES -> around("expect_bytes", check.sizeBytes() + ", " + bytes(check));
      case CHECKSUM ->
          List.of(
              "expect_unsigned(farkas_checksum(",
              ", %d), %s);".formatted(check.sizeBytes(), value));
      case FILE -> around("expect_file", ValueText.string(value));
      case LONG_FILE -> around("expect_long_file", check.sizeBytes() + ", " + value);
      case DEVICE -> around("expect_unsigned", value);
      case IGNORED -> List.of("(void)", "; " + LibraryTest.IGNORED_COMMENT);
      case THROWS, PRINTS -> throw new IllegalArgumentException("a check of C++: " + check.kind());
    };
  }

  private String bytes(Expectation check) {
    CType element = maker(check.variable()).pointee();
    if (!element.isNumber() || element.sizeBytes() == 1) {
      return ValueText.string(check.value());
    }
    String text = ValueText.initialiser(check.value(), element);
    return text.contains("nan")
        ? ValueText.string(check.value())
        : "(const char *)"
            + (text.startsWith("{")
                ? "((%s)%s)".formatted(api.declare(element, "[]"), text)
                : text);
  }

  private static List<String> around(String function, String expected) {
    return List.of(
        function + "(",
        (expected.length() > CodeText.WIDTH / 2 ? ",\n            " : ", ") + expected + ");");
  }
}
