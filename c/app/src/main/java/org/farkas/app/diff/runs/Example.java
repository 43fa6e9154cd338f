package org.farkas.app.diff.runs;

import org.farkas.emit.request.EmissionTest;
import org.farkas.report.DiffReport.Difference;
import org.jspecify.annotations.NullMarked;

/**
 * A difference with its test, which expects what the old version does; for a fault that is gone,
 * what the new one does.
 *
 * @param predicted whether it counts only once the test has failed on the new version
 * @param privateData whether the test may name data that the new version lacks
 */
@NullMarked
public record Example(
    Difference difference, EmissionTest test, boolean predicted, boolean privateData) {}
