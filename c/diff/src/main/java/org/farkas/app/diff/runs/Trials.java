package org.farkas.app.diff.runs;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.app.delivery.Masks;
import org.farkas.app.diff.runs.Behaviour.Mismatch;
import org.farkas.app.search.UnitSearches;
import org.farkas.base.Budget;
import org.farkas.emit.request.EmissionTest;
import org.farkas.model.RunEnd;
import org.farkas.report.DiffReport.Difference;
import org.farkas.report.DiffReport.Kind;
import org.farkas.search.shrink.PlainValues;
import org.farkas.search.shrink.VectorShrinker;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.farkas.testcase.Stop;
import org.farkas.testcase.scenario.Scenario;
import org.farkas.testcase.scenario.ScenarioText;
import org.farkas.testcase.scenario.ScenarioValue;
import org.jspecify.annotations.NullMarked;

/** Runs scenarios on both versions, and turns those that differ into examples. */
@NullMarked
record Trials(Side before, Side after, DifferenceSearch.Change change, Budget whole) {
  private static final int MAX_ORDERED_CALLS = 12;
  private static final int MAX_SHRINKING_TRIALS = 400;
  private static final long SHRINKING_MILLIS = 1_500;

  /** Inputs of one version, and what both have done with their scenario. */
  record Trial(
      Side origin,
      InputVector inputs,
      Scenario scenario,
      Behaviour was,
      Behaviour now,
      Map<Kind, Mismatch> mismatches) {}

  /** Counts other changed functions, and arguments that point into the middle of an object. */
  long doubts(Trial trial) {
    return setUp(trial.scenario()).size()
        + trial.scenario().operations().getLast().arguments().values().stream()
            .filter(it -> it instanceof ScenarioValue.Address to && !to.path().isEmpty())
            .count();
  }

  List<String> setUp(Scenario scenario) {
    String unit = scenario.operations().getLast().name();
    return scenario.operations().stream()
        .map(
            it ->
                it.form() == Scenario.Form.CONSTRUCT
                    ? it.name() + "::" + it.name().replaceFirst(".*::", "")
                    : it.name())
        .filter(it -> !it.equals(unit) && change.functions().contains(it))
        .distinct()
        .toList();
  }

  /** Shrinks an example, and runs it once more. A run that is merely long ends by then. */
  Optional<Trial> smallest(Trial trial, Kind kind) {
    Side side = trial.origin();
    Budget budget = whole.slice(SHRINKING_MILLIS);
    BiFunction<InputVector, Boolean, Optional<Trial>> showing =
        (inputs, patient) ->
            side.scenario(inputs)
                .filter(it -> setUp(trial.scenario()).containsAll(setUp(it)))
                .flatMap(it -> run(side, inputs, it, patient))
                .filter(
                    it ->
                        it.mismatches().containsKey(kind)
                            && it.was().ending() == trial.was().ending()
                            && it.now().ending() == trial.now().ending());
    return showing.apply(
        new VectorShrinker(
                trial.inputs(),
                new PlainValues(side.taskOf(trial.inputs()).options()),
                it -> !budget.exhausted() && showing.apply(it, false).isPresent(),
                MAX_SHRINKING_TRIALS)
            .shrink(),
        true);
  }

  Optional<Trial> run(Side origin, InputVector inputs, Scenario scenario, boolean patient) {
    return after
        .inputs(scenario)
        .flatMap(
            current ->
                before
                    .inputs(scenario)
                    .flatMap(it -> before.runs.run(it, patient))
                    .filter(
                        was ->
                            was.ending() != Behaviour.Ending.UNDEFINED && isComparable(was.run()))
                    .flatMap(
                        was ->
                            after
                                .runs
                                .run(current, patient)
                                .flatMap(now -> judgedLike(was, now))
                                .filter(it -> isComparable(it.run()))
                                .map(
                                    now -> {
                                      Map<Kind, Mismatch> all = was.against(now);
                                      if (all.isEmpty()) {
                                        order(was, now).ifPresent(it -> all.put(Kind.CALLS, it));
                                      }
                                      return new Trial(origin, inputs, scenario, was, now, all);
                                    })))
        .filter(
            it ->
                it.mismatches().isEmpty()
                    || calls(before, it.was()).equals(calls(after, it.now())));
  }

  /** An entry may build an object that the scenario lacks, or be unable to build one. */
  private static Optional<List<String>> calls(Side side, Behaviour run) {
    return Scenario.of(run.inputs(), side.source)
        .map(
            scenario ->
                scenario.operations().stream()
                    .filter(it -> it.form() != Scenario.Form.ASSIGN)
                    .map(Scenario.Operation::name)
                    .toList());
  }

  /** The machine finds faults that sanitizers miss, and the old version may have them too. */
  private Optional<Behaviour> judgedLike(Behaviour was, Behaviour now) {
    return was.bySanitizers()
            && now.faults()
            && !now.bySanitizers()
            && now.ending() != Behaviour.Ending.ENDLESS
        ? after.runs.sanitized(now.inputs(), now.run())
        : Optional.of(now);
  }

  /** The native runs of both versions, if they return and leave the same results and memory. */
  Optional<List<NativeRun>> agreeing(Scenario scenario) {
    List<NativeRun> both =
        Stream.of(before, after)
            .map(
                side -> side.inputs(scenario).map(it -> side.runner.run(it, SideRuns.SHORT_MILLIS)))
            .takeWhile(it -> it.filter(this::returnsPlainly).isPresent())
            .map(Optional::orElseThrow)
            .toList();
    Function<NativeRun, List<Object>> effects =
        it -> List.of(it.returned(), it.after(), it.variables(), it.stubCalls());
    return Optional.of(both)
        .filter(
            it ->
                it.size() == 2 && effects.apply(it.getFirst()).equals(effects.apply(it.getLast())));
  }

  private boolean returnsPlainly(NativeRun run) {
    return run.end().equals(RunEnd.RETURNED) && run.undefinedOperations() == 0 && isComparable(run);
  }

  private boolean isComparable(NativeRun run) {
    return run.stubCalls().entrySet().stream()
        .noneMatch(it -> it.getValue() > 0 && change.unlinked().test(it.getKey()));
  }

  /** Native runs that stop in each call show whether the same commands come in another order. */
  private Optional<Mismatch> order(Behaviour was, Behaviour now) {
    if (was.commands().equals(now.commands())
        || !was.run().stubCalls().equals(now.run().stubCalls())
        || !was.commands().stream()
            .sorted()
            .toList()
            .equals(now.commands().stream().sorted().toList())) {
      return Optional.empty();
    }
    Function<Behaviour, String> text =
        it -> it.commands().stream().map(ScenarioText::stub).collect(Collectors.joining(" "));
    return IntStream.rangeClosed(1, MAX_ORDERED_CALLS)
        .mapToObj(Stop::inStubCall)
        .filter(
            stop ->
                !before
                    .runner
                    .run(was.inputs().with(stop), UnitSearches.TEST_TIMEOUT_MILLIS)
                    .stubCalls()
                    .equals(
                        after
                            .runner
                            .run(now.inputs().with(stop), UnitSearches.TEST_TIMEOUT_MILLIS)
                            .stubCalls()))
        .findFirst()
        .map(
            _ ->
                new Mismatch(
                    Kind.CALLS, "the order of calls", text.apply(was), text.apply(now), false));
  }

  Example example(Kind kind, Trial trial) {
    Mismatch it = Objects.requireNonNull(trial.mismatches().get(kind));
    Difference difference =
        new Difference(kind, ScenarioText.of(trial.scenario()), it.what(), it.was(), it.now(), "");
    String id = trial.now().inputs().kind().unit() + "_" + kind.name().toLowerCase(Locale.ROOT);
    Function<Behaviour, EmissionTest> test =
        run ->
            EmissionTest.of(id, id, run.inputs(), run.run(), List.of(difference.text()))
                .skipping(Masks.of(run.unknown()));
    return new Example(
        difference,
        test.apply(trial.was()),
        test.apply(trial.now()),
        it.predicted(),
        after.hidesData(),
        kind == Kind.FIXED_FAULT
            || (kind == Kind.CALLS && !trial.was().commands().containsAll(trial.now().commands())),
        setUp(trial.scenario()));
  }
}
