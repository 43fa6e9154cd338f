package org.farkas.app.project.function;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.farkas.app.GenerateOptions;
import org.farkas.app.UnitEngine;
import org.farkas.app.certify.ProofAdmission;
import org.farkas.app.delivery.StoredSeeds;
import org.farkas.app.delivery.names.PlannedNames;
import org.farkas.app.generate.SearchResults;
import org.farkas.app.project.findings.FindingRanks;
import org.farkas.app.rerun.ChangedBehaviour;
import org.farkas.app.search.ReplacementSearch;
import org.farkas.base.Budget;
import org.farkas.criteria.SuitePlan;
import org.farkas.job.Subject;
import org.farkas.job.UnitOutcome;
import org.farkas.job.UserInterface;
import org.farkas.job.Work;
import org.farkas.report.ModuleReport;
import org.farkas.report.Report;
import org.farkas.schedule.OptionalStep;
import org.farkas.schedule.Progress;
import org.farkas.search.Candidate;
import org.farkas.search.Finding;
import org.farkas.search.StrategyResult;
import org.farkas.strategy.strengthen.StrengtheningTime;
import org.farkas.strategy.strengthen.SuiteStrengthener;
import org.farkas.testcase.NativeRunner;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Takes a function of {@code --function} or {@code --all} through the {@linkplain Stage stages}.
 * Unlike a function of a module, it gets one pass with its whole budget, and reuses only seeds.
 */
@NullMarked
final class NamedFunctionRun {

  private final GenerateOptions options;
  private final UnitEngine engine;
  private final UserInterface user;
  private final Subject.Unit unit;
  private final FunctionSteps steps;
  private final Map<Finding, ModuleReport.Rank> ranks = new HashMap<>();

  /** The tests that trials have left out. */
  private final Set<Integer> leftOut = new HashSet<>();

  private StoredSeeds seeds = new StoredSeeds(List.of(), List.of());
  private StrategyResult result = StrategyResult.NONE;
  private Optional<Report.Paths> paths = Optional.empty();
  private UnitEngine.@Nullable Task task;

  /** The suite whose tests were simplified. */
  private Optional<SuitePlan> planned = Optional.empty();

  NamedFunctionRun(
      GenerateOptions options, UnitEngine engine, UserInterface user, Subject.Unit unit) {
    this.options = options;
    this.engine = engine;
    this.user = user;
    this.unit = unit;
    this.steps =
        new FunctionSteps(
            engine,
            new ProofAdmission(
                engine,
                options,
                /* ownCallsOnly= */ false,
                unit.whole(),
                ProofAdmission.LEAST_MILLIS));
  }

  UnitOutcome run() {
    for (Stage stage : Stage.values()) {
      switch (stage) {
        case RESTORE -> options.contract().seeds().ifPresent(this::restore);
        case SEARCH -> search();
        case SEQUENCES, PROOFS, SHRINKING -> {} // parts of the one pass
        case RANKING -> rank();
        case STRENGTHENING -> planned = planned.map(this::strengthen);
        case DELIVERY -> {} // UnitFolder waits for the deliveries of other functions
      }
    }
    return output();
  }

  private void restore(Path folder) {
    seeds = StoredSeeds.of(folder, engine, unit.function(), options);
    seeds.messages().forEach(this::note);
    if (seeds.tests().isEmpty()) {
      if (seeds.messages().isEmpty()) {
        note("no stored tests of '%s' in %s".formatted(unit.function(), folder));
      }
      return;
    }
    try (NativeRunner runner = engine.runner()) {
      for (StoredSeeds.Seed seed : seeds.tests()) {
        ChangedBehaviour.of(seed.stored(), seed.inputs(), engine.source(), runner)
            .forEach(
                each ->
                    note("stored test %s gives another result: %s".formatted(seed.name(), each)));
      }
    }
  }

  private void search() {
    Work work = options.work();
    Budget budget = work.budget(unit.whole());
    Budget simplifying =
        steps.simplifying(
            budget, work.minimisation().exactMillis() + FunctionSteps.SIMPLIFICATION_MILLIS);
    Progress progress =
        user.warningOfFailures(unit.function(), user.progress(unit.function(), budget));
    task =
        new UnitEngine.Task(unit.function(), unit.ledger(), options, budget, progress)
            .then(new UnitEngine.Simplification(this::testsToSimplify, simplifying, true, false));
    UnitEngine.Outcome found = steps.search(task.with(seeds.inputs()));
    result = found.result();
    paths = found.paths();
  }

  /** The tests that the suite will keep, except stored ones, which stay as they are. */
  private Set<Integer> testsToSimplify(StrategyResult found) {
    planned = Optional.of(plan(found, Set.of()));
    Set<Integer> tests = numbers(planned.get());
    tests.removeAll(seeds.numbers(found));
    return tests;
  }

  private void rank() {
    List<Finding> findings = result.findings();
    if (!findings.isEmpty()) {
      FindingRanks ranking = new FindingRanks(engine, _ -> Optional.empty());
      OptionalStep.run(
          "the ranking of the findings",
          task().progress(),
          () -> findings.forEach(each -> ranks.put(each, ranking.of(each))));
    }
  }

  private SuitePlan strengthen(SuitePlan weak) {
    Work work = options.work();
    if (!work.strengthen()) {
      return weak;
    }
    StrategyResult before = result;
    Set<Integer> chosen = numbers(weak);
    StrengtheningTime time = steps.strengtheningTime(options.criterion(), /* fixedBudget= */ true);
    result =
        steps.strengthen(
            task(),
            before,
            new SuiteStrengthener.Request(
                chosen, seeds.numbers(before), Set.of(), time.triesPerMutant()),
            time.millis(),
            millis -> work.withBudget(millis).budget(unit.whole()));

    result.candidates().forEach(it -> unit.ledger().expectedKills().add(it.number(), it.kills()));
    // The tests that were not chosen have kept their raw values.
    Set<Integer> raw =
        before.candidates().stream()
            .map(Candidate::number)
            .filter(test -> !chosen.contains(test))
            .collect(Collectors.toSet());
    SuitePlan strong = plan(result, raw);
    // A suite with tests for mutants is not the smallest one for its targets.
    boolean minimal = weak.minimal() && strong.tests().size() <= chosen.size();
    return new SuitePlan(strong.tests(), strong.findings(), minimal);
  }

  private UnitOutcome output() {
    // A mismatch in any run withdraws the proofs of all searches of the unit.
    result = result.withoutDoubtfulProofs(unit.ledger());
    SuitePlan plan = planned.orElseGet(() -> plan(result, leftOut));
    return new FunctionOutput(
        options,
        engine,
        unit,
        result,
        SearchResults.ranked(
            result,
            seeds.numbers(result),
            paths,
            each -> ranks.getOrDefault(each, ModuleReport.Rank.FAULT)),
        PlannedNames.of(plan, unit.ledger(), engine, result.candidates()),
        seeds.notKept(result),
        this::replace);
  }

  private Optional<UnitOutcome> replace(Set<Integer> tests) {
    if (!leftOut.addAll(tests)) {
      return Optional.empty();
    }
    result = ReplacementSearch.run(engine, task(), result, leftOut);
    planned = Optional.empty();
    return Optional.of(output());
  }

  private SuitePlan plan(StrategyResult found, Set<Integer> lastResort) {
    return SearchResults.plan(
        found,
        engine.stubFailures(),
        seeds.numbers(found),
        lastResort,
        unit.ledger(),
        unit.decisions(),
        options.work(),
        unit.whole());
  }

  private static Set<Integer> numbers(SuitePlan plan) {
    return plan.tests().stream()
        .map(SuitePlan.PlannedTest::test)
        .collect(Collectors.toCollection(HashSet::new));
  }

  private UnitEngine.Task task() {
    return Objects.requireNonNull(task);
  }

  private void note(String message) {
    user.note(unit.function() + ": " + message);
  }
}
