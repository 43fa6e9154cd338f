package org.farkas.app.committed;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.farkas.base.ShortList;
import org.farkas.report.ModuleReport;
import org.jspecify.annotations.NullMarked;

/** Tells the user how a run has changed a committed suite. */
@NullMarked
public final class SuiteNotes {
  private static final int MAX_LISTED = 20;

  private SuiteNotes() {}

  public static List<String> of(
      String subject,
      List<ModuleReport.Change> accepted,
      Set<String> followed,
      List<String> added) {
    List<String> notes = new ArrayList<>(ModuleReport.Change.accepted(subject, accepted));
    if (!followed.isEmpty()) {
      notes.add(
          "%s: adapted to changed declarations: %s"
              .formatted(subject, ShortList.of(List.copyOf(followed), 3)));
    }
    added.stream()
        .limit(MAX_LISTED)
        .forEach(it -> notes.add("%s: new test to review: %s".formatted(subject, it)));
    if (added.size() > MAX_LISTED) {
      notes.add("%s: %d more new tests".formatted(subject, added.size() - MAX_LISTED));
    }
    return notes;
  }
}
