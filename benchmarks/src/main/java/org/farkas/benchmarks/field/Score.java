package org.farkas.benchmarks.field;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The figures of one code base. What Farkas refused, skipped or lost is in each whole and in no
 * part.
 *
 * @param decided targets in a passing suite or infeasible, of all targets
 * @param refused see {@link MeasuredFile#refused}; none for Java
 * @param branches branches that the suites take according to llvm-cov or JaCoCo, of all branches
 * @param mutants killed mutants, of all seeded ones
 * @param coveredMutants killed mutants, of those on lines that the suites execute
 * @param sanitized files whose suite passes under ASan and UBSan, of all files; none for Java
 * @param findings the number of top-ranked findings
 * @param testLines non-blank lines of the suites, per non-blank line of the measured files
 * @param seconds the wall time of {@code farkas generate}
 * @param remarks what failed, and where the run differed from the default
 */
@NullMarked
public record Score(
    Share decided,
    Share refused,
    Share branches,
    Share mutants,
    Share coveredMutants,
    Share sanitized,
    int findings,
    Share testLines,
    double seconds,
    List<String> remarks) {

  /** Returns the figures of a run, to which those of its files are added. */
  static Score ofRun(int findings, double seconds, List<String> remarks) {
    Share none = Share.NONE;
    return new Score(none, none, none, none, none, none, findings, none, seconds, remarks);
  }

  Score plus(Score other) {
    return new Score(
        decided.plus(other.decided),
        refused.plus(other.refused),
        branches.plus(other.branches),
        mutants.plus(other.mutants),
        coveredMutants.plus(other.coveredMutants),
        sanitized.plus(other.sanitized),
        findings + other.findings,
        testLines.plus(other.testLines),
        seconds + other.seconds,
        Stream.concat(remarks.stream(), other.remarks.stream()).toList());
  }
}
