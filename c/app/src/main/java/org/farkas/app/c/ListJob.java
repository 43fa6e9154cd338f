package org.farkas.app.c;

import java.util.List;
import java.util.function.Consumer;
import org.farkas.app.SourceRequest;
import org.farkas.app.UnitEngine;
import org.farkas.job.UnitSelection;
import org.farkas.report.console.SourceListing;
import org.farkas.report.console.Style;

/** {@code farkas list}: what a file holds. */
public final class ListJob {
  private ListJob() {}

  /**
   * The listing.
   *
   * @param functions to be listed; all of the file's if empty
   * @throws org.farkas.base.DiagnosticException if the file can't be read
   */
  public static String run(
      SourceRequest source,
      List<String> functions,
      UnitEngine.Factory engines,
      Style style,
      Consumer<String> notes) {
    try (UnitEngine engine = engines.open(source)) {
      engine.notes().forEach(notes);
      List<String> chosen = UnitSelection.select(engine.source(), functions);
      return SourceListing.of(engine.source(), chosen, style);
    }
  }
}
