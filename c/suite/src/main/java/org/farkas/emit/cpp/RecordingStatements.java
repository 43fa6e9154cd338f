package org.farkas.emit.cpp;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.emit.cpp.values.CppObjects;
import org.farkas.plan.RecordedObjects;
import org.farkas.source.tree.Expression;
import org.farkas.source.tree.Expression.NotNull;
import org.farkas.source.tree.Expression.Text;
import org.farkas.source.tree.Statement;
import org.farkas.source.tree.Statement.Block;

/** A test as recorder.cpp runs it: with the same calls, and observations in place of checks. */
record RecordingStatements(CppScenario test) {
  private static final String RESULT = CppObjects.RESULT;

  /** The recorder has one bit of an exit code for each. */
  private static final int MOST_OWNED = 7;

  List<Statement> lines() {
    List<Statement> lines = new ArrayList<>();
    List<String> roots = test.state.roots().stream().map(RecordedObjects.Root::name).toList();
    List<String> inputs =
        test.objects.declared().stream().map(each -> test.objects.variable(each.id())).toList();
    List<String> stubs = test.plans.called().stream().map(test.plans::name).toList();
    List<String> outputs = test.changes.pointers();
    List<String> owned = owned();
    lines.addAll(each("FARKAS_VARIABLE", inputs));
    lines.addAll(stubs.isEmpty() ? List.of() : List.of(CppScenario.STUBS));
    test.plans.called().forEach(each -> lines.addAll(test.plan(each, true)));
    List<Statement> scope = test.setUp(beforeUnit(roots, stubs), RecordingStatements::observed);
    scope.add(call());
    scope.addAll(each("FARKAS_CALLS", test.checksCallsLast() ? List.of() : stubs));
    scope.addAll(each("FARKAS_VARIABLE", test.constructs ? List.of(test.call.text()) : List.of()));
    // The machine knows all about a number, and about a pointer into an input.
    if (test.hasResult() && test.resultViews.stream().noneMatch(it -> it.path().equals(RESULT))) {
      scope.add(
          Statement.line(
              test.receiver()
                  .map(name -> "FARKAS_SEE_RESULT(%s, %s)".formatted(RESULT, name))
                  .orElse("FARKAS_SEE(%s)".formatted(RESULT))));
    }
    scope.addAll(each("FARKAS_SEE", roots));
    owned.stream().filter(it -> !outputs.contains(it)).forEach(it -> scope.add(own(it, owned)));
    lines.add(new Block(scope));
    lines.addAll(each("FARKAS_CALLS", test.checksCallsLast() ? stubs : List.of()));
    lines.addAll(each("FARKAS_SEE", outputs));
    owned.stream().filter(outputs::contains).forEach(it -> lines.add(own(it, owned)));
    lines.addAll(0, test.inputs());
    return lines;
  }

  private List<Statement> beforeUnit(List<String> roots, List<String> stubs) {
    List<String> existing =
        roots.stream().filter(it -> !test.constructs || !it.equals(test.call.text())).toList();
    List<Statement> lines = new ArrayList<>(each("FARKAS_VARIABLE", existing));
    String seen =
        existing.stream().map("FARKAS_SEE(%s)"::formatted).collect(Collectors.joining(" "));
    lines.add(Statement.line("FARKAS_BEFORE(%s)".formatted(seen)));
    if (!test.context.allCalls() && !stubs.isEmpty()) {
      lines.addAll(each("FARKAS_EARLIER_CALLS", stubs));
      lines.add(CppScenario.END_OF_SET_UP);
    }
    return lines;
  }

  private static Optional<Statement> observed(String name, Expression call) {
    return Optional.of(
        Statement.line(
            "{ auto farkas_value = %s; FARKAS_SEE_AS(\"%s\", farkas_value) }",
            call, new Text(name)));
  }

  private Statement call() {
    return test.calls
        .throwing
        .map(it -> Statement.line("FARKAS_THROWING((void)%s)", it))
        .orElse(
            Statement.line(
                test.hasResult() ? "auto &&" + RESULT + " = %s;" : "(void)%s;", test.call));
  }

  private static List<Statement> each(String macro, List<String> arguments) {
    return arguments.stream().map(each -> Statement.line("%s(%s)".formatted(macro, each))).toList();
  }

  /** The pointers to memory that the unit may have allocated for its caller. */
  private List<String> owned() {
    Stream<String> members =
        test.resultViews.stream()
            .filter(it -> it.value() instanceof NotNull)
            .map(it -> it.subject().text())
            .filter(it -> !it.contains("("));
    return Stream.of(
            members,
            Stream.of(RESULT).filter(_ -> test.hasResult()),
            test.changes.pointers().stream())
        .flatMap(each -> each)
        .distinct()
        .limit(MOST_OWNED)
        .toList();
  }

  private static Statement own(String path, List<String> all) {
    return Statement.line("FARKAS_OWN(%s, %d)".formatted(path, all.indexOf(path)));
  }
}
