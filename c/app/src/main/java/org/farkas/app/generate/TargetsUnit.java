package org.farkas.app.generate;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.farkas.app.GenerateOptions;
import org.farkas.app.StoredPaths;
import org.farkas.app.UnitEngine;
import org.farkas.app.c.ClangEngine;
import org.farkas.app.certify.ProofAdmission;
import org.farkas.app.delivery.CertificateFiles;
import org.farkas.app.delivery.StoredSeeds;
import org.farkas.app.delivery.SuiteOrder;
import org.farkas.app.delivery.TestedCalls;
import org.farkas.app.rerun.ChangedBehaviour;
import org.farkas.app.search.ReplacementSearch;
import org.farkas.base.Budget;
import org.farkas.certificate.CertificateBasis;
import org.farkas.certificate.json.CertificateJson;
import org.farkas.criteria.SuitePlan;
import org.farkas.criteria.Verdict;
import org.farkas.job.Delivered;
import org.farkas.job.Subject;
import org.farkas.job.UnitOutcome;
import org.farkas.job.UserInterface;
import org.farkas.job.Version;
import org.farkas.job.Work;
import org.farkas.job.output.OutputFile;
import org.farkas.model.Decision;
import org.farkas.report.Report;
import org.farkas.report.SearchResult;
import org.farkas.search.StrategyResult;
import org.farkas.source.Language;
import org.farkas.testcase.NativeRunner;
import org.jspecify.annotations.NullMarked;

/** A C function that was searched for the targets of a criterion. */
@NullMarked
final class TargetsUnit implements UnitOutcome {
  /** How long tests may be simplified after a unit's budget has ended. */
  private static final long SIMPLIFICATION_MILLIS = 1_500;

  private static final String VALUES_HINT =
      "a comparison that is only returned or stored is not a decision; use --criterion values to"
          + " test both results";

  private final GenerateOptions options;
  private final UnitEngine engine;
  private final Subject.Unit unit;
  private final StoredSeeds seeds;
  private final UnitEngine.Task task;
  private final StrategyResult result;
  private final SearchResult found;

  /** The suite whose tests were simplified. */
  private final Optional<SuitePlan> planned;

  /** The tests that earlier trials left out. */
  private final Set<Integer> leftOut = new HashSet<>();

  private TargetsUnit(
      GenerateOptions options,
      UnitEngine engine,
      Subject.Unit unit,
      StoredSeeds seeds,
      UnitEngine.Task task,
      UnitEngine.Outcome outcome,
      Optional<SuitePlan> planned) {
    this.task = task;
    this.planned = planned;
    this.options = options;
    this.engine = engine;
    this.unit = unit;
    this.seeds = seeds;
    // A mismatch in any run withdraws the proofs of all searches of the unit.
    this.result = outcome.result().withoutDoubtfulProofs(unit.ledger());
    this.found = SearchResults.of(result, seeds.numbers(result), outcome.paths());
  }

  static TargetsUnit search(
      GenerateOptions options, UnitEngine engine, UserInterface user, Subject.Unit unit) {
    String function = unit.function();
    StoredSeeds seeds =
        options
            .contract()
            .seeds()
            .map(each -> StoredSeeds.of(each, engine.source(), function))
            .orElseGet(() -> new StoredSeeds(List.of(), List.of()));
    if (seeds.tests().isEmpty() && seeds.messages().isEmpty()) {
      options
          .contract()
          .seeds()
          .ifPresent(
              folder ->
                  user.note("%s: no stored tests of '%1$s' in %s".formatted(function, folder)));
    }
    seeds.messages().forEach(message -> user.note(function + ": " + message));
    noteChanges(seeds, engine, message -> user.note(function + ": " + message));
    Budget budget = options.work().budget(unit.whole());
    List<SuitePlan> planned = new ArrayList<>();
    UnitEngine.Simplification simplification =
        new UnitEngine.Simplification(
            result -> {
              Set<Integer> stored = seeds.numbers(result);
              planned.addFirst(
                  SearchResults.of(result, stored, Optional.empty())
                      .plan(
                          unit.ledger(),
                          unit.decisions(),
                          Set.of(),
                          SearchResults.drawbacks(result, options.work()),
                          options.work().coverBudget(unit.whole())));
              return testsToSimplify(planned.getFirst(), stored);
            },
            simplificationBudget(options.work(), unit.whole()),
            true);
    UnitEngine.Task task =
        new UnitEngine.Task(
            function,
            unit.ledger(),
            options,
            budget,
            simplification,
            user.warningOfFailures(function, user.progress(function, budget)));
    UnitEngine.Outcome searched = engine.search(task.with(seeds.inputs()));
    UnitEngine.Outcome outcome =
        new UnitEngine.Outcome(
            new ProofAdmission(engine, options, false, unit.whole())
                .admitted(searched.result(), unit.ledger(), options.work().budgetMillis()),
            searched.paths());
    StrongerSuite suite =
        new StrongerSuite(outcome, planned.stream().findFirst())
            .strengthened(engine, task, unit, seeds.numbers(outcome.result()));
    return new TargetsUnit(options, engine, unit, seeds, task, suite.outcome(), suite.plan());
  }

  private static void noteChanges(StoredSeeds seeds, UnitEngine engine, Consumer<String> notes) {
    if (seeds.tests().isEmpty()) {
      return;
    }
    try (NativeRunner runner = engine.runner()) {
      for (StoredSeeds.Seed seed : seeds.tests()) {
        ChangedBehaviour.of(seed.stored(), seed.inputs(), engine.source(), runner)
            .forEach(
                each ->
                    notes.accept(
                        "stored test %s gives another result: %s".formatted(seed.name(), each)));
      }
    }
  }

  /** The tests that the suite will keep, except stored ones, which stay as they are. */
  private static Set<Integer> testsToSimplify(SuitePlan plan, Set<Integer> stored) {
    return plan.tests().stream()
        .map(SuitePlan.PlannedTest::test)
        .filter(test -> !stored.contains(test))
        .collect(Collectors.toSet());
  }

  private static Budget simplificationBudget(Work work, Budget whole) {
    long millis = work.minimisation().exactMillis() + SIMPLIFICATION_MILLIS;
    return work.deterministic() ? whole.ofWork(millis) : whole.slice(work.budgetMillis() + millis);
  }

  @Override
  public Report.Header header() {
    Set<String> functions = new HashSet<>(Set.of(unit.function()));
    unit.ledger().targets().forEach(each -> functions.add(each.function()));
    return new Report.Header(
        Version.text(),
        engine.source().language().label(),
        options.file().toString(),
        engine.sourceHash(),
        unit.function(),
        options.criterion().name(),
        options.strategy().name(),
        options.work().seed(),
        options.precondition(),
        options.source().entries().calls().asked(unit.function()),
        engine.volatileReads(unit.function()),
        engine.missingProtection(),
        engine.source().dataModel().ofTarget(),
        engine.source().shownNames(functions));
  }

  @Override
  public SearchResult found() {
    return found;
  }

  @Override
  public Subject.Unit unit() {
    return unit;
  }

  @Override
  public SuitePlan plan() {
    SuitePlan chosen =
        planned.orElseGet(
            () ->
                found.plan(
                    unit.ledger(),
                    unit.decisions(),
                    leftOut,
                    SearchResults.drawbacks(result, options.work()),
                    options.work().coverBudget(unit.whole())));
    return TestedCalls.described(chosen, unit.ledger(), engine.source(), result.candidates());
  }

  @Override
  public List<String> notes() {
    return seeds.notKept(result);
  }

  @Override
  public Delivered deliver(SuitePlan plan) {
    return engine.deliver(delivery(plan));
  }

  @Override
  public Optional<Delivered> draft(SuitePlan plan) {
    return engine instanceof ClangEngine clang
        ? clang.draft(() -> SuiteOrder.of(delivery(plan), clang.program()), options)
        : Optional.empty();
  }

  private UnitEngine.Delivery delivery(SuitePlan plan) {
    return new UnitEngine.Delivery(unit.function(), options, result, plan, unit.folder());
  }

  @Override
  public Optional<UnitOutcome> replacing(Set<Integer> tests, Report report) {
    Set<Integer> all = new HashSet<>(leftOut);
    if (!all.addAll(tests)) {
      return Optional.empty();
    }
    UnitEngine.Outcome more =
        new UnitEngine.Outcome(ReplacementSearch.run(engine, task, result, all), found.paths());
    TargetsUnit next = new TargetsUnit(options, engine, unit, seeds, task, more, Optional.empty());
    next.leftOut.addAll(all);
    return Optional.of(next);
  }

  @Override
  public Report complete(Report report, SuitePlan plan) {
    boolean onlyValues =
        report.items().stream().allMatch(item -> item.kind() == Report.Kind.ENTRY)
            && !options.criterion().onRequest().contains(Decision.Kind.VALUE)
            && engine.compares(unit.function());
    if (onlyValues) {
      return report.withHint(VALUES_HINT);
    }
    return report.items().stream()
        .filter(item -> item.kind() == Report.Kind.POSTCONDITION)
        .findFirst()
        .map(item -> report.withHint(postcondition(item)))
        .orElse(report);
  }

  private static String postcondition(Report.Item violation) {
    return "postcondition `%s` ".formatted(violation.text())
        + switch (violation.verdict()) {
          case Verdict.Covered _ -> "is violated";
          case Verdict.Infeasible proof -> "holds: certificate " + proof.certificate();
          case Verdict.Open open -> "is not decided: " + open.text();
        };
  }

  @Override
  public List<OutputFile> certificates() {
    return result.certificates().stream()
        .map(
            each ->
                OutputFile.text(
                    CertificateFiles.path(each.id()), CertificateJson.write(each, basis()), false))
        .toList();
  }

  @Override
  public Optional<String> advice(Report report) {
    boolean fits =
        options.source().entries().volatileReads() == 0
            && engine.source().language().has(Language.Trait.VOLATILE_READS)
            && VolatileAdvice.fits(report)
            && engine.readsVolatile(unit.function());
    return fits ? Optional.of(VolatileAdvice.of(unit.function())) : Optional.empty();
  }

  private CertificateBasis basis() {
    StoredPaths paths = StoredPaths.asGiven(options.source());
    return CertificateFiles.basis(
        options, paths, engine.programHash(paths.flags()), result.effort().refutedByFallback());
  }
}
