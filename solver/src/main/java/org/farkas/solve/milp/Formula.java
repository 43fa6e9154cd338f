package org.farkas.solve.milp;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Linear inequalities under AND and OR, without NOT. Formulas share their parts, so they are
 * classes that compare by identity, not records. The factories fold what the variables' bounds
 * decide.
 */
@NullMarked
sealed interface Formula {
  Formula TRUE = new All(List.of());
  Formula FALSE = new Any(List.of());

  /** {@code sum <= 0}. */
  final class NotPositive implements Formula {
    final Linear sum;

    private NotPositive(Linear sum) {
      this.sum = sum;
    }
  }

  /** A conjunction. */
  final class All implements Formula {
    final List<Formula> parts;

    private All(List<Formula> parts) {
      this.parts = parts;
    }
  }

  /** A disjunction. */
  final class Any implements Formula {
    final List<Formula> parts;

    private Any(List<Formula> parts) {
      this.parts = parts;
    }
  }

  /** {@code left <= right}; false if the numbers are too large for a solver. */
  static Formula atMost(Linear left, Linear right) {
    Linear difference = left.minus(right);
    if (difference.max().signum() <= 0) {
      return TRUE;
    }
    return difference.min().signum() > 0 || !difference.fitsSolver()
        ? FALSE
        : new NotPositive(difference);
  }

  static Formula less(Linear left, Linear right) {
    return atMost(left.plus(1), right);
  }

  static Formula between(Linear low, Linear value, Linear high) {
    return all(atMost(low, value), atMost(value, high));
  }

  static Formula equal(Linear left, Linear right) {
    return between(right, left, right);
  }

  static Formula all(Formula... parts) {
    List<Formula> open = Stream.of(parts).filter(part -> part != TRUE).distinct().toList();
    if (open.contains(FALSE)) {
      return FALSE;
    }
    return open.isEmpty() ? TRUE : open.size() == 1 ? open.getFirst() : new All(open);
  }

  static Formula any(Formula... parts) {
    List<Formula> open = Stream.of(parts).filter(part -> part != FALSE).distinct().toList();
    if (open.contains(TRUE)) {
      return TRUE;
    }
    return open.isEmpty() ? FALSE : open.size() == 1 ? open.getFirst() : new Any(open);
  }
}
