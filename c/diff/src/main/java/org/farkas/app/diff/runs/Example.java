package org.farkas.app.diff.runs;

import java.util.List;
import org.farkas.emit.request.EmissionTest;
import org.farkas.report.DiffReport.Difference;
import org.jspecify.annotations.NullMarked;

/**
 * A difference with a test for each version, which expects what that version does.
 *
 * @param predicted whether it counts only once a test has failed on the other version
 * @param privateData whether a test may name data that the other version lacks
 * @param onlyNewShows whether a test of the old version would check nothing that differs
 * @param setUp the other changed functions that it calls first, by their qualified names
 */
@NullMarked
public record Example(
    Difference difference,
    EmissionTest before,
    EmissionTest after,
    boolean predicted,
    boolean privateData,
    boolean onlyNewShows,
    List<String> setUp) {
  public String id() {
    return after.id();
  }
}
