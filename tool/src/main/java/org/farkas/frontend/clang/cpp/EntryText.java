package org.farkas.frontend.clang.cpp;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.source.AbiTypes;
import org.farkas.source.CType;
import org.farkas.source.CppEntry;
import org.farkas.source.FunctionInfo;
import org.jspecify.annotations.NullMarked;

/** Writes the definition of a {@link CppEntry}. */
@NullMarked
final class EntryText {
  /** Line markers give each entry a file of its own, so that an error names its entry. */
  static final String MARKER = "farkas-entry/";

  /** The value of a selector that stands for all that the entry cannot build. */
  private static final int BEYOND = 201;

  private final FunctionInfo function;
  private final CppEntry entry;
  private final CType.Record outcome;
  private final StringBuilder out = new StringBuilder();

  private EntryText(FunctionInfo function, CppEntry entry) {
    this.function = function;
    this.entry = entry;
    this.outcome = (CType.Record) function.type().result();
  }

  static String of(FunctionInfo function, CppEntry entry) {
    return new EntryText(function, entry).write();
  }

  private String write() {
    out.append("# 1 \"%s%s\"\nstruct %s {".formatted(MARKER, function.name(), outcome.spelling()));
    outcome.fields().forEach(each -> out.append(declaration(each)));
    List<CType> types = function.type().parameters();
    String head =
        "static %s %s(%s)"
            .formatted(
                outcome.spelling(),
                CppEntry.identifier(function.name()),
                IntStream.range(0, types.size())
                    .mapToObj(i -> abi(types.get(i)) + " " + parameter(i))
                    .collect(Collectors.joining(", ")));
    out.append(
        " };\n%s __asm__(\"%s\");\n__attribute__((used)) %s {\n"
            .formatted(head, function.name(), head));
    out.append("%s __farkas_out = {}; __farkas_cxx_start();\n".formatted(outcome.spelling()));
    out.append("#ifdef __cpp_exceptions\ntry\n#endif\n{\n");
    body();
    out.append("}\n#ifdef __cpp_exceptions\n");
    int number = 1;
    for (String type : entry.exceptions()) {
      out.append("catch (%s const &) { __farkas_out.thrown = %d; }\n".formatted(type, number++));
    }
    out.append("catch (...) { __farkas_out.thrown = %d; }\n#endif\n".formatted(number));
    return out.append("return __farkas_out; }\n").toString();
  }

  private void body() {
    CppEntry.Step first = entry.steps().getFirst();
    if (first.kind() != CppEntry.Kind.CONSTRUCT) {
      stepsFrom(0);
      return;
    }
    if (entry.steps().stream().anyMatch(each -> each.kind() == CppEntry.Kind.PREPARE)) {
      out.append(longerHistory(BEYOND + 1, "nullptr")); // these constructors may all fail
    }
    for (int i = first.choices().size(); i >= 1; i--) {
      out.append(i == 1 ? "{" : "if (%s == %d) {".formatted(parameter(first.selector()), i));
      CppEntry.Call call = first.choices().get(i - 1);
      out.append(bounds(call));
      out.append(
          " %s %s%s;\n"
              .formatted(
                  entry.objectType(),
                  CppEntry.OBJECT,
                  call.arguments().isEmpty() ? "{}" : text(call)));
      stepsFrom(1);
      out.append(i == 1 ? "}\n" : "} else ");
    }
  }

  private void stepsFrom(int first) {
    for (int index = first; index < entry.steps().size(); index++) {
      CppEntry.Step step = entry.steps().get(index);
      out.append("__farkas_out.step = %d;\n".formatted(index));
      if (step.kind() == CppEntry.Kind.PREPARE) {
        out.append("switch (%s) {".formatted(parameter(step.selector())));
        for (int i = 0; i < step.choices().size(); i++) {
          out.append(" case %d: %s break;".formatted(i + 1, statement(step.choices().get(i))));
        }
        out.append(" }\n");
        continue;
      }
      if (step.kind() == CppEntry.Kind.UNIT && first > 0) {
        out.append(longerHistory(BEYOND, "__builtin_addressof(%s)".formatted(CppEntry.OBJECT)));
      }
      step.choices().forEach(call -> out.append(statement(call)).append('\n'));
    }
  }

  /**
   * A path on which something unknown happens. Every prover finds it in the way of the unit's
   * targets, so a limit on the inputs is never taken for a proof. It has the line of the unit.
   */
  private String bound(String condition, String call) {
    String file =
        function.where().file().replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    return "\n# %d \"%s\"\nif (%s) %s;\n# 1 \"%s%s\"\n"
        .formatted(function.where().line(), file, condition, call, MARKER, function.name());
  }

  private String longerHistory(int value, String object) {
    return bound(
        parameter(entry.steps().get(1).selector()) + " == " + value,
        "__farkas_longer_history(%s)".formatted(object));
  }

  /** The inputs that stand for the strings and vectors that the entry cannot build. */
  private String bounds(CppEntry.Call call) {
    StringBuilder bounds = new StringBuilder();
    for (CppEntry.Argument each : call.arguments()) {
      if (each.passing() == CppEntry.Passing.TEXT) {
        bounds.append(bound("!" + parameter(each.parameter()), "__farkas_other_string(nullptr)"));
      } else if (each.passing() == CppEntry.Passing.FIRST_ELEMENTS) {
        bounds.append(
            bound(
                parameter(each.parameter()) + " == " + BEYOND, "__farkas_longer_vector(nullptr)"));
      }
    }
    return bounds.toString();
  }

  private static String declaration(CType.Field member) {
    return member.type() instanceof CType.Array array
        ? " char %s[%d];".formatted(member.name(), array.count())
        : " %s %s;".formatted(abi(member.type()), member.name());
  }

  private String statement(CppEntry.Call call) {
    if (!call.result().isEmpty()) {
      return bounds(call) + keep(call.result(), text(call));
    }
    if (call.views().isEmpty()) {
      return bounds(call) + "(void)%s;".formatted(text(call));
    }
    String parts =
        call.views().stream()
            .map(each -> keep(each.member(), "__farkas_result" + each.accessor()))
            .collect(Collectors.joining(" "));
    return bounds(call) + "{ const auto &__farkas_result = %s; %s }".formatted(text(call), parts);
  }

  private String keep(String member, String value) {
    CType type =
        outcome.fields().stream()
            .filter(each -> each.name().equals(member))
            .findFirst()
            .orElseThrow()
            .type();
    return type instanceof CType.Array array
        ? "__builtin_memcpy(__farkas_out.%1$s, %2$s, __farkas_result.size() < %3$d ? __farkas_result.size() : %3$d);"
            .formatted(member, value, array.count())
        : "__farkas_out.%s = (%s)%s;".formatted(member, abi(type), value);
  }

  private static String text(CppEntry.Call call) {
    return call.text(call.arguments().stream().map(EntryText::argument).toList());
  }

  private static String argument(CppEntry.Argument argument) {
    String parameter = parameter(argument.parameter());
    List<String> elements = argument.elements().stream().map(EntryText::argument).toList();
    return switch (argument.passing()) {
      case VALUE -> "(%s)%s".formatted(argument.type(), parameter);
      case REFERENCE -> "(*(%s *)%s)".formatted(argument.type(), parameter);
      case TEXT -> "(%s)(const char *)%s".formatted(argument.type(), parameter);
      case ALL_ELEMENTS -> argument.built(elements);
      case SOME_ELEMENTS, FIRST_ELEMENTS ->
          IntStream.range(0, elements.size())
              .mapToObj(
                  size ->
                      "%s == %d ? %s : "
                          .formatted(parameter, size, argument.built(elements.subList(0, size))))
              .collect(Collectors.joining("", "(", argument.built(elements) + ")"));
    };
  }

  private static String parameter(int index) {
    return "__farkas_argument" + index;
  }

  private static String abi(CType type) {
    return AbiTypes.spell(type).orElseThrow();
  }
}
