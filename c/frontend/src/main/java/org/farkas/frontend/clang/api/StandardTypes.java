package org.farkas.frontend.clang.api;

import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.clang_getPointeeType;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.api.CallForm.Plain;
import org.farkas.frontend.clang.api.CppInterface.Call;
import org.farkas.frontend.clang.api.CppInterface.Passing;
import org.farkas.frontend.clang.api.CppInterface.Value;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.farkas.source.CType;
import org.jspecify.annotations.NullMarked;

/** The few calls with which tests make and read objects of the standard library, and callbacks. */
@NullMarked
record StandardTypes(ValueReader values, List<Call> calls, Map<String, CppInterface.Type> classes) {
  private static final int MAX_LISTED = 4;
  private static final String SEQUENCE = "std::(vector|deque|list)";
  private static final String SET = "std::(unordered_)?(multi)?set";
  private static final String STREAM = "std::(i|o|io|istring|ostring|string)stream";
  private static final String OTHER =
      "std::(initializer_list|array|pair|tuple|complex|optional|expected|span|variant|function|chrono::(duration|time_point))";
  private static final String PATH = "std::filesystem::(__cxx11::)?path";
  private static final String ORDERING = "std::(strong|weak|partial)_ordering";
  private static final String ORDERING_TEXT =
      "std::string($0 < 0 ? \"less\" : $0 > 0 ? \"greater\" : $0 == 0 ? \"equal\" : \"unordered\")";
  private static final CType.Int SIZE =
      new CType.Int("unsigned long", Long.SIZE, false, CType.IntKind.OTHER, Long.BYTES);
  private static final CType.Int BOOL =
      new CType.Int("bool", Byte.SIZE, false, CType.IntKind.BOOL, 1);

  static boolean isKnown(CXType type) {
    return CppTypes.text(type).isPresent()
        || ValueReader.spelled(type).matches(String.join("|", STREAM, ORDERING, PATH))
        || CppTypes.isOwner(type)
        || CppTypes.template(type).matches(String.join("|", SEQUENCE, SET, CppTypes.MAP, OTHER));
  }

  /** Adds a type, which must be known or a pointer to a function. */
  void add(CXType type) {
    String name = ValueReader.spelled(type);
    String template = CppTypes.template(type);
    if (name.matches(STREAM)) {
      addStreams();
      return;
    } else if (name.matches(ORDERING)) {
      define(name, ORDERING_TEXT, List.of());
      return;
    } else if (name.matches(PATH)) {
      define(name, "$0.string()", List.of());
      // The search learns of no set-up call that its text names a file.
      Value made = values.object("", name, Passing.CONSTRUCTION, false);
      calls.add(Call.helper(name, Plain.BRACES, made, ValueReader.text("path")));
      return;
    }
    String text =
        CppTypes.text(type).isPresent() ? "$0" : isPrintable(type) ? "farkas_text($0)" : "";
    define(name, text, List.of());
    if (type.kind() == CXType_Pointer || template.equals("std::function")) {
      FakeText.lambda(
              type.kind() == CXType_Pointer
                  ? clang_getPointeeType(type)
                  : CppTypes.argument(type, 0),
              values)
          .forEach(it -> construct(name, new CallForm.Lambda(it), List.of()));
    } else if (CppTypes.isOwner(type)) {
      addOwner(name, CppTypes.argument(type, 0));
    } else if (CppTypes.text(type).isPresent()) {
      construct(name, Plain.PARENTHESES, values.literal("text", type).stream().toList());
    } else if (template.equals("std::initializer_list")) {
      addLists(name, CppTypes.argument(type, 0));
    } else if (template.equals("std::span")) {
      addSpan(name, type);
    } else if (template.equals("std::expected")) {
      addExpected(name, type);
    } else if (template.matches(String.join("|", SEQUENCE, SET, CppTypes.MAP, "std::array"))) {
      addContainer(name, type);
    } else {
      addWrapper(name, type);
    }
  }

  /** Whether {@code farkas_text} can print it. The order of a hash table is not defined. */
  private boolean isPrintable(CXType type) {
    String template = CppTypes.template(type);
    if (type.kind() != CXType_Record || CppTypes.text(type).isPresent()) {
      return type.kind() == CXType_Record || values.number(type).isPresent();
    }
    return template.matches("std::(vector|deque|list|array|span|(multi)?(set|map)|pair)")
        && (template.equals("std::pair") ? CppTypes.components(type) : CppTypes.item(type))
            .stream().allMatch(this::isPrintable);
  }

  private void define(String name, String text, List<String> bases) {
    classes.putIfAbsent(
        name, new CppInterface.Type(values.record(name), bases, false, text, Set.of(), ""));
  }

  private void construct(String type, CallForm form, List<Value> parameters) {
    calls.add(
        Call.setUp(
            type.replaceFirst("<.*", "").replaceFirst(".*\\(.*", "callback"),
            form,
            values.object("", type, Passing.CONSTRUCTION, false),
            parameters.toArray(Value[]::new)));
  }

  private void method(String type, String name, Value result, List<Value> arguments) {
    add(type, name, new CallForm.Method(name), result, arguments);
  }

  private void add(String type, String name, CallForm form, Value result, List<Value> arguments) {
    List<Value> all = new ArrayList<>(arguments);
    all.addFirst(values.object(Call.RECEIVER, type, Passing.REFERENCE, arguments.isEmpty()));
    String qualified = type.replaceFirst("<.*", "") + "::" + name;
    Value[] parameters = all.toArray(Value[]::new);
    calls.add(
        arguments.isEmpty()
            ? Call.helper(qualified, form, result, parameters)
            : Call.setUp(qualified, form, result, parameters));
  }

  private void part(String type, String getter, CXType part) {
    part(type, getter, new CallForm.Method(getter), part);
  }

  /** Reads a part of a constant object. */
  private void part(String type, String name, CallForm form, CXType part) {
    Value result = values.result(part);
    if (result.passing() == Passing.COPY) {
      result = values.object("", part, Passing.REFERENCE, true);
    }
    add(type, name, form, result, List.of());
  }

  /** Empty if one of them cannot be passed. */
  private Optional<List<Value>> arguments(List<CXType> types) {
    List<Value> all =
        IntStream.range(0, types.size())
            .boxed()
            .flatMap(i -> values.parameter("value" + (i + 1), types.get(i)).stream())
            .toList();
    return Optional.of(all).filter(_ -> all.size() == types.size());
  }

  void addCommandLines() {
    define(CommandLines.TYPE, "", List.of());
    calls.addAll(
        CommandLines.constructors(
            values.object("", CommandLines.TYPE, Passing.CONSTRUCTION, false)));
  }

  private void addStreams() {
    if (classes.containsKey("std::stringstream")) {
      return;
    }
    for (String each : List.of("i", "o", "io", "istring", "ostring", "string")) {
      values.object("", "std::" + each + "stream", Passing.REFERENCE, false);
    }
    define("std::istream", "", List.of());
    define("std::ostream", "", List.of());
    define("std::iostream", "", List.of("std::istream", "std::ostream"));
    define(
        "std::istringstream",
        "std::string($0.fail() ? \"fail\" : $0.eof() ? \"eof\" : \"good\")",
        List.of("std::istream"));
    define("std::ostringstream", "$0.str()", List.of("std::ostream"));
    define(
        "std::stringstream", "$0.str()", List.of("std::istream", "std::ostream", "std::iostream"));
    construct("std::istringstream", Plain.PARENTHESES, List.of(ValueReader.text("text")));
    construct("std::ostringstream", Plain.PARENTHESES, List.of());
    construct("std::stringstream", Plain.PARENTHESES, List.of());
    for (String flag : List.of("showpos", "hex", "boolalpha", "fixed", "uppercase")) {
      Value stream = values.object(Call.RECEIVER, "std::ostream", Passing.REFERENCE, false);
      calls.add(
          Call.setUp(
              "std::" + flag, new CallForm.Template("$0 << std::" + flag), Value.NOTHING, stream));
    }
  }

  /** The search finds out whether the pointer may own the object. */
  private void addOwner(String name, CXType target) {
    construct(name, Plain.PARENTHESES, List.of());
    Value object = values.result(target);
    if (object.passing() == Passing.COPY) {
      Value pointer = values.object("", target, Passing.POINTER, CTypeReader.constant(target));
      construct(name, Plain.PARENTHESES, List.of(pointer.named("object")));
      method(name, "get", pointer, List.of());
    }
  }

  private void addContainer(String name, CXType type) {
    String template = CppTypes.template(type);
    boolean isArray = template.equals("std::array");
    construct(name, isArray ? Plain.BRACES : Plain.PARENTHESES, List.of());
    Optional<Value> literal = values.literal("values", type);
    literal.ifPresent(it -> construct(name, Plain.PARENTHESES, List.of(it)));
    if (!isPrintable(type)) {
      method(name, "size", ValueReader.number("", SIZE), List.of());
      if (isArray || template.matches(SEQUENCE)) {
        part(name, "front", CppTypes.argument(type, 0));
        part(name, "back", CppTypes.argument(type, 0));
      }
      addElements(name, type);
    }
    if (isArray || literal.isPresent()) {
      return;
    }
    String adds = template.matches(SEQUENCE) ? "push_back" : "emplace";
    arguments(CppTypes.item(type))
        .ifPresent(
            item -> {
              method(name, adds, Value.NOTHING, item);
              if (item.size() == 1) {
                addLists(name, CppTypes.argument(type, 0));
              }
            });
  }

  /** Constructors with some elements in braces. */
  private void addLists(String name, CXType element) {
    for (int count = 1; count <= MAX_LISTED; count++) {
      arguments(Collections.nCopies(count, element))
          .filter(it -> it.getFirst().passing() != Passing.MOVE)
          .ifPresent(it -> construct(name, Plain.BRACES, it));
    }
  }

  /** A view reads the elements by their indexes. The order of a hash table is not defined. */
  private void addElements(String name, CXType type) {
    List<CXType> item = CppTypes.item(type);
    for (int i = 0; i < item.size() && !name.startsWith("std::unordered_"); i++) {
      String member = item.size() == 1 ? "at" : i == 0 ? "first" : "second";
      String code =
          item.size() == 1 ? "*std::next($0.begin(), $1)" : "std::next($0.begin(), $1)->" + member;
      viewPart(
          name,
          member,
          new CallForm.Template(code),
          item.get(i),
          List.of(ValueReader.number("index", SIZE)));
    }
  }

  private void viewPart(
      String type, String name, CallForm form, CXType part, List<Value> arguments) {
    Value result = values.result(part);
    List<Value> all = new ArrayList<>(arguments);
    all.addFirst(values.object(Call.RECEIVER, type, Passing.REFERENCE, true));
    calls.add(
        new Call(
            type.replaceFirst("<.*", "") + "::" + name,
            CppInterface.Kind.VIEW,
            form,
            all,
            result.passing() == Passing.COPY
                ? values.object("", part, Passing.REFERENCE, true)
                : result,
            false,
            false));
  }

  private void addExpected(String name, CXType type) {
    method(name, "has_value", ValueReader.number("", BOOL), List.of());
    viewPart(name, "value", new CallForm.Operator("*"), CppTypes.argument(type, 0), List.of());
    viewPart(name, "error", new CallForm.Method("error"), CppTypes.argument(type, 1), List.of());
  }

  /** A span of numbers or bytes refers to an array of the test. */
  private void addSpan(String name, CXType type) {
    CXType element = CppTypes.argument(type, 0);
    boolean constant = CTypeReader.constant(element);
    Optional<CType> number =
        values
            .number(element)
            .map(it -> it instanceof CType.Enumeration each ? each.underlying() : it);
    if (!isPrintable(type)) {
      method(name, "size", ValueReader.number("", SIZE), List.of());
      addElements(name, type);
    }
    if (number.isPresent() && !name.matches(".*, \\d{1,6}>")) {
      String qualifier = constant ? "const " : "";
      String held =
          number.get() instanceof CType.Int it ? it.spelling() : ValueReader.spelled(element);
      Value data =
          new Value(
              "data",
              new CType.Pointer(number.get(), constant, Long.BYTES),
              Passing.PLAIN,
              qualifier + held + " *");
      String code =
          "(reinterpret_cast<%s%s *>($0), $1)".formatted(qualifier, ValueReader.spelled(element));
      construct(name, new CallForm.Template(code), List.of(data, ValueReader.number("size", SIZE)));
    }
  }

  private void addWrapper(String name, CXType type) {
    List<CXType> parts = CppTypes.components(type);
    String template = CppTypes.template(type);
    if (template.equals("std::variant")) {
      parts.forEach(
          it -> arguments(List.of(it)).ifPresent(one -> construct(name, Plain.PARENTHESES, one)));
      method(name, "index", ValueReader.number("", SIZE), List.of());
      return;
    }
    arguments(parts).ifPresent(it -> construct(name, Plain.PARENTHESES, it));
    switch (template) {
      case "std::optional" -> {
        construct(name, Plain.PARENTHESES, List.of());
        method(name, "has_value", ValueReader.number("", BOOL), List.of());
        part(name, "value", new CallForm.Operator("*"), parts.getFirst());
      }
      case "std::chrono::duration" -> part(name, "count", parts.getFirst());
      case "std::chrono::time_point" ->
          method(name, "time_since_epoch", values.result(parts.getFirst()), List.of());
      case "std::complex" -> {
        part(name, "real", parts.getFirst());
        part(name, "imag", parts.getFirst());
      }
      default ->
          IntStream.range(0, parts.size())
              .forEach(
                  i ->
                      part(
                          name, "get", new CallForm.Function("std::get<" + i + ">"), parts.get(i)));
    }
  }
}
