package org.farkas.emit.cpp;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.farkas.emit.cpp.values.CppCheck;
import org.farkas.emit.cpp.values.CppObjects;
import org.jspecify.annotations.NullMarked;

/** A test as recorder.cpp runs it: with the same calls, and observations in place of checks. */
@NullMarked
record RecordingStatements(CppScenario test) {
  private static final String RESULT = CppObjects.RESULT;

  /** The recorder has one bit of an exit code for each. */
  private static final int MOST_OWNED = 7;

  List<String> lines() {
    List<String> lines = new ArrayList<>();
    List<String> roots = test.objectChecks.names();
    List<String> inputs =
        test.objects.declared().stream().map(each -> test.objects.variable(each.id())).toList();
    List<String> stubs = test.plans.called().stream().map(test.plans::name).toList();
    List<String> outputs = test.changes.pointers();
    List<String> owned = owned();
    lines.addAll(each("FARKAS_VARIABLE", inputs));
    lines.addAll(stubs.isEmpty() ? List.of() : List.of(CppScenario.STUBS));
    test.plans.called().forEach(each -> lines.addAll(test.plan(each, true)));
    lines.add("{");
    lines.addAll(test.setUp(beforeUnit(roots, stubs), RecordingStatements::observed));
    lines.add(call());
    lines.addAll(each("FARKAS_CALLS", test.checksCallsLast() ? List.of() : stubs));
    lines.addAll(each("FARKAS_VARIABLE", test.constructs ? List.of(test.call) : List.of()));
    // The machine knows all about a number, and about a pointer into an input.
    if (test.hasResult() && test.resultViews.stream().noneMatch(it -> it.path().equals(RESULT))) {
      lines.add(
          test.receiver()
              .map(name -> "FARKAS_SEE_RESULT(%s, %s)".formatted(RESULT, name))
              .orElse("FARKAS_SEE(%s)".formatted(RESULT)));
    }
    lines.addAll(each("FARKAS_SEE", roots));
    owned.stream().filter(it -> !outputs.contains(it)).forEach(it -> lines.add(own(it, owned)));
    lines.add("}");
    lines.addAll(each("FARKAS_CALLS", test.checksCallsLast() ? stubs : List.of()));
    lines.addAll(each("FARKAS_SEE", outputs));
    owned.stream().filter(outputs::contains).forEach(it -> lines.add(own(it, owned)));
    return lines;
  }

  private List<String> beforeUnit(List<String> roots, List<String> stubs) {
    List<String> existing =
        roots.stream().filter(it -> !test.constructs || !it.equals(test.call)).toList();
    List<String> lines = new ArrayList<>();
    lines.addAll(each("FARKAS_VARIABLE", existing));
    lines.add("FARKAS_BEFORE(%s)".formatted(String.join(" ", each("FARKAS_SEE", existing))));
    if (!test.context.allCalls() && !stubs.isEmpty()) {
      lines.addAll(each("FARKAS_EARLIER_CALLS", stubs));
      lines.add(CppScenario.END_OF_SET_UP);
    }
    return lines;
  }

  private static Optional<String> observed(String name, String call) {
    return Optional.of(
        "{ auto farkas_value = %s; FARKAS_SEE_AS(\"%s\", farkas_value) }".formatted(call, name));
  }

  private String call() {
    return test.calls
        .throwing()
        .map("FARKAS_THROWING(%s)"::formatted)
        .orElse((test.hasResult() ? "auto &&" + RESULT + " = " : "(void)") + test.call + ";");
  }

  private static List<String> each(String macro, List<String> arguments) {
    return arguments.stream().map(each -> "%s(%s)".formatted(macro, each)).toList();
  }

  /** The pointers to memory that the unit may have allocated for its caller. */
  private List<String> owned() {
    Stream<String> members =
        test.resultViews.stream()
            .filter(it -> !it.subject().equals(it.path()) && !it.subject().contains("("))
            .map(CppCheck::subject);
    return Stream.of(
            members,
            Stream.of(RESULT).filter(_ -> test.hasResult()),
            test.changes.pointers().stream())
        .flatMap(each -> each)
        .distinct()
        .limit(MOST_OWNED)
        .toList();
  }

  private static String own(String path, List<String> all) {
    return "FARKAS_OWN(%s, %d)".formatted(path, all.indexOf(path));
  }
}
