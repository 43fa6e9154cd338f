package org.farkas.job;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.base.Budget;
import org.farkas.base.SourceSpan;
import org.farkas.base.json.RecordJson;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.PathsCriterion;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.model.DecisionModel;
import org.farkas.model.OpenReason;
import org.farkas.report.Outline;
import org.farkas.report.Report;
import org.farkas.report.ReportBuilder;
import org.farkas.report.json.ResultJson;
import org.jspecify.annotations.NullMarked;

/** A function or class with an output folder of its own: searches it, and writes the folder. */
@NullMarked
public final class UnitFolder {
  private static final int SHOWN_MISMATCHES = 3;

  private final Subject subject;
  private final String function;
  private final JobOptions options;
  private final OutputFolder folder;
  private final UserInterface user;

  /** The start of the unit's work, moved on by the time that it waits for other units. */
  private long startNanos;

  /**
   * A finished unit.
   *
   * @param files those of interest to the user
   * @param status the worst problem that was reported; not whether targets are open
   */
  public record Written(Report report, List<Path> files, ExitStatus status) {}

  public UnitFolder(Subject subject, String function, UserInterface user) {
    this.subject = subject;
    this.function = function;
    this.options = subject.options(function);
    this.user = user;
    Path path = options.out().resolve(function);
    this.folder = new OutputFolder(path, options.origin(path) + ":" + function, options.force());
  }

  public Subject subject() {
    return subject;
  }

  public String name() {
    return function;
  }

  /** Whether the criterion is one of paths, which has no targets before the search. */
  public boolean enumeratesPaths() {
    return options.criterion() instanceof PathsCriterion;
  }

  /** Fails if the folder cannot be written, or if that would lose edits. */
  public void check() {
    folder.check();
  }

  /**
   * Runs the unit.
   *
   * @param mostMillis its share of a total budget
   */
  public Written run(UnitPipeline.Passage passage, Budget whole, long mostMillis) {
    if (!options.onlyMeasures()) {
      check();
    }
    startNanos = System.nanoTime();
    DecisionModel model = subject.model();
    Set<String> scope = options.scope().functions(model, function, subject::callees);
    Set<String> withTargets = enumeratesPaths() ? Set.of() : scope;
    if (enumeratesPaths()) {
      waitFor(passage::awaitDelivery); // an enumeration writes while it searches
    }
    Ledger all = Ledger.of(model, options.criterion(), withTargets);
    UnitOutcome searched =
        search(
            new Subject.Unit(
                function,
                subject.existing().map(all::without).orElse(all),
                ReportBuilder.decisionsIn(model.decisions(), withTargets),
                folder,
                whole,
                mostMillis),
            passage);
    UnitJob.Suite suite =
        UnitJob.run(
            searched,
            effort ->
                effort.measured((System.nanoTime() - startNanos) / 1_000_000, PeakMemory.bytes()));
    ExitStatus status = suite.tellProblem(user);
    List<Path> files = write(suite, Outline.of(model, scope, subject.root(), folder.path()));
    return new Written(suite.report(), files, status);
  }

  private UnitOutcome search(Subject.Unit unit, UnitPipeline.Passage passage) {
    UnitOutcome outcome = subject.search(unit);
    unit.ledger().withdrawProofsOfConstexprCallees(function);
    if (unit.whole().cancelled()) {
      explainInterruption(unit.ledger());
    }
    // On one processor, compiling this suite would take time from the next unit's budget.
    waitFor(
        Runtime.getRuntime().availableProcessors() > 1
            ? passage::endSearch
            : passage::awaitDelivery);
    Stream.concat(
            outcome.notes().stream(),
            outcome.found().mismatches().stream()
                .limit(SHOWN_MISMATCHES)
                .map(each -> "replay mismatch: " + each.message()))
        .forEach(message -> user.note(function + ": " + message));
    return outcome;
  }

  private List<Path> write(UnitJob.Suite suite, Outline outline) {
    List<OutputFile> files = new ArrayList<>(suite.delivered().files());
    files.addAll(suite.outcome().certificates());
    files.add(OutputFile.text(ResultJson.FILE_NAME, ResultJson.write(suite.report()), true));
    files.add(OutputFile.text(Outline.FILE_NAME, RecordJson.write(outline), false));
    if (options.onlyMeasures()) {
      folder.update(files);
    } else {
      folder.write(files);
    }
    return Stream.concat(
            files.stream()
                .filter(OutputFile::forUser)
                .map(file -> folder.path().resolve(file.path())),
            suite.outcome().streamedFiles().stream())
        .toList();
  }

  private void waitFor(Runnable stage) {
    long beforeNanos = System.nanoTime();
    stage.run();
    startNanos += System.nanoTime() - beforeNanos;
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
