package org.farkas.jvm.suite;

import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.generate.Choices;
import org.farkas.jvm.generate.SequenceBuilder;
import org.farkas.jvm.mutants.MutantRunner;
import org.farkas.jvm.oracle.Observers;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Value;
import org.jspecify.annotations.NullMarked;

/** The observers that a test does not assert. It gets one of them if only that shows a mutant. */
@NullMarked
final class ExtraObservers {
  private static final int MAX_CALLS = 24;

  /** The most spare checks that are tried for one mutant. */
  private static final int MAX_TRIES = 3;

  private final Catalog catalog;
  private final Choices choices;
  private final Observers observers;

  ExtraObservers(Catalog catalog, Choices choices) {
    this.catalog = catalog;
    this.choices = choices;
    this.observers = new Observers(catalog);
  }

  /** A sequence followed by the observers of its first steps, those of the latest ones first. */
  Sequence appendedTo(Sequence test, int steps) {
    SequenceBuilder builder = new SequenceBuilder(catalog, choices, test, test.size());
    List<Step> objects = test.prefix(steps).steps().reversed();
    Step last = objects.getFirst();
    objects.stream()
        .filter(
            each ->
                each.equals(last)
                    || last.arguments().contains(each.result())
                    || catalog.isUnderTest(each.type().raw()))
        .filter(
            each ->
                !each.isFake()
                    || (catalog.isUnderTest(each.type().raw()) && !each.operation().isMock()))
        .flatMap(
            object ->
                observers.of(object.type().raw()).stream().map(each -> Map.entry(object, each)))
        .limit(MAX_CALLS)
        .forEach(each -> builder.callOn(each.getKey(), each.getValue()));
    return builder.sequence();
  }

  /**
   * A test followed by the observers, also the spare ones, that another test of the same method has
   * for the objects of the last call, and for like fakes.
   */
  Sequence appendedLike(Sequence test, TestCase model) {
    Step last = test.steps().getLast();
    Map<Value, Value> copies = new HashMap<>(Map.of(model.last().result(), last.result()));
    for (int i = 0; i < Math.min(last.arguments().size(), model.last().arguments().size()); i++) {
      copies.put(model.last().arguments().get(i), last.arguments().get(i));
    }
    Sequence all = model.spare().sequence();
    for (Step each : all.prefix(model.regular()).steps()) {
      test.steps().stream()
          .filter(own -> own.operation().equals(each.operation()))
          .filter(own -> own.id() == each.id() || own.operation().kind() == Messages.Kind.FAKE)
          .min(Comparator.comparing(own -> own.id() != each.id()))
          .ifPresent(own -> copies.putIfAbsent(each.result(), own.result()));
    }
    SequenceBuilder builder = new SequenceBuilder(catalog, choices, test, test.size());
    for (Step each : all.steps().subList(model.regular(), all.size())) {
      if (each.uses().allMatch(id -> copies.containsKey(new Value.Reference(id)))) {
        List<Value> arguments =
            each.arguments().stream().map(it -> copies.getOrDefault(it, it)).toList();
        copies.put(each.result(), builder.insert(each, arguments).result());
      }
    }
    return builder.sequence();
  }

  /** Versions of a test, each with one more check that fails on a mutant. */
  static List<TestCase> showing(TestCase test, int mutant, MutantRunner runner, long fuel) {
    if (test.spare().checks().isEmpty()) {
      return List.of();
    }
    Messages.Run request = new Messages.Run(test.spare().sequence().calls(), fuel, test.regular());
    Messages.Result original = runner.original(request, new BitSet());
    Messages.Result mutated =
        runner.run(List.of(new MutantRunner.Attempt(request, original, mutant))).getFirst();
    if (!test.endsAlike(original) || !test.endsAlike(mutated)) {
      return List.of();
    }
    return test.spare().checks().stream()
        .filter(each -> each.expected().accepts(each.actualIn(original, test.regular())))
        .filter(each -> !each.expected().accepts(each.actualIn(mutated, test.regular())))
        .limit(MAX_TRIES)
        .map(test::with)
        .toList();
  }
}
