package org.farkas.jvm.suite;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages.Kind;
import org.farkas.jvm.names.Words;
import org.farkas.jvm.oracle.Check;
import org.farkas.jvm.oracle.View;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Value;
import org.farkas.jvm.sequence.Visibility;
import org.farkas.jvm.source.Variables;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds the objects that several tests create alike. The most common one becomes a field, and the
 * others get factory methods, whose parameters are the arguments in which the tests differ.
 */
@NullMarked
final class SharedSetUp {
  private static final int MIN_FIELD_USES = 3;
  private static final int MAX_PARAMETERS = 3;
  private static final int MAX_PARAMETERS_OF_FAKE = 6;

  /** An argument of a step. */
  record Hole(Step step, int position) {}

  /**
   * The steps with which one test creates an object.
   *
   * @param steps the last one gives the object; nothing else in the test uses the others
   * @param holes the arguments that the test supplies
   * @param name of the field or the factory method
   */
  record Use(TestCase test, List<Step> steps, List<Hole> holes, String name, boolean isField) {
    Step root() {
      return steps.getLast();
    }
  }

  private final IdentityHashMap<TestCase, Map<Step, Use>> byTest = new IdentityHashMap<>();
  private final List<Use> factories = new ArrayList<>();
  private final Set<String> names = new HashSet<>();
  private final MockFields mocks;
  private @Nullable Use field;

  /** With {@code withField}, the class may get a field. */
  SharedSetUp(Catalog catalog, List<TestCase> tests, boolean withField) {
    List<TestCase> typed =
        tests.stream().filter(each -> !each.erased() && !mocksClassEarly(each)).toList();
    mocks = new MockFields(catalog, typed);
    names.addAll(mocks.names());
    List<Use> all =
        typed.stream()
            .flatMap(SharedSetUp::creations)
            .filter(
                use ->
                    use.steps().stream()
                        .allMatch(each -> mocks.fieldOf(use.test(), each).isEmpty()))
            .toList();
    if (withField) {
      groups(
              all.stream()
                  .filter(SharedSetUp::isClosed)
                  .filter(each -> lines(each) > 1 || catalog.isUnderTest(each.root().type().raw()))
                  .toList(),
              true)
          .stream()
          .map(
              group ->
                  List.copyOf(
                      group.stream()
                          .collect(
                              Collectors.toMap(
                                  Use::test, each -> each, (a, _) -> a, LinkedHashMap::new))
                          .values()))
          .filter(group -> group.size() >= Math.max(MIN_FIELD_USES, (tests.size() + 1) / 2))
          .max(Comparator.comparingInt(group -> group.size() * lines(group.getFirst())))
          .ifPresent(
              group ->
                  field =
                      take(
                          group,
                          List.of(),
                          Variables.shortened(
                              Variables.after(group.getFirst().root().type().raw())),
                          true));
    }
    List<List<Use>> groups = new ArrayList<>(groups(all, false));
    groups.sort(Comparator.comparingInt(group -> -group.size() * lines(group.getFirst())));
    for (List<Use> group : groups) {
      List<Use> free = group.stream().filter(this::isFree).toList();
      if (!addFactory(free)) {
        groups(free, true).forEach(this::addFactory);
      }
    }
  }

  /** Then the mock may be for a constructor, which must not move to the set-up method. */
  private static boolean mocksClassEarly(TestCase test) {
    return test.sequence().prefix(test.regular()).steps().stream()
        .dropWhile(it -> !it.operation().style().isOfClass())
        .anyMatch(it -> it.operation().result() == test.last().operation().owner());
  }

  MockFields mocks() {
    return mocks;
  }

  /** One use of the field. */
  Optional<Use> field() {
    return Optional.ofNullable(field);
  }

  /** One use of each factory method. */
  List<Use> factories() {
    return factories;
  }

  /** The steps of a test that are shared. */
  Map<Step, Use> in(TestCase test) {
    return byTest.getOrDefault(test, Map.of());
  }

  private boolean isFree(Use use) {
    return use.steps().stream().noneMatch(in(use.test())::containsKey);
  }

  private boolean addFactory(List<Use> group) {
    if (group.size() < 2 || (group.size() - 1) * (lines(group.getFirst()) - 1) < 4) {
      return false;
    }
    Use first = group.getFirst();
    List<Integer> differing =
        IntStream.range(0, first.holes().size())
            .filter(
                i ->
                    group.stream()
                        .anyMatch(
                            each ->
                                value(each, i) instanceof Value.Reference
                                    || !value(each, i).equals(value(first, i))))
            .boxed()
            .toList();
    boolean fake = first.root().operation().kind() == Kind.FAKE;
    if (differing.size() > (fake ? MAX_PARAMETERS_OF_FAKE : MAX_PARAMETERS)) {
      return false;
    }
    factories.add(
        take(
            group,
            differing,
            (fake ? "fake" : "new") + Words.type(first.root().type().raw()),
            false));
    return true;
  }

  private Use take(List<Use> group, List<Integer> holes, String wanted, boolean isField) {
    String name = wanted;
    for (int number = 2; !names.add(name); number++) {
      name = wanted + number;
    }
    List<Use> named = new ArrayList<>();
    for (Use each : group) {
      Use use =
          new Use(
              each.test(),
              each.steps(),
              holes.stream().map(each.holes()::get).toList(),
              name,
              isField);
      named.add(use);
      use.steps()
          .forEach(step -> byTest.computeIfAbsent(use.test(), _ -> new HashMap<>()).put(step, use));
    }
    return named.getFirst();
  }

  /** About how many lines its steps take. */
  private static int lines(Use use) {
    return use.steps().stream()
        .mapToInt(
            each ->
                !each.equals(use.root()) && Inlining.isShort(each, use.test().sequence())
                    ? 0
                    : FakeSource.isLambda(each)
                        ? 1
                        : 1
                            + 4 * each.operation().writtenMethods()
                            + (each.isFake() ? 3 : 1) * each.parts().size())
        .sum();
  }

  private static boolean isClosed(Use use) {
    return FakeSource.recorders(use.test(), use.root()).isEmpty()
        && IntStream.range(0, use.holes().size())
            .noneMatch(i -> value(use, i) instanceof Value.Reference);
  }

  /** A literal, the operation of a constant, or a reference to a variable of the test. */
  private static Object value(Use use, int hole) {
    Value value = use.holes().get(hole).step().arguments().get(use.holes().get(hole).position());
    return value instanceof Value.Reference used
            && Inlining.isConstant(use.test().sequence().step(used))
        ? use.test().sequence().step(used).operation()
        : value;
  }

  /** Groups the uses with the same steps; with {@code exactly}, also with the same arguments. */
  private static Collection<List<Use>> groups(List<Use> uses, boolean exactly) {
    Map<List<Object>, List<Use>> groups = new LinkedHashMap<>();
    for (Use use : uses) {
      List<Object> key = new ArrayList<>();
      List<Value> results = use.steps().stream().<Value>map(Step::result).toList();
      for (Step step : use.steps()) {
        key.addAll(List.of(step.operation(), step.type(), step.parameters(), step.parts()));
        step.arguments().forEach(each -> key.add(results.indexOf(each)));
      }
      FakeSource.recorders(use.test(), use.root())
          .forEach(each -> key.add(View.calledMethod(each)));
      for (int i = 0; exactly && i < use.holes().size(); i++) {
        key.add(value(use, i) instanceof Value.Reference ? "variable" : value(use, i));
      }
      groups.computeIfAbsent(key, _ -> new ArrayList<>()).add(use);
    }
    return groups.values();
  }

  /** Each object of a test's set-up: with the objects that only it needs, and alone. */
  private static Stream<Use> creations(TestCase test) {
    List<Step> written = test.written().steps();
    return test.sequence().prefix(test.regular() - 1).steps().stream()
        .filter(each -> creates(each) && !each.operation().hasElements())
        .filter(each -> written.stream().anyMatch(user -> user.arguments().contains(each.result())))
        .filter(
            each ->
                test.checks().stream()
                    .noneMatch(
                        check ->
                            check.moment() == Check.Moment.RESULT
                                && test.sequence().steps().get(check.step()).equals(each)))
        .flatMap(root -> Stream.of(withParts(test, written, root), List.of(root)).distinct())
        .map(steps -> new Use(test, steps, holes(steps), "", false));
  }

  private static boolean creates(Step step) {
    Operation operation = step.operation();
    return switch (operation.kind()) {
      case CONSTRUCTOR, ARRAY, CONTAINER, FAKE -> !operation.needsObject() && !operation.isMock();
      case METHOD ->
          !operation.hasReceiver()
              && (Visibility.isJdk(operation.owner()) || operation.owner() == operation.result());
      case GET_FIELD, SET_FIELD, CLASS -> false;
    };
  }

  /** An argument is a part if it is made from literals and constants, and has no other use. */
  private static List<Step> withParts(TestCase test, List<Step> written, Step root) {
    List<Step> steps = new ArrayList<>();
    for (int id : root.uses().distinct().toArray()) {
      Step part = test.sequence().step(id);
      if (creates(part)
          && !test.isChecked(part)
          && written.stream()
              .allMatch(each -> each.equals(root) || !each.arguments().contains(part.result()))) {
        List<Step> own = withParts(test, written, part);
        if (isClosed(new Use(test, own, holes(own), "", false))) {
          steps.addAll(own);
        }
      }
    }
    steps.add(root);
    return steps;
  }

  private static List<Hole> holes(List<Step> steps) {
    List<Value> results = steps.stream().<Value>map(Step::result).toList();
    return steps.stream()
        .flatMap(
            step ->
                IntStream.range(0, step.arguments().size())
                    .filter(i -> !results.contains(step.arguments().get(i)))
                    .mapToObj(i -> new Hole(step, i)))
        .toList();
  }
}
