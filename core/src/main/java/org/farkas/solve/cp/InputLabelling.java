package org.farkas.solve.cp;

import java.util.List;
import java.util.Optional;
import org.chocosolver.solver.variables.IntVar;
import org.farkas.base.WorkLimit;
import org.farkas.expr.eval.Assignment;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Level 3 of the search: finds inputs for one path. It takes the variable of the last conflict,
 * otherwise the one with the smallest domain, and prefers values near zero.
 */
@NullMarked
final class InputLabelling {
  private final SearchTree tree;
  private final TermEncoder encoder;
  private final List<List<IntVar>> groups;
  private final WorkLimit limit;
  private int failuresLeft;
  private @Nullable IntVar conflict;

  private record Range(int low, int high) {}

  /** Labels the groups of variables one after the other. */
  InputLabelling(
      SearchTree tree,
      TermEncoder encoder,
      List<List<IntVar>> groups,
      int maxFailures,
      WorkLimit limit) {
    this.tree = tree;
    this.encoder = encoder;
    this.groups = groups;
    this.failuresLeft = maxFailures;
    this.limit = limit;
  }

  Optional<Assignment> solve() {
    IntVar variable = next();
    if (variable == null) {
      return Optional.of(encoder.assignment());
    }
    for (Range part : parts(variable.getLB(), variable.getUB())) {
      if (gaveUp() || part.low() > part.high()) {
        continue;
      }
      if (tree.enter(variable, part.low(), part.high(), limit)) {
        Optional<Assignment> found = solve();
        tree.leave();
        if (found.isPresent()) {
          return found;
        }
      } else {
        conflict = variable;
        failuresLeft--;
      }
    }
    return Optional.empty();
  }

  boolean gaveUp() {
    return failuresLeft <= 0;
  }

  private @Nullable IntVar next() {
    if (conflict != null && !conflict.isInstantiated()) {
      return conflict;
    }
    IntVar best = null;
    for (int i = 0; i < groups.size() && best == null; i++) {
      for (IntVar each : groups.get(i)) {
        if (!each.isInstantiated()
            && (best == null || each.getDomainSize() < best.getDomainSize())) {
          best = each;
        }
      }
    }
    return best;
  }

  /** The value nearest to zero, then the rest in two parts. */
  private static List<Range> parts(int low, int high) {
    if (high <= 0) {
      return parts(-high, -low).stream().map(part -> new Range(-part.high(), -part.low())).toList();
    }
    if (low < 0) {
      return List.of(new Range(0, 0), new Range(1, high), new Range(low, -1));
    }
    int middle = low + (high - low) / 2;
    return List.of(new Range(low, low), new Range(low + 1, middle), new Range(middle + 1, high));
  }
}
