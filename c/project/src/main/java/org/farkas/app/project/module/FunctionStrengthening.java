package org.farkas.app.project.module;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.app.GenerateOptions;
import org.farkas.app.UnitEngine;
import org.farkas.app.project.function.FunctionSteps;
import org.farkas.app.project.function.Stage;
import org.farkas.criteria.Ledger;
import org.farkas.job.queue.QueuedFile;
import org.farkas.search.Candidate;
import org.farkas.search.StrategyResult;
import org.farkas.search.UnitTask;
import org.farkas.strategy.strengthen.StrengtheningTime;
import org.farkas.strategy.strengthen.SuiteStrengthener;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/** Strengthens the tests of one function of a module, after its last pass. */
@NullMarked
final class FunctionStrengthening {
  private static final int MAX_SPARE_TESTS = 40;

  /** See {@link OpenModule#deliversTestsOf}. */
  final boolean deliversTests;

  private final OpenModule module;
  private final String name;
  private final GenerateOptions options;
  private final Ledger scope;
  private final QueuedFile time;
  private final FunctionSteps steps;
  private final Set<InputVector> stored = new HashSet<>();

  /** Tests that were not chosen, from which the search for stronger ones may start. */
  private final List<Candidate> spare = new ArrayList<>();

  FunctionStrengthening(
      OpenModule module, String name, Ledger scope, QueuedFile time, FunctionSteps steps) {
    this.steps = steps;
    this.module = module;
    this.name = name;
    this.deliversTests = module.deliversTestsOf(name);
    this.options = module.options.of(name);
    this.scope = scope;
    this.time = time;
  }

  /**
   * The stored result with the kills of its tests, without which the next choice of a suite would
   * drop some of them. Their inputs never change.
   *
   * @param hasKills whether they were stored too, and so need not be measured
   * @param prunes whether the kills decide which committed tests stay
   */
  FunctionResult restored(FunctionResult result, boolean hasKills, boolean prunes) {
    if (!result.progress().stages().contains(Stage.STRENGTHENING)) {
      // The run was killed before it had strengthened these tests.
      result.tests().stream()
          .map(Candidate::inputs)
          .filter(module.kept::contains)
          .forEach(stored::add);
      return result;
    }
    result.tests().forEach(test -> stored.add(test.inputs()));
    if (prunes) {
      return run(result, new StrengtheningTime(0, 0));
    }
    result.tests().forEach(test -> module.killed.addAll(test.kills()));
    return hasKills || (module.suite().exists() && scope.mutants().isEmpty())
        ? result
        : run(result, new StrengtheningTime(0, 0));
  }

  /** Takes note of a pass, with all tests that it found and those that the function keeps. */
  void passed(List<Candidate> found, List<Candidate> chosen) {

    Set<InputVector> kept = chosen.stream().map(Candidate::inputs).collect(Collectors.toSet());
    found.stream()
        .filter(test -> options.work().strengthen() && !kept.contains(test.inputs()))
        .limit(MAX_SPARE_TESTS - spare.size())
        .forEach(spare::add);
  }

  /**
   * The result with stronger tests.
   *
   * @param mostMillis its share of a total budget
   */
  FunctionResult strengthened(FunctionResult result, long mostMillis) {
    StrengtheningTime wanted =
        steps.strengtheningTime(options.criterion(), module.options.hasFixedBudget(name));
    boolean fresh = result.tests().stream().noneMatch(test -> stored.contains(test.inputs()));
    // Even without time it would run each test on the mutants.
    if (scope.mutants().isEmpty()
        && ((fresh && mostMillis <= 0)
            || result.tests().stream()
                .allMatch(
                    test -> !test.clean() || module.suite().testOf(test.inputs()).isPresent()))) {

      return result;
    }
    return run(
        result,
        wanted.forTests(result.tests().size(), module.options.hasFixedBudget(name), mostMillis));
  }

  private FunctionResult run(FunctionResult before, StrengtheningTime limits) {
    if (!options.work().strengthen() || !deliversTests) {
      return before;
    }
    int own = before.tests().size();
    List<Candidate> all =
        FunctionResult.numbered(Stream.concat(before.tests().stream(), spare.stream()).toList());
    spare.clear();
    Ledger ledger = scope.fresh();
    all.stream().filter(Candidate::clean).forEach(test -> test.creditTo(ledger));
    before.addProofsTo(ledger);

    StrategyResult found =
        steps.strengthen(
            new UnitEngine.Task(name, ledger, options, time.whole(), module.progress(name))
                .with(UnitTask.KnownInputs.after(List.of(), module.corpus)),
            StrategyResult.NONE.with(all, List.of(), List.of()),
            new SuiteStrengthener.Request(
                IntStream.range(0, own).boxed().collect(Collectors.toSet()),
                before.tests().stream()
                    .filter(test -> stored.contains(test.inputs()))
                    .map(Candidate::number)
                    .collect(Collectors.toSet()),
                module.killed,
                limits.triesPerMutant()),
            limits.millis(),
            time::budget);

    List<Candidate> tests =
        found.candidates().stream()
            .filter(test -> test.number() < own || test.number() >= all.size())
            .toList();
    tests.forEach(test -> module.killed.addAll(test.kills()));
    return PassMerge.of(before, found, scope, scope.only(List.of()), tests, PassMerge.Kind.EXTRA);
  }
}
