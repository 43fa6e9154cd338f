package org.farkas.report;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * How the project's own tests ended.
 *
 * @param passed the number of tests that passed; only these earn coverage
 * @param skipped the number of tests that ended as skipped or aborted
 * @param disabled the number of tests that CTest lists as disabled
 * @param unmeasured the files whose tests ran without instrumentation
 * @param onlyMeasured whether the run has generated no tests, as {@code farkas measure} does
 */
@NullMarked
public record ExistingTestRun(
    int passed,
    List<Problem> failed,
    int skipped,
    int disabled,
    List<Problem> unmeasured,
    boolean onlyMeasured) {
  /** A test or a file, and what went wrong with it. */
  public record Problem(String name, String reason) {}
}
