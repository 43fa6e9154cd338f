package org.farkas.jvm.suite;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.oracle.Expected;
import org.farkas.jvm.oracle.Observers;
import org.farkas.jvm.search.Goals;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Operation;
import org.jspecify.annotations.NullMarked;

/**
 * Drops tests that assert nothing, of generated members, and of getters that other tests assert.
 */
@NullMarked
final class TellingTests {
  private TellingTests() {}

  /** The telling tests, and those of the others that alone cover a target. */
  static List<TestCase> of(Catalog catalog, Goals goals, List<TestCase> tests, boolean accessors) {
    Function<TestCase, BitSet> covered =
        test -> goals.coveredBy(Objects.requireNonNull(test.run().result()));
    List<TestCase> kept = new ArrayList<>(tests);
    for (TestCase test : tests) {
      if (!test.fault()
          && (test.assertsNothing()
              || catalog.generated().contains(test.last().operation())
              || getsNull(test)
              || isEnumConstant(test.last().operation())
              || (!accessors && hasNoLogic(catalog, test))
              || repeatsObserver(catalog, test, kept))) {
        BitSet own = covered.apply(test);
        own.and(goals.targets());
        kept.stream()
            .filter(each -> !each.fault() && !each.equals(test))
            .forEach(each -> own.andNot(covered.apply(each)));
        if (own.isEmpty()) {
          kept.remove(test);
        }
      }
    }
    return kept;
  }

  /** Whether it tests a plain getter or setter, or a method that wires the beans of a container. */
  static boolean hasNoLogic(Catalog catalog, TestCase test) {
    return onlyAccesses(catalog, test)
        || catalog.entryPoints().body(test.last().operation()).stream()
            .flatMap(it -> Stream.ofNullable(it.code().node().visibleAnnotations))
            .flatMap(List::stream)
            .anyMatch(it -> it.desc.matches(".*(/Bean|/Provides|/inject/Produces);"));
  }

  /** Whether no other test shows that its plain getter returns something. */
  static boolean isOnlyCheckOfGetter(Catalog catalog, TestCase test, List<TestCase> all) {
    Operation getter = test.last().operation();
    return getter.parameters().isEmpty()
        && onlyAccesses(catalog, test)
        && all.stream()
            .filter(it -> PropertyChecks.shows(it, getter))
            .toList()
            .equals(List.of(test));
  }

  private static boolean onlyAccesses(Catalog catalog, TestCase test) {
    return test.last().operation().kind() == Messages.Kind.METHOD
        && !new Observers(catalog).setsUpProduct(test.last().operation())
        && test.run().sequence().steps().stream()
            .flatMap(it -> catalog.entryPoints().body(it.operation()).stream())
            .allMatch(it -> it.onlyMovesFields() || it.name().equals("<init>"));
  }

  /** Its test would compare the constant with itself. */
  private static boolean isEnumConstant(Operation operation) {
    return operation.kind() == Messages.Kind.GET_FIELD
        && operation.owner().isEnum()
        && operation.result() == operation.owner();
  }

  /** Whether it only shows that a static getter, or that of a new object, returns null. */
  private static boolean getsNull(TestCase test) {
    Expected none = new Expected.Literal(null, 0);
    return test.regular() == (test.last().operation().hasReceiver() ? 2 : 1)
        && test.last().operation().parameters().isEmpty()
        && test.run().thrown().isEmpty()
        && test.checks().stream().allMatch(each -> each.expected().equals(none));
  }

  /** Whether it only creates an object and calls a getter, which another test asserts as well. */
  private static boolean repeatsObserver(Catalog catalog, TestCase test, List<TestCase> all) {
    Operation getter = test.last().operation();
    return test.sequence().prefix(test.regular() - 1).steps().stream()
            .noneMatch(
                each ->
                    each.operation().kind() == Messages.Kind.METHOD
                        && catalog.isUnderTest(each.operation().owner()))
        && test.run().thrown().isEmpty()
        && all.stream()
            .filter(
                other ->
                    other.sequence().steps().stream().anyMatch(it -> it.operation().equals(getter)))
            .filter(other -> !other.equals(test))
            .anyMatch(
                other ->
                    other.written().steps().stream()
                        .skip(other.regular())
                        .anyMatch(each -> each.operation().equals(getter)));
  }
}
