package org.farkas.emit.cpp;

import static org.farkas.source.tree.Expression.form;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.source.CppStub;
import org.farkas.source.cpp.CppMock;
import org.farkas.source.tree.Expression;
import org.farkas.source.tree.Expression.Name;
import org.farkas.source.tree.Expression.Text;
import org.farkas.source.tree.Statement;
import org.farkas.source.tree.Statement.Block;
import org.farkas.source.tree.Statement.Evaluation;

/**
 * The statements of gMock that plan and check one method of one object.
 *
 * @param early follow the object's declaration
 * @param beforeUnit precede the call of the unit
 * @param verifies whether destructors call the method, so that it must be verified before them
 */
record MockExpectations(List<Statement> early, List<Statement> beforeUnit, boolean verifies) {
  private static final String ANY_NUMBER = ".Times(testing::AnyNumber())";
  private static final int MOST_QUERIES = 4;

  /**
   * Empty if gMock cannot say the same.
   *
   * @param checked whether the test checks the calls
   */
  static Optional<MockExpectations> of(
      CppScenario test, CppStub stub, CppMock.Method method, String object, boolean checked) {
    MockActions actions = new MockActions(stub, test.plans);
    Writer writer = new Writer(object, new MockMatchers(stub, method), actions.byDefault());
    return actions
        .ofCalls()
        .flatMap(
            all -> checked ? writer.checked(test, stub, all) : Optional.of(writer.planned(all)));
  }

  /** A block in which expectations must be met in order. It takes in the blocks among them. */
  static Statement sequence(List<Statement> expectations) {
    Statement start = Statement.line("testing::InSequence order;");
    return new Block(
        Stream.concat(
                Stream.of(start),
                expectations.stream().flatMap(Statement::flat).filter(it -> !it.equals(start)))
            .toList());
  }

  private record Writer(String object, MockMatchers matchers, Expression byDefault) {
    /** Only the behaviour. */
    MockExpectations planned(List<Expression> actions) {
      if (actions.stream().allMatch(byDefault::equals)) {
        return new MockExpectations(List.of(), List.of(), false);
      }
      Statement line =
          isUniform(actions)
              ? Statement.line(
                  "ON_CALL(%s, %s).WillByDefault(%s);",
                  new Name(object), new Text(matchers.any()), actions.getFirst())
              : expect(matchers.any(), ANY_NUMBER, actions);
      return new MockExpectations(List.of(line), List.of(), false);
    }

    Optional<MockExpectations> checked(CppScenario test, CppStub stub, List<Expression> actions) {
      StubChecks checks = test.checkedStubs.checks().apply(stub);
      String name = stub.symbol();
      int first = test.recording.earlierCalls(name);
      int end = actions.isEmpty() ? 0 : first + test.recording.calls(name).orElse(-1 - first);
      if (end < 0 || end > actions.size() || !checks.readsOnlyTerminatedTexts()) {
        return Optional.empty();
      }
      List<Expression> others = new ArrayList<>(actions.subList(0, first));
      List<Expression> late = actions.subList(end, actions.size());
      others.addAll(first == 0 || isUniform(actions) ? late : List.of());
      // An expectation without an action gets that of ON_CALL.
      Writer unit =
          others.isEmpty() || !isUniform(others)
              ? this
              : new Writer(object, matchers, others.getFirst());
      if (!late.stream().allMatch(unit.byDefault::equals)) {
        return Optional.empty();
      }
      List<List<ExpectedArgument>> arguments = checks.arguments(test.recording);
      List<String> calls =
          IntStream.range(0, end - first)
              .mapToObj(
                  i -> i < arguments.size() ? matchers.call(arguments.get(i)) : matchers.any())
              .toList();
      List<Expression> own = actions.subList(first, end);
      List<Statement> lines =
          calls.isEmpty() || test.checkedStubs.isCounted(stub)
              ? unit.counted(calls, own)
              : unit.queried(calls, own, arguments);
      return Optional.of(
          test.context.allCalls()
              ? new MockExpectations(lines, List.of(), false)
              : new MockExpectations(planned(others).early(), lines, !late.isEmpty()));
    }

    /** Exactly these calls, in their order. */
    private List<Statement> counted(List<String> calls, List<Expression> actions) {
      List<Statement> lines = new ArrayList<>();
      int start = 0;
      for (int end = 1; end <= calls.size(); end++) {
        if (end == calls.size() || !calls.get(end).equals(calls.get(start))) {
          String times = end - start == 1 ? "" : ".Times(%d)".formatted(end - start);
          lines.add(expect(calls.get(start), times, actions.subList(start, end)));
          start = end;
        }
      }
      if (lines.size() <= 1) {
        return lines.isEmpty() ? List.of(expect(matchers.any(), ".Times(0)", List.of())) : lines;
      }
      return List.of(sequence(lines));
    }

    /** Each list of arguments occurs, in any order and however often. */
    private List<Statement> queried(
        List<String> calls, List<Expression> actions, List<List<ExpectedArgument>> arguments) {
      Map<String, List<Expression>> groups = new LinkedHashMap<>();
      for (int i = 0; i < calls.size(); i++) {
        groups.computeIfAbsent(calls.get(i), _ -> new ArrayList<>()).add(actions.get(i));
      }
      // Matchers with wildcards in different places could accept each other's calls.
      long patterns =
          arguments.stream()
              .map(each -> each.stream().map(ExpectedArgument::isAny).toList())
              .distinct()
              .count();
      if (groups.size() > 1
          && (patterns > 1 || groups.size() > MOST_QUERIES || arguments.size() < calls.size())) {
        return counted(calls, actions);
      }
      return groups.entrySet().stream()
          .map(it -> expect(it.getKey(), ".Times(testing::AtLeast(1))", it.getValue()))
          .toList();
    }

    /** An expectation with the actions of successive calls; without {@code times}, of one call. */
    private Statement expect(String call, String times, List<Expression> actions) {
      Expression line = new Text("EXPECT_CALL(%s, %s)%s".formatted(object, call, times));
      if (!actions.stream().allMatch(byDefault::equals)) {
        Expression last = actions.getLast();
        for (Expression each :
            actions.reversed().stream().dropWhile(last::equals).toList().reversed()) {
          line = form("%s.WillOnce(%s)", line, each);
        }
        line = form(times.isEmpty() ? "%s.WillOnce(%s)" : "%s.WillRepeatedly(%s)", line, last);
      }
      return new Evaluation(line, false);
    }

    private static boolean isUniform(List<Expression> actions) {
      return actions.stream().distinct().count() <= 1;
    }
  }
}
