package org.farkas.library.text;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.farkas.library.api.ApiOperation;
import org.farkas.library.api.ApiParameter;
import org.farkas.library.api.LibraryApi;
import org.farkas.source.CType;
import org.farkas.testcase.scenario.Scenario;
import org.farkas.testcase.scenario.ScenarioValue;
import org.jspecify.annotations.NullMarked;

/** Writes the steps of a scenario in C or C++. They must be asked for in their order. */
@NullMarked
public abstract sealed class Statements permits CStatements, CppStatements {
  final LibraryApi api;
  final Scenario scenario;

  /** The statements that the current step needs before its call. */
  final List<String> before = new ArrayList<>();

  /** The statements that end the variables of the steps so far. */
  final List<String> closings = new ArrayList<>();

  /** For each variable, the parameter or result that has made it. */
  final Map<String, ApiParameter> makers = new HashMap<>();

  /** The variables that hold samples of the project. */
  final Set<String> samples = new HashSet<>();

  private int fileCount;

  /**
   * The code of one step.
   *
   * @param before statements with their semicolons
   * @param expression its call if that declares no variable; else empty
   * @param alone the same as a statement without its semicolon, in which the result is not used
   */
  record Code(List<String> before, String expression, String alone) {}

  Statements(LibraryApi api, Scenario scenario) {
    this.api = api;
    this.scenario = scenario;
  }

  static Statements of(LibraryApi api, Scenario scenario) {
    return api.cpp().isPresent()
        ? new CppStatements(api, scenario)
        : new CStatements(api, scenario);
  }

  /** Statements that make some calls, and show nothing. */
  public static List<String> of(LibraryApi api, LibraryCalls calls) {
    Statements writer = of(api, calls.scenario());
    List<String> all =
        new ArrayList<>(calls.usesFolder() ? List.of("farkas_use_folder();") : List.of());
    for (Scenario.Operation step : calls.scenario().operations()) {
      Code code = writer.next(step);
      all.addAll(code.before);
      if (step.times() > 1) {
        all.add("{ int i; for (i = 0; i < %d; i++) %s; }".formatted(step.times(), code.alone));
      } else if (!code.alone.isEmpty()) {
        all.add(code.alone + ";");
      }
    }
    all.addAll(writer.closings);
    return all;
  }

  final Code next(Scenario.Operation step) {
    before.clear();
    return code(step, api.operation(step).orElseThrow());
  }

  final Code code(String expression, String alone) {
    return new Code(List.copyOf(before), expression, alone);
  }

  /** The run of a program. The last argument is its input, and some are the null pointer. */
  final Code program(List<String> arguments, String nullPointer) {
    List<String> words = new ArrayList<>(arguments);
    String input = words.removeLast();
    if (!input.equals(nullPointer)) {
      before.add("farkas_redirect_input(%s);".formatted(input));
    }
    words.removeIf(nullPointer::equals);
    words.add(nullPointer);
    String call = RowSheet.wrapped("farkas_program(", words, ")");
    return code(call, call);
  }

  abstract Code code(Scenario.Operation step, ApiOperation operation);

  /** Whether a variable is its object or refers to it. The others are pointers or arrays. */
  abstract boolean isObject(String variable);

  /** Whether a variable is an array of structures. */
  boolean holdsStructures(String variable) {
    return false;
  }

  String pointer(String variable) {
    return isObject(variable) ? "&" + variable : variable;
  }

  final ApiParameter maker(String variable) {
    return Objects.requireNonNull(makers.get(variable));
  }

  /** Adds the statements that read a sample into a new variable. */
  abstract void declareSample(String variable, SampleData sample);

  abstract String sizeOfSample(String variable);

  /** Declares the variable of a sample, and returns the statement that opens a stream on it. */
  final List<String> openSample(String stream, SampleData sample) {
    String data = stream + "_sample";
    declareSample(data, sample);
    return List.of(
        "FILE *%s = farkas_open_memory(%s, %s, \"r\");"
            .formatted(stream, pointer(data), sizeOfSample(data)));
  }

  /** Writes a file, and gives its name. Files have their names by their order, as in the search. */
  final String file(ScenarioValue contents) {
    String name = "\"file%d\"".formatted(++fileCount);
    Optional<SampleData> sample = SampleData.of(contents);
    Optional<DataParameter> given = DataParameter.of(contents);
    if (given.isPresent()) {
      return "farkas_write_file(%s, %s, %s)"
          .formatted(name, given.get().text(), given.get().size());
    } else if (sample.isEmpty()) {
      return "farkas_new_file(%s, %s)"
          .formatted(name, ValueText.string(LibraryCalls.contents(contents)));
    }
    String variable = "farkas_sample" + fileCount;
    declareSample(variable, sample.get());
    return "farkas_write_file(%s, %s, %s)"
        .formatted(name, pointer(variable), sizeOfSample(variable));
  }

  /** The statements that declare a variable with a copy of a parameter. */
  final List<String> declareCopy(String name, ApiParameter parameter, DataParameter data) {
    if (parameter.role() == ApiParameter.Role.STREAM) {
      closings.add("fclose(" + name + ");");
      return List.of(
          "FILE *%s = farkas_open_memory(%s, %s, \"r\");"
              .formatted(name, data.copy(), data.size()));
    }
    CType element = parameter.pointee().voidAsBytes();
    String cast = api.cpp().isPresent() ? "(%s)".formatted(api.declare(element, "*")) : "";
    return List.of("%s = %s%s;".formatted(api.declare(element, "*" + name), cast, data.copy()));
  }
}
