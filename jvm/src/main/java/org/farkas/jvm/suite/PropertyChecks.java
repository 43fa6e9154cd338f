package org.farkas.jvm.suite;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.farkas.jvm.agent.fakes.PartKind;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.jvm.generate.SequenceBuilder;
import org.farkas.jvm.mutants.TellingValues;
import org.farkas.jvm.names.SuitableStrings;
import org.farkas.jvm.oracle.Check;
import org.farkas.jvm.oracle.Observers;
import org.farkas.jvm.search.Candidate;
import org.farkas.jvm.search.ClassSearch;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.JavaType;
import org.farkas.jvm.sequence.JdkTypes;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Part;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Settables;
import org.farkas.jvm.sequence.Signatures;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Value;
import org.jspecify.annotations.NullMarked;

/**
 * Makes a suite assert a value other than the default for each observer of the class. Plain getters
 * and setters get no tests of their own: one test of the constructor sets and asserts them all.
 */
@NullMarked
final class PropertyChecks {
  /** Objects at this depth get few parts. */
  private static final int SMALL_OBJECTS = 2;

  private final Catalog catalog;
  private final ClassSearch search;
  private final SuitableStrings strings;
  private final List<Operation> observers;

  PropertyChecks(ClassSearch search, SuitableStrings strings) {
    this.catalog = search.fitness().catalog();
    this.search = search;
    this.strings = strings;
    Observers all = new Observers(catalog);
    this.observers =
        catalog.entryPoints().all().stream()
            .filter(it -> it.hasReceiver() && all.of(it.owner()).contains(it))
            .filter(it -> catalog.entryPoints().body(it).isPresent())
            .filter(it -> !catalog.generated().contains(it))
            .toList();
  }

  /** Whether a test fails if a method that it calls returns null, zero or false. */
  static boolean shows(TestCase test, Operation method) {
    return !test.fault()
        && test.checks().stream().anyMatch(it -> shows(it, test.sequence(), method));
  }

  private static boolean shows(Check check, Sequence test, Operation method) {
    Step step = test.steps().get(check.step());
    if (step.operation().equals(method)) {
      return !check.expected().isDefault();
    }
    while (!step.operation().equals(method) && step.operation().hasReceiver()) {
      step = test.objectOf(step);
    }
    return step.operation().equals(method);
  }

  /**
   * A test for each class with properties that no other test shows.
   *
   * @param found sequences in which to look for constructors that work
   */
  List<TestCase> ofConstructors(
      List<TestCase> tests, List<Sequence> found, Function<Candidate, TestCase> asserted) {
    List<TestCase> added = new ArrayList<>();
    for (Class<?> type : observers.stream().map(Operation::owner).distinct().toList()) {
      List<Operation> own = observers.stream().filter(it -> it.owner() == type).toList();
      List<Operation> setters = unshownSetters(type, own, tests);
      List<Operation> wanted =
          own.stream()
              .filter(
                  it -> isUnshown(it, tests) || setters.stream().anyMatch(one -> feeds(one, it)))
              .toList();
      Optional.of(found)
          .filter(_ -> !wanted.isEmpty())
          .flatMap(it -> construction(type, it))
          .map(it -> asserted.apply(search.fitness().run(filled(it, setters)).test()))
          .map(it -> wanted.stream().reduce(it, PropertyChecks::showing, (_, last) -> last))
          .filter(it -> wanted.stream().anyMatch(observer -> shows(it, observer)))
          .ifPresent(added::add);
    }
    return added;
  }

  /** The tests with one more assertion for each observer that none of them shows. */
  List<TestCase> completed(List<TestCase> tests, UnaryOperator<List<TestCase>> stable) {
    List<TestCase> all = new ArrayList<>(tests);
    for (Operation observer : observers) {
      if (isUnshown(observer, all)) {
        all.stream()
            .filter(it -> !it.fault() && shows(showing(it, observer), observer))
            .min(Comparator.comparingInt(TestCase::regular))
            .ifPresent(
                test ->
                    stable.apply(List.of(showing(test, observer))).stream()
                        .filter(it -> it.checks().size() > test.checks().size())
                        .forEach(it -> all.set(all.indexOf(test), it)));
      }
    }
    return all;
  }

  private static boolean isUnshown(Operation observer, List<TestCase> tests) {
    return tests.stream().noneMatch(it -> shows(it, observer));
  }

  /** The test with a spare check of an observer, if it needs one and has one. */
  private static TestCase showing(TestCase test, Operation observer) {
    return test.spare().checks().stream()
        .filter(it -> !shows(test, observer) && shows(it, test.spare().sequence(), observer))
        .findFirst()
        .map(test::with)
        .orElse(test);
  }

  private List<Operation> unshownSetters(Class<?> type, List<Operation> own, List<TestCase> tests) {
    return catalog.entryPoints().all().stream()
        .filter(it -> it.owner() == type && it.hasReceiver() && it.parameters().size() == 1)
        .filter(it -> it.name().matches("set[A-Z].*") && !catalog.isDeprecated(it))
        .filter(
            it -> catalog.entryPoints().body(it).filter(MethodFacts::onlyMovesFields).isPresent())
        .filter(
            setter -> {
              List<TestCase> users = tests.stream().filter(it -> calls(it, setter)).toList();
              List<Operation> fed = own.stream().filter(it -> feeds(setter, it)).toList();
              return !fed.isEmpty() && fed.stream().allMatch(it -> isUnshown(it, users));
            })
        .toList();
  }

  private static boolean calls(TestCase test, Operation setter) {
    return test.sequence().steps().stream()
        .anyMatch(it -> it.operation().equals(setter) || it.parts().contains(partOf(setter)));
  }

  private static Part partOf(Operation setter) {
    return Part.of(PartKind.SETTER, Objects.requireNonNull(setter.member()));
  }

  private boolean feeds(Operation setter, Operation observer) {
    return !Collections.disjoint(
        catalog.entryPoints().body(setter).orElseThrow().modified(),
        catalog.entryPoints().body(observer).orElseThrow().read());
  }

  /** The shortest steps that make an object. */
  private Optional<Sequence> construction(Class<?> type, List<Sequence> found) {
    return found.stream()
        .flatMap(
            test ->
                test.steps().stream()
                    .filter(it -> it.type().raw() == type && Settables.takesParts(it.operation()))
                    .map(it -> test.retaining(it::equals)))
        .distinct()
        .sorted(Comparator.comparingInt(Sequence::weight))
        .filter(this::works)
        .findFirst();
  }

  private boolean works(Sequence test) {
    Candidate run = search.fitness().run(test).test();
    return run.sequence().size() == test.size()
        && run.thrown().isEmpty()
        && search.fitness().findings().isRegular(run);
  }

  private Sequence filled(Sequence construction, List<Operation> setters) {
    Sequence test = construction;
    for (Operation setter : setters) {
      Step object = test.steps().getLast();
      Part part = partOf(setter);
      SequenceBuilder builder =
          new SequenceBuilder(catalog, search.choices(), test, test.size() - 1);
      JavaType type = Signatures.ofProperty(object.type(), part);
      Value value =
          JdkTypes.boxed(type.raw()) == Boolean.class
              ? new Value.Literal(true)
              : builder.argument(setter, 1, type, SMALL_OBJECTS);
      Sequence more =
          builder.replacingNext(object.withPart(object.parts().size(), part, type, value));
      test = !object.parts().contains(part) && works(more) ? more : test;
    }
    return strings.improve(
        TellingValues.improve(catalog, search.choices(), test, this::works), this::works);
  }
}
