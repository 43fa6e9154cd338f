package org.farkas.report.coverage;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.report.BuildReport;
import org.farkas.report.Strength;
import org.jspecify.annotations.NullMarked;

/**
 * Everything that an output folder holds.
 *
 * @param root the absolute folder from which the files are named
 * @param runs how each result was made
 * @param warnings what makes the figures incomplete or doubtful
 * @param preconditions what callers must ensure, each with its place
 * @param checks the requirements of a project run, and its failures
 * @param untested the code that a project run has not tested; its targets are in the files too
 * @param strength of each kind of tests, if the run has library tests
 * @param boards the stored runs on boards
 */
@NullMarked
public record Coverage(
    String toolVersion,
    Path root,
    List<FileCoverage> files,
    List<Run> runs,
    List<String> warnings,
    List<String> preconditions,
    List<Check> checks,
    List<Omission> untested,
    BuildReport build,
    List<Strength> strength,
    List<BoardResult> boards,
    Traceability traceability) {

  /**
   * How one result was made.
   *
   * @param unit the function, file or class
   * @param options of Farkas, as far as the result records them
   * @param flags of the compiler, or the class path
   */
  public record Run(
      String unit, String file, String version, String options, String flags, int tests) {}

  /** A requirement, a file that could not be tested, or a test whose result has changed. */
  public record Check(String name, boolean passed, String message) {
    /** On a page, the word "requirement" is kept for those of the user's table. */
    public String title() {
      return name.replaceFirst("^requirement ", "coverage threshold ");
    }
  }

  /** What its covered targets assume. */
  public List<String> assumptions() {
    return CoverageAssumptions.of(files);
  }

  public Stream<TargetResult> targets() {
    return files.stream().flatMap(FileCoverage::targets);
  }

  /** The same without the less likely faults. */
  public Coverage withLikelyFindings() {
    List<FileCoverage> kept = files.stream().map(FileCoverage::withLikelyFindings).toList();
    return new Coverage(
        toolVersion,
        root,
        kept,
        runs,
        warnings,
        preconditions,
        checks,
        untested,
        build,
        strength,
        boards,
        traceability);
  }

  public Counts counts() {
    return Counts.of(targets());
  }

  /** The names of the criteria that have targets. */
  public List<String> criteria() {
    return targets().flatMap(each -> each.criteria().stream()).distinct().sorted().toList();
  }
}
