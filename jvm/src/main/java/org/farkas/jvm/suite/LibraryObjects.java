package org.farkas.jvm.suite;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.evolve.Evaluation;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.search.Candidate;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.JavaType;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Value;
import org.jspecify.annotations.NullMarked;

/**
 * Simplifies the objects of libraries that tests pass on. Where such an object does not matter, it
 * becomes null. Where any will do, all tests create it in the same way.
 */
@NullMarked
final class LibraryObjects {
  private final Catalog catalog;

  /** For each type of parameter, the simplest steps that made an argument; the last has it. */
  private final Map<JavaType, Sequence> simplest = new HashMap<>();

  /** Learns from the tests of a search. */
  LibraryObjects(Catalog catalog, Collection<Evaluation<Candidate>> tests) {
    this.catalog = catalog;
    tests.stream().map(each -> each.test().sequence()).distinct().forEach(this::learn);
  }

  private void learn(Sequence test) {
    for (Step user : test.steps()) {
      for (int position = 0; position < user.arguments().size(); position++) {
        JavaType type = user.parameters().get(position);
        // The result of a method may be null.
        object(test, user, position)
            .filter(each -> each.operation().kind() == Messages.Kind.CONSTRUCTOR)
            .map(each -> test.retaining(each::equals))
            .ifPresent(
                each ->
                    simplest.merge(
                        type,
                        each,
                        BinaryOperator.minBy(Comparator.comparingInt(Sequence::weight))));
      }
    }
  }

  /** The step that makes an argument, if that is a library's object, and no fake or constant. */
  private Optional<Step> object(Sequence test, Step user, int position) {
    return user.arguments().get(position) instanceof Value.Reference used
            && (position > 0 || !user.operation().needsObject())
            && !catalog.isOfLibrary(user.operation().owner())
            && catalog.isOfLibrary(user.parameters().get(position).raw())
        ? Optional.of(test.step(used))
            .filter(each -> each.operation().kind() != Messages.Kind.FAKE)
            .filter(each -> !Inlining.isConstant(each))
        : Optional.empty();
  }

  /**
   * Offers simpler versions of a test.
   *
   * @param nullable false if a null could be taken for the cause of the test's exception
   * @param works whether a changed test still does its job; each accepted change is kept
   */
  void simplify(Sequence test, boolean nullable, Predicate<Sequence> works) {
    Map<Step, JavaType> objects = new LinkedHashMap<>();
    for (Step user : test.steps()) {
      for (int position = 0; position < user.arguments().size(); position++) {
        JavaType type = user.parameters().get(position);
        object(test, user, position).ifPresent(each -> objects.putIfAbsent(each, type));
      }
    }
    Sequence best = test;
    for (Map.Entry<Step, JavaType> each : objects.entrySet()) {
      Sequence current = best;
      best =
          current.steps().stream()
              .filter(step -> step.id() == each.getKey().id())
              .flatMap(step -> simpler(current, step, each.getValue(), nullable))
              .filter(works)
              .findFirst()
              .orElse(current);
    }
  }

  private Stream<Sequence> simpler(Sequence test, Step object, JavaType type, boolean nullable) {
    Step last = test.steps().getLast();
    List<Step> users =
        test.steps().stream().filter(each -> each.arguments().contains(object.result())).toList();
    if (object.equals(last)
        || users.stream()
            .anyMatch(
                each ->
                    each.operation().needsObject()
                        && each.arguments().getFirst().equals(object.result()))) {
      return Stream.empty();
    }
    boolean onlyStored =
        !users.contains(last)
            && !last.type().raw().isAssignableFrom(type.raw())
            && users.stream()
                .allMatch(
                    each ->
                        each.operation().kind() == Messages.Kind.CONSTRUCTOR
                            && each.parts().isEmpty());
    return Stream.concat(
        nullable && onlyStored ? Stream.of(replaced(test, object, Value.NULL)) : Stream.empty(),
        Stream.ofNullable(simplest.get(type))
            .filter(usual -> !operations(usual).equals(operations(test.retaining(object::equals))))
            .filter(usual -> users.stream().allMatch(each -> takes(each, object, usual)))
            .map(usual -> withCopy(test, object, usual)));
  }

  private static List<Operation> operations(Sequence steps) {
    return steps.steps().stream().map(Step::operation).toList();
  }

  private static boolean takes(Step user, Step object, Sequence other) {
    JavaType parameter = user.parameters().get(user.arguments().indexOf(object.result()));
    return other.steps().getLast().type().fits(parameter);
  }

  private static Sequence withCopy(Sequence test, Step object, Sequence usual) {
    int offset = 1 + test.steps().stream().mapToInt(Step::id).max().orElse(0);
    List<Step> copies = usual.steps().stream().map(each -> renumbered(each, offset)).toList();
    List<Step> steps = new ArrayList<>(test.steps());
    steps.addAll(test.indexOf(object.id()), copies);
    return replaced(new Sequence(steps), object, copies.getLast().result());
  }

  private static Step renumbered(Step step, int offset) {
    List<Value> arguments =
        step.arguments().stream()
            .map(
                each ->
                    each instanceof Value.Reference(int id)
                        ? new Value.Reference(id + offset)
                        : each)
            .toList();
    return step.copy(step.id() + offset, arguments);
  }

  /** The test with another value for an object, and without the steps that only made that. */
  private static Sequence replaced(Sequence test, Step object, Value other) {
    List<Step> making = test.retaining(object::equals).steps();
    return test.replacing(object.result(), other).retaining(each -> !making.contains(each));
  }
}
