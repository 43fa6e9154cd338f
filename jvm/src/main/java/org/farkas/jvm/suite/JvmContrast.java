package org.farkas.jvm.suite;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.Budget;
import org.farkas.criteria.names.Circumstance;
import org.farkas.criteria.names.Contrast;
import org.farkas.criteria.names.Contrast.Change;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.classes.Goal;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.jvm.oracle.Observation;
import org.farkas.jvm.sequence.ArgumentPlace;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Value;
import org.jspecify.annotations.NullMarked;

/** Runs the variants of Java tests that a {@link Contrast} asks for. */
@NullMarked
final class JvmContrast implements Contrast.Runs {
  private static final int MAX_RUNS_PER_TEST = 8;

  private final Catalog catalog;
  private final InputFacts facts;
  private final List<TestCase> tests;
  private final Observation.Runs runs;
  private final Budget budget;
  private final Map<Integer, Map<String, Change>> changes = new HashMap<>();
  private final Map<Integer, Optional<Seen>> originals = new HashMap<>();

  /** What the last call of a run returns or throws, and the branches that it may have taken. */
  private record Seen(Object effect, List<Goal> path) {}

  private JvmContrast(
      Catalog catalog,
      InputFacts facts,
      List<TestCase> tests,
      Observation.Runs runs,
      Budget budget) {
    this.catalog = catalog;
    this.facts = facts;
    this.tests = tests;
    this.runs = runs;
    this.budget = budget;
  }

  /** The tests with what their inputs change, as far as the budget allows. */
  static List<TestCase> explained(
      Catalog catalog,
      MethodNames names,
      List<TestCase> tests,
      Observation.Runs runs,
      Budget budget) {
    JvmContrast contrast = new JvmContrast(catalog, names.facts(), tests, runs, budget);
    Contrast.of(names.examples(tests), contrast);
    return IntStream.range(0, tests.size())
        .mapToObj(i -> tests.get(i).with(contrast.changes.getOrDefault(i, Map.of())))
        .toList();
  }

  @Override
  public Change moved(int test, Circumstance input, int plainest) {
    Map<String, Change> known = changes.computeIfAbsent(test, _ -> new HashMap<>());
    if (known.size() >= MAX_RUNS_PER_TEST
        || budget.exhausted()
        || tests.get(test).run().crashes()) {
      return Change.UNKNOWN;
    }
    Sequence own = tests.get(test).run().sequence();
    Optional<Change> change =
        variant(own, input.key(), tests.get(plainest).run().sequence())
            .flatMap(this::run)
            .flatMap(
                after ->
                    originals
                        .computeIfAbsent(test, _ -> run(own))
                        .map(
                            before ->
                                Change.of(
                                    !before.effect.equals(after.effect),
                                    !before.path.equals(after.path))));
    change.ifPresent(it -> known.put(input.key(), it));
    return change.orElse(Change.UNKNOWN);
  }

  /** The test with an input as the plainest test has it, or without the input if that has none. */
  private Optional<Sequence> variant(Sequence test, String key, Sequence plainest) {
    InputFacts.Fact own = facts.of(test).get(key);
    InputFacts.Fact theirs = facts.of(plainest).get(key);
    if (own == null) {
      return Optional.empty();
    }
    ArgumentPlace place = own.place();
    Step step = test.steps().get(place.step());
    if (place.position() == InputFacts.WHOLE) {
      return Optional.of(test.without(place.step()))
          .filter(it -> it.steps().contains(test.steps().getLast()));
    }
    if (theirs != null && theirs.words().kind() == own.words().kind()) {
      Step other = plainest.steps().get(theirs.place().step());
      int position = theirs.place().position();
      return Optional.of(other.arguments().get(position))
          .filter(
              _ -> other.parameters().get(position).equals(step.parameters().get(place.position())))
          .map(it -> withValue(test, place, it, plainest));
    }
    return step.partAt(place.position())
        .map(part -> test.withPruned(step.withoutPart(step.parts().indexOf(part))));
  }

  /** The test with a value of another one, and with the steps that make it. */
  private static Sequence withValue(
      Sequence test, ArgumentPlace place, Value value, Sequence from) {
    int offset = test.steps().stream().mapToInt(Step::id).max().orElse(0) + 1;
    List<Step> steps = new ArrayList<>();
    if (value instanceof Value.Reference used) {
      for (Step each : from.retaining(from.step(used)::equals).steps()) {
        steps.add(
            each.copy(
                each.id() + offset,
                each.arguments().stream().map(it -> shifted(it, offset)).toList()));
      }
    }
    Step changed = test.steps().get(place.step()).with(place.position(), shifted(value, offset));
    steps.addAll(test.with(place.step(), changed).steps());
    return new Sequence(steps);
  }

  private static Value shifted(Value value, int offset) {
    return value instanceof Value.Reference(int step) ? new Value.Reference(step + offset) : value;
  }

  /** Empty if the set-up fails. */
  private Optional<Seen> run(Sequence test) {
    Messages.Result run = runs.run(test, test.size());
    Messages.Thrown thrown = run.thrown();
    boolean returned = run.end() == Messages.End.RETURNED;
    if (!returned && (thrown == null || run.completed() != test.size() - 1)) {
      return Optional.empty();
    }
    List<MethodFacts> reached = catalog.entryPoints().reachedBy(test.steps().getLast().operation());
    return Optional.of(
        new Seen(
            thrown == null
                ? Stream.of(run.results()).filter(it -> !it.isEmpty()).map(List::getLast).toList()
                : List.of(thrown.type(), thrown.frames()),
            catalog.unit().goals().stream()
                .filter(it -> it.probes().intersects(run.probes()) && reached.contains(it.method()))
                .toList()));
  }
}
