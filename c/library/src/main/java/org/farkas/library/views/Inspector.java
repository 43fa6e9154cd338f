package org.farkas.library.views;

import java.util.List;
import java.util.Optional;
import org.farkas.rows.Step;
import org.jspecify.annotations.NullMarked;

/** Runs views on the objects of some steps. */
@NullMarked
public interface Inspector {
  /** Quiet steps with one watched object, and the index of the view that shows it. */
  record Inspection(List<Step> steps, int view) {}

  /**
   * What a view has shown.
   *
   * @param values how many of its values are not zero, NULL or empty
   * @param revisits whether it has met an object twice
   * @param usesSystem whether its run has needed files, or a stub of the system
   */
  record Sight(long hash, int size, int values, boolean revisits, boolean usesSystem) {}

  /** Tells the search the views as they are now. */
  void define(Views views);

  /**
   * An answer is empty if its view faults, leaks or varies. The list is shorter than the batch if
   * the time has run out.
   */
  List<Optional<Sight>> inspect(List<Inspection> batch, long millis);
}
