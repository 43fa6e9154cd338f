package org.farkas.emit.body;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.function.BiConsumer;
import org.farkas.emit.request.EmissionRequest;
import org.farkas.emit.request.EmissionTest;
import org.farkas.emit.syntax.CodeText;
import org.farkas.emit.syntax.Names;
import org.farkas.emit.syntax.WordsOfText;
import org.farkas.testcase.InputObject;
import org.jspecify.annotations.NullMarked;

/** The statements on file-scope variables that several tests of a suite have in common. */
@NullMarked
public final class SharedSetUp {
  private final EmissionRequest request;
  private final Names fileNames;
  private final Map<List<String>, Integer> testsByVariables = new HashMap<>();
  private final Map<List<String>, String> names = new HashMap<>();
  private final Map<String, String> definitions = new LinkedHashMap<>();

  public SharedSetUp(EmissionRequest request, Names fileNames) {
    this.request = request;
    this.fileNames = fileNames;
    request.tests().forEach(test -> testsByVariables.merge(variablesOf(test), 1, Integer::sum));
  }

  private static List<String> variablesOf(EmissionTest test) {
    return test.inputs().layout().objects().stream()
        .filter(object -> object.origin() instanceof InputObject.Global)
        .map(InputObject::name)
        .toList();
  }

  /** Whether a definition that saves each test so many lines makes the suite shorter. */
  boolean pays(EmissionTest test, int savedLines) {
    List<String> variables = variablesOf(test);
    return savedLines * testsByVariables.getOrDefault(variables, 0) > variables.size() + 3;
  }

  /** The call of a function that clears the variables of a test. */
  String clearing(EmissionTest test, List<String> statements) {
    return call(
        "clear_variables_of_" + request.functionInfo(test).name(),
        statements,
        (name, out) ->
            out.line("static void " + name + "(void)").open("{").lines(statements).close("}"));
  }

  /** The use of a macro that watches them. It is no function, since the copies are on the stack. */
  String watching(EmissionTest test, List<String> statements) {
    return call(
        "watch_variables_of_" + request.functionInfo(test).name(),
        statements,
        (name, out) -> {
          out.open("#define " + name + "() do { \\");
          statements.forEach(each -> out.line(each + " \\"));
          out.close("} while (0)");
        });
  }

  private String call(String wish, List<String> statements, BiConsumer<String, CodeText> define) {
    return names.computeIfAbsent(
            List.copyOf(statements),
            _ -> {
              String name = fileNames.fresh(wish);
              CodeText out = new CodeText();
              define.accept(name, out);
              definitions.put(name, out.blank().toString());
              return name;
            })
        + "();";
  }

  /** The definitions that some tests use. */
  public String definitions(String tests) {
    SortedSet<String> used = WordsOfText.of(tests);
    StringBuilder text = new StringBuilder();
    definitions.forEach((name, each) -> text.append(used.contains(name) ? each : ""));
    return text.toString();
  }
}
