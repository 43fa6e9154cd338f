package org.farkas.base.reduce;

import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * The orders in which shrinkers try changes. An attempt makes a change, keeps it if the test still
 * does its job, and returns whether it has kept it.
 */
@NullMarked
public final class Reducer {
  /** Tries to remove the elements from one index up to, but not including, another. */
  @FunctionalInterface
  public interface Removal {
    boolean attempt(int from, int to);
  }

  private Reducer() {}

  /** Tries all changes at once, and else each half in the same way. */
  public static <T> void inHalves(List<T> changes, Predicate<List<T>> attempt) {
    if (!changes.isEmpty() && !attempt.test(changes) && changes.size() > 1) {
      inHalves(changes.subList(0, changes.size() / 2), attempt);
      inHalves(changes.subList(changes.size() / 2, changes.size()), attempt);
    }
  }

  /**
   * Removes ranges from the start on: long ones first, then each time half as long ones.
   *
   * @param everyPair whether pairs are tried at every index, because one element may undo another
   */
  public static void removeFromStart(
      IntSupplier size, int longest, boolean everyPair, Removal removal) {
    for (int part = longest; part > 0; part = everyPair && part == 3 ? 2 : part / 2) {
      for (int from = 0; from + part <= size.getAsInt(); ) {
        if (!removal.attempt(from, from + part)) {
          from += everyPair && part == 2 ? 1 : part;
        }
      }
    }
  }

  /** Removes ranges from the end on, as long as so many elements stay. */
  public static void removeFromEnd(IntSupplier size, int least, Removal removal) {
    for (int part = size.getAsInt() / 2; part > 0; part /= 2) {
      for (int end = size.getAsInt(); end >= part && size.getAsInt() - part >= least; end -= part) {
        var _ = removal.attempt(end - part, end);
      }
    }
  }

  /**
   * Bisects between a number that fails and a greater one that works; returns the least that does.
   */
  public static long least(long fails, long works, LongPredicate attempt) {
    long low = fails;
    long high = works;
    while (high - low > 1) {
      long middle = low + (high - low) / 2;
      if (attempt.test(middle)) {
        high = middle;
      } else {
        low = middle;
      }
    }
    return high;
  }
}
