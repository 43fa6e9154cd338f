package org.farkas.harness.script;

import java.util.Collections;
import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.NullMarked;

/**
 * The scripts of a file.
 *
 * @param routines by their names, each after those that it runs
 * @param observed whether the file has observers for recordings
 */
@NullMarked
public record Scripts(List<Script> all, SequencedMap<String, Routine> routines, boolean observed) {
  public static final Scripts NONE = new Scripts(List.of(), Collections.emptySortedMap(), false);

  /** Actions that several scripts share, such as those that build one object. */
  public record Routine(List<Passing> parameters, List<Action> actions) {}
}
