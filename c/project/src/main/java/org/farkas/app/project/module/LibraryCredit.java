package org.farkas.app.project.module;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.farkas.job.existing.Measurement;
import org.farkas.job.existing.MeasurementFile;
import org.farkas.report.ModuleReport;
import org.farkas.testcase.recorded.RecordedCalls;
import org.jspecify.annotations.NullMarked;

/**
 * What the library suites give to the modules.
 *
 * @param calls the states that their tests reach near open targets
 * @param unseen the functions whose effects their new tests cannot check
 * @param sources the files that a suite with passing tests is built from, named from the root
 */
@NullMarked
public record LibraryCredit(
    Measurement coverage,
    List<ModuleReport.RankedFinding> findings,
    RecordedCalls calls,
    List<String> unseen,
    LibraryKills kills,
    Set<Path> sources) {
  /** One to which the libraries of a project add. */
  public static LibraryCredit empty(Path root) {
    return new LibraryCredit(
        new Measurement(root),
        new ArrayList<>(),
        new RecordedCalls(),
        new ArrayList<>(),
        LibraryKills.empty(),
        new HashSet<>());
  }

  /** The part that an executor needs for one module. */
  public record Packed(
      MeasurementFile coverage,
      List<ModuleReport.RankedFinding> findings,
      List<RecordedCalls.OfFunction> calls,
      List<String> unseen,
      LibraryKills kills) {
    public LibraryCredit at(Path root) {
      LibraryCredit credit =
          new LibraryCredit(
              new Measurement(root), findings, new RecordedCalls(), unseen, kills, Set.of());
      coverage.addTo(credit.coverage);
      calls.forEach(it -> it.calls().forEach(call -> credit.calls.add(it.function(), call)));
      return credit;
    }
  }

  /** Packs what is about some files, which have absolute paths. */
  public Packed packed(Set<Path> files, List<String> functions) {
    MeasurementFile file = MeasurementFile.of(coverage, Set.of());
    file.files().keySet().removeIf(it -> !files.contains(coverage.root().resolve(it)));
    return new Packed(file, findings, calls.named(functions), unseen, kills.in(functions));
  }

  /** Whether a function needs direct tests even if library tests cover it. */
  public boolean testsPoorly(String function) {
    return unseen.contains(function) || kills.weaklyTested().contains(function);
  }

  /** While library tests fail, no other tests are searched for their targets. */
  boolean hasFailures() {
    return !coverage.run(false).failed().isEmpty();
  }

  public String fingerprint() {
    return coverage.fingerprint() + findings + hasFailures();
  }
}
