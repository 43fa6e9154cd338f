package org.farkas.app.diff.runs;

import org.farkas.emit.request.EmissionTest;
import org.farkas.report.DiffReport.Difference;
import org.jspecify.annotations.NullMarked;

/**
 * A difference with a test for each version, which expects what that version does.
 *
 * @param predicted whether it counts only once a test has failed on the other version
 * @param privateData whether a test may name data that the other version lacks
 */
@NullMarked
public record Example(
    Difference difference,
    EmissionTest before,
    EmissionTest after,
    boolean predicted,
    boolean privateData) {
  public String id() {
    return after.id();
  }
}
