package org.farkas.benchmarks.field.whole;

import java.util.List;
import java.util.Map;
import org.farkas.benchmarks.Usage;
import org.farkas.benchmarks.field.Command;
import org.farkas.benchmarks.field.Share;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The stored result of one code base.
 *
 * @param commit the code base's commit, as in the manifest
 * @param sources its main sources, as in the manifest
 * @param status the exit code of Farkas, or {@link Command#TIMED_OUT}
 * @param seconds the wall time of Farkas
 * @param tests the columns of {@link TestCounts}
 * @param mutants the killed ones of a {@link MutantSample}
 * @param coveredMutants the same, of those in code that a suite executes
 * @param plainReturns of a sample of public functions, those whose plain return fails a suite
 */
@NullMarked
record WholeResult(
    String commit,
    List<String> sources,
    int status,
    double seconds,
    @Nullable Usage usage,
    SuiteCoverage coverage,
    @Nullable JavaEffort java,
    @Nullable RunAccount account,
    @Nullable Map<String, Long> tests,
    @Nullable Share mutants,
    @Nullable Share coveredMutants,
    @Nullable Share plainReturns) {

  String exitCode() {
    return status == Command.TIMED_OUT ? "cut" : Integer.toString(status);
  }

  WholeResult withMutants(MutantSample.Kills kills) {
    return new WholeResult(
        commit,
        sources,
        status,
        seconds,
        usage,
        coverage,
        java,
        account,
        tests,
        kills.ofAll(),
        kills.ofCovered(),
        plainReturns);
  }

  WholeResult withPlainReturns(Share caught) {
    return new WholeResult(
        commit,
        sources,
        status,
        seconds,
        usage,
        coverage,
        java,
        account,
        tests,
        mutants,
        coveredMutants,
        caught);
  }
}
