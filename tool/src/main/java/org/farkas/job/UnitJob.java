package org.farkas.job;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.farkas.base.Budget;
import org.farkas.base.DiagnosticException;
import org.farkas.base.SourceSpan;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.PathsCriterion;
import org.farkas.criteria.SuitePlan;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.criteria.VerdictExplanation;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.model.DecisionModel;
import org.farkas.model.OpenReason;
import org.farkas.model.RunEnd;
import org.farkas.report.Outline;
import org.farkas.report.Remark;
import org.farkas.report.Report;
import org.farkas.report.ReportBuilder;
import org.farkas.report.SearchResult;
import org.jspecify.annotations.NullMarked;

/** Takes one unit through search, plan, delivery and report, for every language and criterion. */
@NullMarked
final class UnitJob {
  private static final int SHOWN_MISMATCHES = 3;
  private static final int REPLACEMENT_ROUNDS = 3;

  private final Subject subject;
  private final Subject.Unit unit;
  private final List<ResultWriter> writers;
  private final UserInterface user;

  /** Whether the criterion is one of paths, which has no targets before the search. */
  private final boolean enumeratesPaths;

  private final long startNanos = System.nanoTime();

  /** Time spent waiting for other units, which is not part of this unit's effort. */
  private long waitedNanos;

  UnitJob(
      Subject subject,
      String function,
      OutputFolder folder,
      List<ResultWriter> writers,
      UserInterface user,
      Budget whole) {
    this.subject = subject;
    this.writers = writers;
    this.user = user;
    JobOptions options = subject.options(function);
    this.enumeratesPaths = options.criterion() instanceof PathsCriterion;
    DecisionModel model = subject.model();
    Set<String> scope =
        enumeratesPaths ? Set.of() : options.scope().functions(model, function, subject::callees);
    this.unit =
        new Subject.Unit(
            function,
            Ledger.of(model, options.criterion(), scope),
            ReportBuilder.decisionsIn(model.decisions(), scope),
            folder,
            whole);
  }

  ExitStatus run(UnitPipeline.Passage passage) {
    Attempt best = withReplacements(attempt(search(passage), Set.of()));
    UnitOutcome outcome = best.outcome();
    Delivered delivered = best.delivered();
    Report report = best.report();
    ExitStatus deliveredAs =
        delivered
            .problem()
            .filter(e -> !Interruption.explains(e, unit.whole()))
            .map(e -> user.failed(unit.function(), e))
            .orElse(ExitStatus.DECIDED);
    List<Path> shown =
        write(new UnitResult(report, outline(), delivered.files(), outcome.certificates()));
    shown.addAll(outcome.streamedFiles());
    user.unitDone(report, shown);
    outcome.advice(report).ifPresent(user::note);
    return deliveredAs.and(decided(report) ? ExitStatus.DECIDED : ExitStatus.OPEN);
  }

  private UnitOutcome search(UnitPipeline.Passage passage) {
    if (enumeratesPaths) {
      waitFor(passage::awaitDelivery); // an enumeration writes while it searches
    }
    UnitOutcome outcome = subject.search(unit);
    if (unit.whole().cancelled()) {
      explainInterruption(unit.ledger());
    }
    // On one processor, compiling this suite would take time from the next unit's budget.
    waitFor(
        Runtime.getRuntime().availableProcessors() > 1
            ? passage::endSearch
            : passage::awaitDelivery);
    outcome.notes().forEach(this::note);
    outcome.found().mismatches().stream()
        .limit(SHOWN_MISMATCHES)
        .forEach(each -> note("replay mismatch: " + each.message()));
    return outcome;
  }

  /** A suite that was planned and tried. */
  private record Attempt(UnitOutcome outcome, SuitePlan plan, Delivered delivered, Report report) {
    /**
     * The tests that were left out, except those that never end or that no suite can hold: the
     * search has looked for better ones already.
     */
    Set<Integer> replaceable(DecisionModel model) {
      Set<Integer> unwritable = outcome.found().unwritable(model);
      Set<String> names =
          report.tests().stream()
              .filter(test -> test.clean() && test.outcome() != RunEnd.Kind.TIMEOUT)
              .filter(test -> test.remark().filter(Remark.LeftOut.class::isInstance).isPresent())
              .map(Report.TestEntry::id)
              .collect(Collectors.toSet());
      return plan.tests().stream()
          .filter(test -> names.contains(test.name()) && !unwritable.contains(test.test()))
          .map(SuitePlan.PlannedTest::test)
          .collect(Collectors.toSet());
    }
  }

  private Attempt attempt(UnitOutcome outcome, Set<Integer> leftOut) {
    SearchResult found = outcome.found();
    Optional<Budget> exact = subject.options(unit.function()).work().coverBudget(unit.whole());
    SuitePlan plan =
        enumeratesPaths
            ? found.planPaths()
            : outcome
                .planned()
                .orElseGet(() -> found.plan(unit.ledger(), unit.decisions(), leftOut, exact));
    Delivered delivered = deliver(outcome, plan);
    return new Attempt(outcome, plan, delivered, report(outcome, plan, delivered));
  }

  /** Asks for other tests where some were left out, and returns the suite that covers the most. */
  private Attempt withReplacements(Attempt first) {
    Attempt best = first;
    Attempt last = first;
    Set<Integer> leftOut = new HashSet<>();
    for (int round = 0; round < REPLACEMENT_ROUNDS; round++) {
      boolean worthTrying =
          last.delivered().problem().isEmpty()
              && last.report().totals().notInSuite() > 0
              && !unit.whole().cancelled()
              && leftOut.addAll(last.replaceable(subject.model()));
      Optional<UnitOutcome> next =
          worthTrying ? last.outcome().replacing(leftOut) : Optional.empty();
      if (next.isEmpty()) {
        break;
      }
      last = attempt(next.get(), leftOut);
      // A new mismatch withdraws proofs, which the earlier report still holds.
      if (last.report().totals().inSuite() > best.report().totals().inSuite()
          || last.report().replayMismatches().size() > best.report().replayMismatches().size()) {
        best = last;
      }
    }
    return best;
  }

  /** A suite that cannot be written as a program still gets its report. */
  private static Delivered deliver(UnitOutcome outcome, SuitePlan plan) {
    try {
      return outcome.deliver(plan);
    } catch (DiagnosticException e) {
      return Delivered.withoutPrograms(plan, List.of(), e);
    }
  }

  private Report report(UnitOutcome outcome, SuitePlan plan, Delivered delivered) {
    long millis = (System.nanoTime() - startNanos - waitedNanos) / 1_000_000;
    Report report =
        ReportBuilder.build(
            outcome.header(),
            unit.whole().cancelled(),
            unit.ledger(),
            outcome.found(),
            plan,
            delivered.remarks(),
            unit.decisions(),
            new VerdictExplanation(unit.ledger()),
            outcome.found().effort().measured(millis, PeakMemory.bytes()));
    return outcome.complete(report, plan);
  }

  private Outline outline() {
    Set<String> functions =
        subject
            .options(unit.function())
            .scope()
            .functions(subject.model(), unit.function(), subject::callees);
    return Outline.of(subject.model(), functions, subject.root(), unit.folder().path());
  }

  /** Stores the files of all writers, and returns the paths that are of interest to the user. */
  private List<Path> write(UnitResult result) {
    List<OutputFile> files = writers.stream().flatMap(each -> each.files(result).stream()).toList();
    unit.folder().write(files);
    return files.stream()
        .filter(OutputFile::forUser)
        .map(file -> unit.folder().path().resolve(file.path()))
        .collect(Collectors.toCollection(ArrayList::new));
  }

  private boolean decided(Report report) {
    boolean pathsMissing =
        enumeratesPaths && report.paths().filter(Report.Paths::complete).isEmpty();
    return report.totals().open() == 0 && !pathsMissing;
  }

  private void waitFor(Runnable stage) {
    long beforeNanos = System.nanoTime();
    stage.run();
    waitedNanos += System.nanoTime() - beforeNanos;
  }

  private void note(String message) {
    user.note(unit.function() + ": " + message);
  }

  private static void explainInterruption(Ledger ledger) {
    for (Target target : ledger.undecided()) {
      if (ledger.verdict(target) instanceof Verdict.Open open && open.lacksCause()) {
        ledger.markOpen(
            target, new OpenReason.OutOfBudget("the search was interrupted"), SourceSpan.UNKNOWN);
      }
    }
  }
}
