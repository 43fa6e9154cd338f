package org.farkas.app.search;

import java.util.List;
import java.util.Optional;
import org.farkas.app.GenerateOptions;
import org.farkas.search.UnitCode;
import org.farkas.search.UnitTask;
import org.farkas.source.CallCounts;
import org.farkas.source.EntryKind;
import org.farkas.source.entries.Preparation;
import org.jspecify.annotations.NullMarked;

/** The entry functions of one unit, with the user's options, as the searches take them. */
@NullMarked
record UnitEntries(RunUnits units, String function, GenerateOptions options, CallCounts counts) {
  /** Whether a task's entry gives values to reads of volatile objects. */
  static boolean withValues(UnitTask task) {
    return EntryKind.of(task.function().name()).readsVolatile();
  }

  /** So many calls of the unit. */
  UnitCode calls(int number, boolean withValues) {
    return sliced(units.of(function, number, withValues, options.shapes(), options.precondition()));
  }

  UnitCode prepared(Preparation entry, boolean withValues) {
    return sliced(units.of(entry, withValues, options.shapes()));
  }

  /** Empty if the program has no such entry, or repeated calls change nothing. */
  Optional<UnitCode> repeated() {
    return units.repeated(function, options.shapes(), options.precondition()).map(this::sliced);
  }

  /** The prepared entries, the shortest first. */
  List<Preparation> preparations() {
    return PreparedUnits.searched(function, units.source(), options.shapes());
  }

  /** Whether every test has to call a setup function. */
  boolean needsSetup() {
    return preparations().stream()
        .map(Preparation::entry)
        .anyMatch(each -> !each.setup().isEmpty() && !each.automatic());
  }

  private UnitCode sliced(UnitCode whole) {
    return whole.with(units.module(whole, options.paths().isEmpty()));
  }
}
