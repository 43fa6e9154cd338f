package org.farkas.report.coverage;

import java.nio.file.Path;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.farkas.report.Untested;
import org.jspecify.annotations.NullMarked;

/**
 * Everything that an output folder holds.
 *
 * @param root the absolute folder from which the files are named
 * @param runs how each result was made
 * @param warnings what makes the figures incomplete or doubtful
 * @param preconditions what callers must ensure, each with its place
 * @param checks the requirements of a project run, and its failures
 * @param untested the code that a project run has not tested; each has a check too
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
    List<Omission> untested) {

  /**
   * How one result was made.
   *
   * @param unit the function, file or class
   * @param options of Farkas, as far as the result records them
   * @param flags of the compiler, or the class path
   */
  public record Run(
      String unit, String file, String version, String options, String flags, int tests) {}

  /** A requirement, code that was not tested, or a test whose result has changed. */
  public record Check(String name, boolean passed, String message) {}

  /**
   * Untested code.
   *
   * @param justification empty if there is none
   */
  public record Omission(Untested code, String justification) {
    public Status status() {
      return justification.isEmpty() ? Status.OPEN : Status.JUSTIFIED;
    }

    public Check check() {
      return new Check(
          code.function().isEmpty() ? code.place() : code.place() + ": " + code.function(),
          status() == Status.JUSTIFIED,
          "not tested: " + code.reason());
    }
  }

  public Stream<TargetResult> targets() {
    return files.stream().flatMap(FileCoverage::targets);
  }

  /** The targets of the files and of the untested code. */
  public Counts counts() {
    return withUntested(Counts.of(targets()), Untested::targets);
  }

  /** The same for one criterion. */
  public Counts countsOf(String criterion) {
    return withUntested(
        Counts.of(targets().filter(each -> each.criteria().contains(criterion))),
        code -> code.targetsOf(criterion));
  }

  /** The targets that untested code adds to those of the files. */
  public Counts untestedCounts() {
    return withUntested(Counts.of(Stream.empty()), Untested::targets);
  }

  private Counts withUntested(Counts counts, ToLongFunction<Untested> size) {
    Counts sum = counts;
    for (Omission each : untested) {
      sum = sum.plus(each.status(), size.applyAsLong(each.code()));
    }
    return sum;
  }

  /** The names of the criteria that have targets. */
  public List<String> criteria() {
    return targets().flatMap(each -> each.criteria().stream()).distinct().sorted().toList();
  }
}
