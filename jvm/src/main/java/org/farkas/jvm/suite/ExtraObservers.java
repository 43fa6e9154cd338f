package org.farkas.jvm.suite;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

/** The observers of all objects of a test. A test gets one of them if only that shows a mutant. */
@NullMarked
final class ExtraObservers {
  private static final int MAX_CALLS = 24;

  private final Catalog catalog;
  private final Choices choices;
  private final Observers observers;
  private final RegressionOracle oracle;

  ExtraObservers(Catalog catalog, Choices choices, RegressionOracle oracle) {
    this.oracle = oracle;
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
                each.operation().kind() != Messages.Kind.FAKE
                    || catalog.isUnderTest(each.type().raw()))
        .flatMap(
            object ->
                observers.of(object.type().raw()).stream().map(each -> Map.entry(object, each)))
        .limit(MAX_CALLS)
        .forEach(each -> builder.callOn(each.getKey(), each.getValue()));
    return builder.sequence();
  }

  /**
   * A test followed by the observers that another one has for the objects of the same last call.
   * They may look deeper into those objects.
   */
  Sequence appendedLike(Sequence test, TestCase model) {
    Step last = test.steps().getLast();
    Map<Value, Value> copies = new HashMap<>(Map.of(model.last().result(), last.result()));
    for (int i = 0; i < Math.min(last.arguments().size(), model.last().arguments().size()); i++) {
      copies.put(model.last().arguments().get(i), last.arguments().get(i));
    }
    SequenceBuilder builder = new SequenceBuilder(catalog, choices, test, test.size());
    for (Step each : model.sequence().steps().subList(model.regular(), model.sequence().size())) {
      if (each.uses().allMatch(id -> copies.containsKey(new Value.Reference(id)))) {
        List<Value> arguments =
            each.arguments().stream().map(it -> copies.getOrDefault(it, it)).toList();
        copies.put(
            each.result(),
            builder.insert(each.operation(), each.type(), each.parameters(), arguments).result());
      }
    }
    return builder.sequence();
  }

  /** The test with an assertion on the first observer that a mutant changes. */
  Optional<TestCase> showing(TestCase test, int mutant, MutantRunner runner, long fuel) {
    Sequence all = appendedTo(test.sequence(), test.regular());
    Messages.Run request = new Messages.Run(all.calls(), fuel, test.regular());
    Messages.Result original = runner.original(request, new BitSet());
    List<Messages.Snapshot> expected = original.results();
    List<Messages.Snapshot> actual =
        runner
            .run(List.of(new MutantRunner.Attempt(request, original, mutant)))
            .getFirst()
            .results();
    for (int i = test.sequence().size(); i < Math.min(expected.size(), actual.size()); i++) {
      Messages.Snapshot value = expected.get(i);
      Optional<TestCase> observing =
          value.equals(actual.get(i))
              ? Optional.empty()
              : oracle.withObserver(test, all.steps().get(i), value);
      if (observing.isPresent()) {
        return observing;
      }
    }
    return Optional.empty();
  }
}
