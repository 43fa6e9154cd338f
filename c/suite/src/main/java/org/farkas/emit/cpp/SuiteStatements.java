package org.farkas.emit.cpp;

import static org.farkas.source.tree.Expression.form;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.emit.cpp.values.CheckStatements;
import org.farkas.emit.cpp.values.CppObjects;
import org.farkas.emit.cpp.values.CppRecording;
import org.farkas.emit.cpp.values.CppValues;
import org.farkas.emit.cpp.values.RecordedArgument;
import org.farkas.emit.cpp.values.RecordedRun;
import org.farkas.exec.stubs.ErrorNames;
import org.farkas.plan.Check.ErrorNumber;
import org.farkas.plan.CppCheck;
import org.farkas.source.CppCall;
import org.farkas.source.CppStub;
import org.farkas.source.cpp.CppDoubles;
import org.farkas.source.cpp.CppMock;
import org.farkas.source.tree.Expression;
import org.farkas.source.tree.Expression.Name;
import org.farkas.source.tree.Statement;
import org.farkas.source.tree.Statement.Block;
import org.farkas.source.tree.Statement.Check;
import org.farkas.source.tree.Statement.Declaration;
import org.farkas.source.tree.Statement.Evaluation;
import org.farkas.testcase.calls.SelectedCalls;

/** A test as it stands in a suite. */
record SuiteStatements(CppScenario test) {
  private static final String RESULT = CppObjects.RESULT;
  private static final String MESSAGE = RecordedRun.MESSAGE;

  /** Messages of the standard library, and those with a path or an address. */
  private static final Pattern UNSTABLE_MESSAGE =
      Pattern.compile(
          "std::|::_|(basic_string\\w*|vector|map|array|bitset)::|^sto[a-z]+$|^bad"
              + " |0x\\p{XDigit}{6}|"
              + RecordedArgument.SOURCE_FILE.pattern());

  /**
   * The statements for a suite.
   *
   * @param comments precede the test
   * @param mocked the fakes that mocks replace
   */
  record Text(List<Statement> lines, List<String> comments, Set<String> mocked) {}

  /**
   * The statements for a suite.
   *
   * @param watched the {@link CppScenario#effects} of all tests of the function
   * @param early whether it is one of the first tests of the function
   * @param available the mocks that may replace fakes
   */
  Text text(Set<String> watched, boolean early, Map<String, CppMock> available) {
    if (test.exitCode.isPresent()) {
      return exiting(test.exitCode.get());
    }
    List<CppCheck> result = resultChecks();
    List<CppCheck> state =
        test.plan.parts(test.state, watched, early).stream()
            // The unit may be one of its object's observers.
            .filter(
                it ->
                    result.isEmpty()
                        || !it.subject().text().startsWith(test.call.text())
                        || test.constructs)
            .toList();
    List<Statement> after =
        new ArrayList<>(CheckStatements.of(test.changes.checks(watched, test.recorded)));
    boolean alone =
        test.entry.instances().stream().allMatch(it -> test.calls.variable(it).isEmpty());
    Map<CppStub, List<String>> stubs =
        test.checkedStubs.of(test.context.stubs(), watched, alone || test.context.allCalls());
    // Nothing can call a fake or callback that the test does not have.
    stubs
        .keySet()
        .removeIf(it -> !it.owner().isEmpty() && test.doubles().noneMatch(it.owner()::equals));
    boolean compares =
        !result.isEmpty()
            || !after.isEmpty()
            || !test.played.tracing().isEmpty()
            || test.calls.ended()
            || !test.checkedStubs.commands().isEmpty();
    if (!compares && state.isEmpty()) {
      state = test.plan.unchangedParts(test.state);
      stubs = stubs.isEmpty() ? test.checkedStubs.ofQueries() : stubs;
      if (state.isEmpty() && stubs.isEmpty()) {
        compares = after.addAll(CheckStatements.of(test.changes.unchanged()));
      }
    }
    List<String> comments = comments();
    if (!compares && state.isEmpty()) {
      comments.add(excuse(!stubs.isEmpty()));
    }
    MockedFakes mocks = new MockedFakes(test, available, stubs.keySet());
    stubs.keySet().removeIf(mocks::replaces);
    List<Statement> ofCalls = Statement.lines(test.checkedStubs.statements(stubs));
    Map<String, Statement> releases = new LinkedHashMap<>();
    test.recording.releases().forEach((path, code) -> releases.put(path, Statement.line(code)));
    test.changes.pointers().stream()
        .filter(releases::containsKey)
        .forEach(it -> after.add(releases.remove(it)));

    boolean separates = stubs.keySet().stream().anyMatch(test.checkedStubs::isCalledBefore);
    List<Statement> beforeUnit = new ArrayList<>(mocks.beforeUnit);
    beforeUnit.addAll(separates ? List.of(CppScenario.END_OF_SET_UP) : List.of());
    beforeUnit.addAll(test.played.tracing());
    List<Statement> scope = test.setUp(beforeUnit);
    scope.addAll(call(result, !releases.isEmpty(), !state.isEmpty()));
    test.plan
        .checks(ErrorNumber.class)
        .filter(_ -> !test.calls.ended())
        .map(
            it ->
                new Check(
                    "EXPECT_EQ", Expression.texts(List.of("errno", ErrorNames.of(it.expected())))))
        .forEach(scope::add);
    (test.destroys ? after : scope).addAll(test.played.checks());
    scope.addAll(mocks.afterUnit);
    (test.checksCallsLast() ? after : scope).addAll(ofCalls);
    scope.addAll(CheckStatements.of(state));
    scope.addAll(releases.values());
    scope = Statement.expand(scope, mocks::applied);
    List<Statement> lines = new ArrayList<>();
    if (test.recording.leaks() > 0) {
      lines.add(
          Statement.line(
              "farkas_ignore_leaks farkas_leaks; // the source or a stub loses memory that this"
                  + " test cannot free"));
    }
    List<Statement> plans = new ArrayList<>();
    for (CppStub stub : test.context.stubs()) {
      if (!mocks.replaces(stub)) {
        plans.addAll(
            test.plan(
                stub,
                stubs.containsKey(stub)
                    && test.checkedStubs.checks().apply(stub).comparesElements(test.recording)));
      }
    }
    boolean keepsCallbacks = test.doubles().anyMatch(CppDoubles.CALLBACKS::equals);
    lines.addAll(
        plans.isEmpty() && stubs.isEmpty() && !keepsCallbacks
            ? List.of()
            : List.of(CppScenario.STUBS));
    lines.addAll(plans);
    lines.addAll(test.played.reads());
    // The destructors have run when the run's values are taken.
    lines.addAll(after.isEmpty() || alone ? scope : List.of(new Block(scope)));
    lines.addAll(after);
    lines.addAll(0, test.inputs());
    return new Text(
        InlinedStrings.of(lines, test.objects.constantStrings()), comments, mocks.types.keySet());
  }

  private List<String> comments() {
    List<String> comments = new ArrayList<>(test.emitted.comments());
    if (new SelectedCalls(test.entry, test.emitted.inputs()).needsPrivateAccess()) {
      comments.add("Private access: public calls may never lead to this state.");
    }
    return comments;
  }

  /** Makes all calls in a child process, and checks only its exit code. */
  private Text exiting(int code) {
    List<Statement> calls = test.setUp(List.of());
    calls.addAll(call(List.of(), false, false));
    List<Statement> lines = new ArrayList<>();
    test.context.stubs().forEach(it -> lines.addAll(test.plan(it, false)));
    if (!lines.isEmpty() || test.doubles().anyMatch(CppDoubles.CALLBACKS::equals)) {
      lines.addFirst(CppScenario.STUBS);
    }
    lines.addAll(test.played.reads());
    lines.add(Statement.line("FARKAS_UNTIL_EXIT"));
    lines.add(new Block(calls));
    lines.add(
        new Check(
            "EXPECT_EQ", Expression.texts(List.of("farkas_exit_code", Integer.toString(code)))));
    lines.addAll(0, test.inputs());
    return new Text(InlinedStrings.of(lines, test.objects.constantStrings()), comments(), Set.of());
  }

  private static String excuse(boolean checksCalls) {
    return "%s No other test of the suite covers its target."
        .formatted(
            checksCalls
                ? "This test asserts only the calls of stubs."
                : "This test asserts nothing, because it can observe no result.");
  }

  private List<CppCheck> resultChecks() {
    List<CppCheck> identity =
        test.receiver()
            .map(name -> test.recorded.of(RecordedRun.identity(name), List.of()))
            .orElse(List.of());
    return identity.isEmpty() ? test.recorded.of(RESULT, test.resultViews) : identity;
  }

  /** The call of the unit, and the checks of its result. */
  private List<Statement> call(List<CppCheck> result, boolean releases, boolean usesObject) {
    if (test.calls.throwing.isPresent()) {
      return List.of(
          expectedException(
              form("(void)%s", CheckStatements.macroArgument(test.calls.throwing.get()))));
    }
    if (!releases && result.isEmpty()) {
      boolean unused = test.hasResult() || test.entry.unit().form() == CppCall.Form.VALUE;
      return test.constructs && usesObject ? List.of() : List.of(new Evaluation(test.call, unused));
    }
    Name variable = new Name(RESULT);
    if (!releases && result.size() == 1 && result.getFirst().subject().equals(variable)) {
      CppCheck only = result.getFirst();
      return CheckStatements.of(
          List.of(
              new CppCheck(
                  only.value().replace(variable, test.call), only.kind(), only.expected())));
    }
    List<Statement> lines = new ArrayList<>(CheckStatements.of(result));
    lines.addFirst(
        new Declaration(
            form(("auto " + test.entry.effects().reference()).strip()),
            RESULT,
            form(" = %s", test.call)));
    return lines;
  }

  private Statement expectedException(Expression call) {
    Optional<String> message =
        test.recording.values(MESSAGE).stream()
            .filter(each -> test.recording.isStable(MESSAGE, each))
            .map(CppRecording.Value::bytes)
            .filter(
                each ->
                    !UNSTABLE_MESSAGE.matcher(new String(each, StandardCharsets.ISO_8859_1)).find())
            .map(CppValues::text)
            .findFirst();
    List<Expression> arguments = new ArrayList<>(List.of(call));
    if (test.calls.exception().isEmpty()) {
      return new Check("EXPECT_ANY_THROW", arguments);
    }
    arguments.addAll(
        Expression.texts(
            Stream.concat(test.calls.exception().stream(), message.stream()).toList()));
    return new Check(message.isPresent() ? "EXPECT_THROW_MESSAGE" : "EXPECT_THROW", arguments);
  }
}
