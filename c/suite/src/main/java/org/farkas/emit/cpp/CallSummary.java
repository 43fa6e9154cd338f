package org.farkas.emit.cpp;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.emit.cpp.values.CppObjects;
import org.farkas.emit.cpp.values.CppValues;
import org.farkas.source.CppCall;
import org.farkas.source.CppFunction;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.source.tree.Printer;
import org.farkas.source.tree.Statement;
import org.farkas.source.tree.Statement.Evaluation;
import org.farkas.testcase.InputVector;

/** The calls of a C++ test on one line, for reports of tests that no suite holds. */
public final class CallSummary {
  private static final int MAX_LENGTH = 400;

  private static final Printer PRINTER = new Printer(PlainSpelling::withoutGlobalScope, false);

  private CallSummary() {}

  /** Empty for C, and for a test that only calls the unit. */
  public static Optional<String> of(SourceModel source, InputVector inputs) {
    CppFunction function =
        source.function(inputs.layout().function()).flatMap(FunctionInfo::cpp).orElse(null);
    if (function == null || function.entry().isEmpty()) {
      return Optional.empty();
    }
    CppCall unit = function.entry().get().unit();
    CppObjects objects =
        new CppObjects(
            inputs,
            source,
            new CppValues(source.constants(), Map.of()),
            Set.of(),
            Map.of(),
            _ -> false);
    CppCalls calls =
        new CppCalls(function, objects, 0, 0, (_, call) -> new Evaluation(call, false));
    calls.buildArguments(unit);
    List<Statement> last =
        unit.form() == CppCall.Form.VALUE
            ? List.of()
            : List.of(new Evaluation(calls.expressions.expression(unit), false));
    if (calls.lines.isEmpty()) {
      return Optional.empty();
    }
    String text =
        Stream.concat(calls.lines.stream(), last.stream())
            .flatMap(it -> brief(it).lines())
            .map(String::strip)
            .collect(Collectors.joining(" "));
    text = text.substring(0, text.length() - ";".length());
    return Optional.of(
        text.length() <= MAX_LENGTH
            ? text
            : text.substring(0, MAX_LENGTH / 2)
                + " ... "
                + text.substring(text.length() - MAX_LENGTH / 2));
  }

  private static String brief(Statement statement) {
    return switch (statement) {
      case Evaluation call -> PRINTER.print(call.value()) + ";";
      default -> PRINTER.body(List.of(statement));
    };
  }
}
