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

  /** As in {@code run.h}. */
  private static final int STREAM_BYTES = 1024;

  private final LibraryApi api;
  private final LibraryTest test;
  private final CodeText out = new CodeText().open("{");
  private final List<String> closings = new ArrayList<>();

  /** For each variable, the parameter or result that has made it. */
  private final Map<String, ApiParameter> makers = new HashMap<>();

  /** The variables that hold their objects; the others are pointers or arrays. */
  private final Set<String> values = new HashSet<>();

  private TestStatements(LibraryApi api, LibraryTest test) {
    this.api = api;
    this.test = test;
  }

  /** Indented lines, without the braces. */
  public static String of(LibraryApi api, LibraryTest test, boolean checksLeaks) {
    TestStatements body = new TestStatements(api, test);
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
    List<String> arguments = new ArrayList<>();
    for (ApiParameter each : operation.parameters()) {
      String text =
          argument(each, step.arguments().getOrDefault(each.name(), new ScenarioValue.Null()));
      arguments.add(
          each.role() == Role.END && !text.equals("NULL")
              ? arguments.getLast() + " + " + text
              : text);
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
    if (step.result().isPresent()) {
      assign(step.result().get(), operation, arguments);
    } else if (ofResult.isPresent()) {
      List<String> around = expectation(ofResult.get());
      out.call(around.getFirst() + step.name(), arguments, around.getLast());
    } else {
      out.call(step.name(), arguments, ";");
    }
    if (step.times() > 1) {
      out.close("}");
    }
    checks.forEach(it -> out.line(String.join(subject(it), expectation(it))));
  }

  private void assign(String name, ApiOperation operation, List<String> arguments) {
    makers.put(name, operation.result());
    if (operation.result().isByValue()) {
      values.add(name);
    }
    String start = api.declare(operation.result().declared(), name) + " = ";
    if (!operation.isStructure()) {
      out.call(start + operation.name(), arguments, ";");
      return;
    }
    List<String> members =
        IntStream.range(0, arguments.size())
            .filter(
                i ->
                    !arguments.get(i).matches("0|0\\.0|NULL")
                        && api.headers().constants().getOrDefault(arguments.get(i), 1L) != 0)
            .mapToObj(i -> ".%s = %s".formatted(operation.part(i).name(), arguments.get(i)))
            .toList();
    StringBuilder line = new StringBuilder(start + "{");
    for (int i = 0; i < members.size(); i++) {
      boolean fits =
          line.length() - line.lastIndexOf("\n") + members.get(i).length()
              < CodeText.WIDTH - 2 * CodeText.INDENT;
      line.append(i == 0 ? "" : fits ? ", " : ",\n            ").append(members.get(i));
    }
    out.line(line + (members.isEmpty() ? "0};" : "};"));
  }

  private String argument(ApiParameter parameter, ScenarioValue value) {
    return switch (value) {
      case ScenarioValue.Scalar it -> ValueText.number(it.text());
      case ScenarioValue.Callback it -> it.function();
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
    return values.contains(name) ? "&" + name : name;
  }

  private String use(ApiParameter parameter, String name) {
    if (parameter.isByValue()) {
      return values.contains(name) ? name : "*" + name;
    }
    CType held = maker(name).pointee();
    return parameter.role() == Role.VARIABLE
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
        out.lines(openStream(name, data));
        closings.add("fclose(" + name + ");");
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
    if (name.isEmpty()) {
      return check.kind() == LibraryTest.Kind.DEVICE
          ? "farkas_device_checksum()"
          : "farkas_calls()";
    } else if (!check.member().isEmpty()) {
      return name
          + (check.member().startsWith("[") ? "" : values.contains(name) ? "." : "->")
          + check.member();
    }
    return maker(name).role() == Role.STREAM ? name + "_data" : name;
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
