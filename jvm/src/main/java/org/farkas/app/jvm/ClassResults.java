package org.farkas.app.jvm;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.farkas.base.Budget;
import org.farkas.base.SourceSpan;
import org.farkas.base.json.RecordJson;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Scope;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.job.PeakMemory;
import org.farkas.job.SuiteUnit;
import org.farkas.job.UnitJob;
import org.farkas.job.UnitOutcome;
import org.farkas.job.UserInterface;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.jvm.classes.ClassModel;
import org.farkas.model.OpenReason;
import org.farkas.report.Outline;
import org.farkas.report.Report;
import org.farkas.report.ReportBuilder;
import org.farkas.report.json.ResultJson;
import org.jspecify.annotations.NullMarked;

/** Writes the folder of a class: its suite, its certificates and its report. */
@NullMarked
final class ClassResults {
  private final Path root;
  private final Path folder;
  private final Criterion criterion;
  private final UserInterface user;
  private final boolean showsDetails;

  /** The real time of the work on this class, without the time that it has waited for others. */
  private long workedNanos;

  private Optional<Report> latest = Optional.empty();
  private List<Path> filesForUser = List.of();

  /** Source files are named from the root. Only a class that shows details keeps its report. */
  ClassResults(
      Path root, Path folder, Criterion criterion, UserInterface user, boolean showsDetails) {
    this.root = root;
    this.folder = folder;
    this.criterion = criterion;
    this.user = user;
    this.showsDetails = showsDetails;
  }

  /** Adds earlier work to the time that the report states. */
  void addTime(long nanos) {
    workedNanos += nanos;
  }

  /**
   * Makes the suite and the verdicts, and writes them.
   *
   * @param mostMillis the class's share of a total budget
   */
  Report write(OpenClass open, ClassSubject subject, Budget whole, long mostMillis) {
    long startNanos = System.nanoTime() - workedNanos;
    String name = open.unit().name();
    // The suite that is written holds all edits, so an edited file may be replaced.
    OutputFolder out = new OutputFolder(folder, "class:" + name, true);
    out.check();
    ClassModel model = open.model();
    Set<String> scope =
        Scope.ALL.functions(
            model, name, it -> it.equals(name) ? model.functionNames() : List.<String>of());
    Ledger all = Ledger.of(model, criterion, scope);
    Ledger ledger = open.gap().map(it -> all.without(it.coverage())).orElse(all);
    try {
      UnitOutcome outcome =
          subject.outcome(
              new SuiteUnit(
                  name,
                  ledger,
                  ReportBuilder.decisionsIn(model.decisions(), scope),
                  out,
                  whole,
                  mostMillis));
      if (whole.cancelled()) {
        explainInterruption(ledger);
      }
      outcome.notes().forEach(it -> user.note(name + ": " + it));
      UnitJob.Suite suite =
          UnitJob.run(
              outcome,
              it -> it.measured((System.nanoTime() - startNanos) / 1_000_000, PeakMemory.bytes()));
      Path sources = Files.exists(root.resolve(model.file())) ? root : Path.of("");
      List<OutputFile> files = files(suite, Outline.of(model, scope, sources, folder));
      if (subject.onlyMeasures()) {
        out.update(files);
      } else {
        out.write(files);
      }
      latest = Optional.of(suite.report()).filter(_ -> showsDetails);
      filesForUser =
          files.stream().filter(OutputFile::forUser).map(it -> folder.resolve(it.path())).toList();
      return suite.report();
    } finally {
      workedNanos = System.nanoTime() - startNanos;
      user.finished(name);
    }
  }

  private static List<OutputFile> files(UnitJob.Suite suite, Outline outline) {
    List<OutputFile> files = new ArrayList<>(suite.delivered().files());
    files.addAll(suite.outcome().certificates());
    files.add(OutputFile.text(ResultJson.FILE_NAME, ResultJson.write(suite.report()), true));
    files.add(OutputFile.text(Outline.FILE_NAME, RecordJson.write(outline), false));
    return files;
  }

  private static void explainInterruption(Ledger ledger) {
    for (Target target : ledger.undecided()) {
      if (ledger.verdict(target) instanceof Verdict.Open open && open.lacksCause()) {
        ledger.markOpen(
            target, new OpenReason.OutOfBudget("the search was interrupted"), SourceSpan.UNKNOWN);
      }
    }
  }

  /** Prints the detailed summary of the latest report, if there is one. */
  void show() {
    latest.ifPresent(it -> user.unitDone(it, filesForUser));
  }
}
