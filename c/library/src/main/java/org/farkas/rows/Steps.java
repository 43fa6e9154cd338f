package org.farkas.rows;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** Changes lists of steps, in which the id of each step is its index. */
@NullMarked
public final class Steps {
  /** Their releases must still fit into a scenario of the native search. */
  static final int MAX_CALLS = 34;

  private Steps() {}

  /** For each id, the index of its step. */
  public static Map<Integer, Integer> indexes(List<Step> steps) {
    Map<Integer, Integer> indexes = new HashMap<>();
    for (int i = 0; i < steps.size(); i++) {
      indexes.put(steps.get(i).id(), i);
    }
    return indexes;
  }

  /** Gives steps with any ids their indexes. One whose object is missing is left out. */
  public static List<Step> numbered(List<Step> steps) {
    Map<Integer, Integer> indexes = new HashMap<>();
    List<Step> all = new ArrayList<>();
    for (Step each : steps) {
      if (each.sources().allMatch(it -> indexes.containsKey(it.step()))) {
        all.add(
            each.moved(all.size(), it -> new Place(indexes.getOrDefault(it.step(), 0), it.part())));
        indexes.put(each.id(), all.size() - 1);
      }
    }
    return all;
  }

  /** The steps before those that release objects. */
  public static List<Step> calls(List<Step> steps) {
    int end = steps.size();
    while (end > 0 && steps.get(end - 1).isRelease()) {
      end--;
    }
    return steps.subList(0, end);
  }

  public static List<Step> releases(List<Step> steps) {
    return steps.subList(calls(steps).size(), steps.size());
  }

  /** The number of the quiet steps at the start. */
  public static int fixtureSize(List<Step> steps) {
    return (int) steps.stream().takeWhile(Step::quiet).count();
  }

  static List<Step> with(List<Step> steps, Step changed) {
    List<Step> all = new ArrayList<>(steps);
    all.set(changed.id(), changed);
    return all;
  }

  /** Removes a step, and those that need its objects. */
  static List<Step> without(List<Step> steps, int index) {
    return numbered(steps.stream().filter(it -> it.id() != index).toList());
  }

  /** Moves the calls from an index on to an earlier index. */
  static List<Step> withCallsMoved(List<Step> steps, int from, int to) {
    List<Step> all = new ArrayList<>(steps);
    int end = calls(steps).size();
    Collections.rotate(all.subList(to, end), end - from);
    return numbered(all);
  }

  /** A step after those that make its objects, unless these objects come from elsewhere. */
  static List<Step> withMakers(List<Step> steps, int index, Predicate<Place> isGiven) {
    BitSet needed = new BitSet();
    needed.set(index);
    for (int i = index; i >= 0; i = needed.previousSetBit(i - 1)) {
      steps.get(i).sources().filter(isGiven.negate()).forEach(it -> needed.set(it.step()));
    }
    return needed.stream().mapToObj(steps::get).toList();
  }

  /**
   * Adds steps of another list after the calls of one, and before its releases.
   *
   * @param given for some objects of the other list, those that replace them
   */
  static List<Step> appended(List<Step> steps, List<Step> more, Map<Place, Place> given) {
    int shift = steps.size();
    List<Step> all = new ArrayList<>(calls(steps));
    for (Step each : more) {
      all.add(
          each.heard()
              .moved(
                  shift + each.id(),
                  it -> given.getOrDefault(it, new Place(shift + it.step(), it.part()))));
    }
    if (all.size() > MAX_CALLS) {
      return steps;
    }
    all.addAll(releases(steps));
    return numbered(all);
  }
}
