package org.farkas.emit.cpp;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.farkas.emit.cpp.values.CppCheck;
import org.farkas.emit.cpp.values.CppObjects;
import org.farkas.emit.cpp.values.CppRecording;
import org.farkas.emit.cpp.values.CppValues;
import org.farkas.source.CppCall;
import org.farkas.source.CppMock;
import org.farkas.source.CppStub;
import org.jspecify.annotations.NullMarked;

/** A test as it stands in a suite. */
@NullMarked
record SuiteStatements(CppScenario test) {
  private static final String RESULT = CppObjects.RESULT;
  private static final String MESSAGE = "what()";

  /** Messages of the standard library, and those with a path or an address. */
  private static final Pattern UNSTABLE_MESSAGE =
      Pattern.compile(
          "std::|::_|(basic_string\\w*|vector|map|array|bitset)::|^sto[a-z]+$|^bad"
              + " |0x\\p{XDigit}{6}|\\w\\.[ch](pp|c|xx)?\\b");

  /**
   * The statements for a suite.
   *
   * @param comments about what the test asserts
   * @param mocked the fakes that mocks replace
   */
  record Text(List<String> lines, List<String> comments, Set<String> mocked) {}

  /**
   * The statements for a suite.
   *
   * @param watched the {@link CppScenario#effects} of all tests of the function
   * @param early whether it is one of the first tests of the function
   * @param available the mocks that may replace fakes
   */
  Text text(Set<String> watched, boolean early, Map<String, CppMock> available) {
    List<CppCheck> result = resultChecks();
    List<CppCheck> state =
        test
            .objectChecks
            .checks(watched, early, test.plans.called().stream().anyMatch(CppStub::isSpecialMember))
            .stream()
            // The unit may be one of its object's observers.
            .filter(
                it -> result.isEmpty() || !it.subject().startsWith(test.call) || test.constructs)
            .toList();
    List<String> after =
        new ArrayList<>(CppCheck.statements(test.changes.checks(watched, test.recorded)));
    boolean alone =
        test.entry.instances().stream().allMatch(it -> test.calls.variable(it).isEmpty());
    Map<CppStub, List<String>> stubs =
        test.checkedStubs.of(test.context.stubs(), watched, alone || test.context.allCalls());
    // Nothing can call a fake or callback that the test does not have.
    stubs
        .keySet()
        .removeIf(it -> !it.owner().isEmpty() && test.doubles().noneMatch(it.owner()::equals));
    if (result.isEmpty()
        && state.isEmpty()
        && after.isEmpty()
        && !test.calls.ended()
        && test.checkedStubs.commands().isEmpty()) {
      state = test.objectChecks.lastResort();
      stubs = stubs.isEmpty() ? test.checkedStubs.ofQueries() : stubs;
    }
    boolean compares =
        !result.isEmpty()
            || !state.isEmpty()
            || !after.isEmpty()
            || test.calls.ended()
            || !test.checkedStubs.commands().isEmpty();
    boolean checksCalls = !stubs.isEmpty();
    MockedFakes mocks = new MockedFakes(test, available, stubs.keySet());
    stubs.keySet().removeIf(mocks::replaces);
    List<String> ofCalls = test.checkedStubs.statements(stubs);
    Map<String, String> releases = new LinkedHashMap<>(test.recording.releases());
    test.changes.pointers().stream()
        .filter(releases::containsKey)
        .forEach(it -> after.add(releases.remove(it)));

    boolean separates = stubs.keySet().stream().anyMatch(test.checkedStubs::isCalledBefore);
    List<String> beforeUnit = new ArrayList<>(mocks.beforeUnit());
    beforeUnit.addAll(separates ? List.of(CppScenario.END_OF_SET_UP) : List.of());
    List<String> scope = test.setUp(beforeUnit, this::checked);
    scope.addAll(call(result, !releases.isEmpty(), !state.isEmpty()));
    scope.addAll(mocks.afterUnit());
    (test.checksCallsLast() ? after : scope).addAll(ofCalls);
    scope.addAll(CppCheck.statements(state));
    scope.addAll(releases.values());
    scope = mocks.applied(scope);

    List<String> lines = new ArrayList<>();
    if (test.recording.leaks() > 0) {
      lines.add(
          "farkas_ignore_leaks farkas_leaks; // the source or a stub loses memory that this test"
              + " cannot free");
    }
    List<String> plans = new ArrayList<>();
    for (CppStub stub : test.context.stubs()) {
      if (!mocks.replaces(stub)) {
        plans.addAll(
            test.plan(
                stub,
                stubs.containsKey(stub)
                    && test.checkedStubs.checks().apply(stub).comparesElements(test.recording)));
      }
    }
    lines.addAll(plans.isEmpty() && stubs.isEmpty() ? List.of() : List.of(CppScenario.STUBS));
    lines.addAll(plans);
    // The destructors have run when the run's values are taken.
    if (after.isEmpty() || alone) {
      lines.addAll(scope);
    } else {
      lines.add("{");
      scope.forEach(each -> lines.add("  " + each));
      lines.add("}");
    }
    lines.addAll(after);
    return new Text(lines, compares ? List.of() : List.of(excuse(checksCalls)), mocks.fakes());
  }

  private Optional<String> checked(String name, String call) {
    return test.recorded.of(name, List.of()).stream()
        .filter(it -> it.path().equals(name))
        .findFirst()
        .map(
            it ->
                CppCheck.statements(List.of(new CppCheck(call, it.kind(), it.expected())))
                    .getFirst());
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
            .map(name -> test.recorded.of("&%s == &%s".formatted(RESULT, name), List.of()))
            .orElse(List.of());
    return identity.isEmpty() ? test.recorded.of(RESULT, test.resultViews) : identity;
  }

  /** The call of the unit, and the checks of its result. */
  private List<String> call(List<CppCheck> result, boolean releases, boolean usesObject) {
    if (test.calls.throwing().isPresent()) {
      String call = test.calls.throwing().get().replaceFirst("^\\(void\\)", "");
      return List.of(expectedException("(void)" + CppCheck.macroArgument(call)));
    }
    List<String> lines = new ArrayList<>(CppCheck.statements(result));
    if (!releases && lines.isEmpty()) {
      boolean unused = test.hasResult() || test.entry.unit().form() == CppCall.Form.VALUE;
      return test.constructs && usesObject
          ? List.of()
          : List.of((unused ? "(void)" : "") + test.call + ";");
    }
    if (!releases && result.size() == 1 && result.getFirst().subject().equals(RESULT)) {
      CppCheck only = result.getFirst();
      return CppCheck.statements(
          List.of(
              new CppCheck(only.path().replace(RESULT, test.call), only.kind(), only.expected())));
    }
    lines.addFirst(
        "auto %s%s = %s;".formatted(test.entry.effects().reference(), RESULT, test.call));
    return lines;
  }

  private String expectedException(String statement) {
    Optional<String> message =
        test.recording.values(MESSAGE).stream()
            .filter(each -> test.recording.isStable(MESSAGE, each))
            .map(CppRecording.Value::bytes)
            .filter(
                each ->
                    !UNSTABLE_MESSAGE.matcher(new String(each, StandardCharsets.ISO_8859_1)).find())
            .map(CppValues::text)
            .findFirst();
    return test.calls
        .exception()
        .map(
            type ->
                message
                    .map(
                        text ->
                            "EXPECT_THROW_MESSAGE(%s, %s, %s);".formatted(statement, type, text))
                    .orElse("EXPECT_THROW(%s, %s);".formatted(statement, type)))
        .orElse("EXPECT_ANY_THROW(%s);".formatted(statement));
  }
}
