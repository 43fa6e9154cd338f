package org.farkas.app.project.module;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.GenerateOptions;
import org.farkas.app.generate.SearchResults;
import org.farkas.app.project.kept.SuiteUpdate;
import org.farkas.app.search.ReadSearch;
import org.farkas.base.Budget;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.SuitePlan;
import org.farkas.criteria.Verdict;
import org.farkas.job.Delivered;
import org.farkas.job.SuiteUnit;
import org.farkas.job.UnitOutcome;
import org.farkas.job.Version;
import org.farkas.job.Work;
import org.farkas.model.RunEnd;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.report.Report;
import org.farkas.report.SearchResult;
import org.farkas.search.Candidate;
import org.farkas.search.StrategyResult;
import org.farkas.strategy.allpaths.AllPathsSearch;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.cpp.CppObstacles;
import org.jspecify.annotations.NullMarked;

/** The suite of a module, chosen from the tests of all its functions. */
@NullMarked
final class ModuleSuite implements UnitOutcome {
  private final OpenModule module;
  private final ModuleVerdicts verdicts;
  private final Set<InputVector> leftOut;
  private final Predicate<Set<InputVector>> replace;
  private final BooleanSupplier mayTryAgain;
  private final StrategyResult result;
  private final SearchResult found;
  private final SuiteUnit unit;
  private Optional<SuiteUpdate> update = Optional.empty();
  private Optional<TestCompExport> export = Optional.empty();

  /**
   * Gathers what the functions have found so far.
   *
   * @param leftOut inputs of the tests that earlier trials left out
   * @param replace searches for tests to replace some, and returns whether it found any
   * @param mayTryAgain whether there is time for another trial
   */
  ModuleSuite(
      OpenModule module,
      ModuleVerdicts verdicts,
      StrategyResult result,
      Set<InputVector> leftOut,
      Predicate<Set<InputVector>> replace,
      BooleanSupplier mayTryAgain,
      Budget whole) {
    this.module = module;
    this.verdicts = verdicts;
    this.leftOut = leftOut;
    this.replace = replace;
    this.mayTryAgain = mayTryAgain;
    this.result = result;
    SearchResult translated =
        module.options.general().isFiltered()
            ? SearchResults.ranked(result, Set.of(), verdicts::rank)
            : SearchResults.of(result);
    this.found = translated.withPreconditions(verdicts.preconditions());
    Ledger ledger = verdicts.ledger(result.candidates());
    this.unit =
        new SuiteUnit(
            module.paths.file().toString(),
            ledger,
            SuiteSelection.decisions(ledger.withExistingTests()),
            module.layout.out(),
            whole,
            Long.MAX_VALUE);
  }

  StrategyResult result() {
    return result;
  }

  /** How the delivered suite is built; empty if no test program was written. */
  Optional<SuiteBuild> build() {
    return update.flatMap(SuiteUpdate::build);
  }

  /** Empty if the delivery has failed. */
  Optional<SuiteUpdate> update() {
    return update;
  }

  @Override
  public SuiteUnit unit() {
    return unit;
  }

  @Override
  public SearchResult found() {
    return found;
  }

  @Override
  public SuitePlan plan() {
    List<Candidate> tests = result.candidates();
    Set<Integer> lastResort =
        tests.stream()
            .filter(
                test ->
                    leftOut.contains(test.inputs())
                        || module.suite().isDeleted(test.inputs())
                        || test.run().end().kind() == RunEnd.Kind.TIMEOUT)
            .map(Candidate::number)
            .collect(Collectors.toSet());
    Work work = module.options.general().work();
    List<Integer> chosen =
        SuiteSelection.plan(module, tests, unit.ledger(), lastResort, unit.whole(), work)
            .tests()
            .stream()
            .map(SuitePlan.PlannedTest::test)
            .toList();
    if (module.suite().exists() && unit.ledger().mutants().isEmpty()) {
      chosen =
          SuiteSelection.forGap(module, chosen.stream().map(tests::get).toList(), unit.ledger());
    }
    chosen.forEach(it -> module.noteKills(tests.get(it)));
    SuitePlan named =
        SuiteSelection.named(
            module.pathResults.addedTo(chosen, tests),
            tests,
            result.findings(),
            unit.ledger(),
            module,
            /* forReaders= */ true);
    return new SuitePlan(named.tests(), named.findings(), isMinimal(named, work));
  }

  /** Whether no fewer of all confirmed tests cover as much. Only a detailed result says so. */
  private boolean isMinimal(SuitePlan plan, Work work) {
    Optional<Budget> exact = work.coverBudget(unit.whole());
    if (!module.options.general().isFiltered()
        || module.options.enumeratesPaths()
        || exact.isEmpty()
        || !unit.ledger().mutants().isEmpty()) {
      return false;
    }
    List<Candidate> all =
        FunctionResult.numbered(
            Stream.concat(result.candidates().stream(), verdicts.confirmedTests()).toList());
    Ledger ledger = unit.ledger().fresh();
    all.forEach(test -> ledger.credit(test.number(), test.usable()));
    SuitePlan fewest =
        SearchResults.of(StrategyResult.NONE.with(all, List.of(), List.of()))
            .plan(ledger, SuiteSelection.decisions(ledger), Set.of(), Map.of(), exact);
    return fewest.minimal() && plan.tests().size() <= fewest.tests().size();
  }

  @Override
  public Delivered deliver(SuitePlan plan) {
    SuiteUpdate next = new SuiteUpdate(module.suite(), result, plan, unit.whole());
    Delivered delivered = next.deliver(!unit.ledger().mutants().isEmpty());
    update = Optional.of(next);
    export =
        next.tried()
            .filter(_ -> module.options.general().testComp() && module.suite().isWritten())
            .map(tried -> TestCompExport.of(module, tried, plan, delivered));
    return export.map(TestCompExport::delivered).orElse(delivered);
  }

  /** Writes the Test-Comp suites of its delivery, and returns their archives. */
  List<Path> writeExport() {
    return export.map(it -> it.write(module)).orElse(List.of());
  }

  @Override
  public Report complete(Report report, SuitePlan plan) {
    return module.pathResults.complete(report, plan, result.candidates());
  }

  @Override
  public Optional<Delivered> draft(SuitePlan plan) {
    return new SuiteUpdate(module.suite(), result, plan, unit.whole()).draft();
  }

  /**
   * Another trial is worth its time only with a new test, or with a spare one for a lost target.
   */
  @Override
  public Optional<UnitOutcome> replacing(Set<Integer> tests, Report report) {
    if (module.options.enumeratesPaths()) {
      return Optional.empty(); // no search aims at one path
    }
    Set<InputVector> all = new HashSet<>(leftOut);
    List<Candidate> lost =
        tests.stream().map(result.candidates()::get).filter(this::isWritable).toList();
    if (!all.addAll(lost.stream().map(Candidate::inputs).toList()) || !mayTryAgain.getAsBoolean()) {
      return Optional.empty();
    }
    boolean spare =
        report.items().stream()
            .filter(Report.Item::notInSuite)
            .flatMap(
                item ->
                    item.verdict() instanceof Verdict.Covered covered
                        ? covered.tests().stream()
                        : Stream.empty())
            .map(result.candidates()::get)
            .anyMatch(test -> isWritable(test) && !all.contains(test.inputs()));
    return replace.test(all) || spare
        ? Optional.of(
            new ModuleSuite(
                module, verdicts, verdicts.found(), all, replace, mayTryAgain, unit.whole()))
        : Optional.empty();
  }

  private boolean isWritable(Candidate test) {
    return test.clean()
        && test.run().end().kind() != RunEnd.Kind.TIMEOUT
        && (module.engine.source().testsAbnormalRuns()
            || CppObstacles.of(test.inputs(), test.run()).isEmpty())
        && !ReadSearch.needsValues(test.inputs());
  }

  @Override
  public Report.Header header() {
    Optional<String> only = module.chosen.only();
    GenerateOptions options = module.options(only.orElse(""));
    return new Report.Header(
        Version.text(),
        module.engine.source().language().label(),
        module.paths.file().toString(),
        module.engine.sourceHash(),
        "",
        options.criterion().name(),
        module.options.enumeratesPaths()
            ? AllPathsSearch.nameFor(options.strategy())
            : options.strategy().name(),
        options.work().seed(),
        only.flatMap(_ -> options.precondition()),
        only.map(options.source().entries().calls()::asked).orElse(1),
        only.map(module.engine::volatileReads).orElse(0),
        module.engine.missingProtection(),
        module.engine.source().dataModel().ofTarget().filter(_ -> options.isFiltered()),
        module.engine.source().shownNames(module.functions));
  }
}
