package org.farkas.emit.cpp;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.farkas.emit.cpp.values.CppObjects;
import org.farkas.emit.cpp.values.CppValues;
import org.farkas.source.CppCall;
import org.farkas.source.CppFunction;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/** The calls of a C++ test on one line, for reports of tests that no suite holds. */
@NullMarked
public final class CallSummary {
  private static final int MAX_LENGTH = 400;
  private static final Pattern LOOP =
      Pattern.compile("for \\(int (\\w+) = 0; \\1 < (\\d+); \\+\\+\\1\\) \\{ +(.*?); }");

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
        new CppObjects(inputs, source, new CppValues(source.constants(), Map.of()), Set.of());
    CppCalls calls = new CppCalls(function, objects, 0, 0, (_, text) -> text + ";");
    calls.buildArguments(unit);
    String last = unit.form() == CppCall.Form.VALUE ? "" : " " + calls.text(unit) + ";";
    if (calls.lines().isEmpty()) {
      return Optional.empty();
    }
    String text =
        LOOP.matcher(String.join(" ", calls.lines()) + last)
            .replaceAll("$3 $2 times;")
            .replace("(void)", "")
            .replaceAll("(?<![\\w>])::(?=\\w)|;$", "")
            .replaceAll("\\s+", " ");
    return Optional.of(
        text.length() <= MAX_LENGTH
            ? text
            : text.substring(0, MAX_LENGTH / 2)
                + " ... "
                + text.substring(text.length() - MAX_LENGTH / 2));
  }
}
