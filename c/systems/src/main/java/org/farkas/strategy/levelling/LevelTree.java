package org.farkas.strategy.levelling;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.farkas.expr.Term;
import org.farkas.search.concolic.ConcolicPath;
import org.farkas.search.concolic.Step;
import org.jspecify.annotations.NullMarked;

/**
 * The path condition of a run as a tree. The outermost steps have level 1, and a step that is
 * control dependent on another is its child, one level deeper.
 */
@NullMarked
final class LevelTree {
  private final ConcolicPath path;
  private final int[] levels;

  LevelTree(ConcolicPath path) {
    this.path = path;
    this.levels = new int[path.steps().size()];
    for (int i = 0; i < levels.length; i++) {
      int parent = path.steps().get(i).parent();
      levels[i] = parent == Step.NONE ? 1 : levels[parent] + 1;
    }
  }

  ConcolicPath path() {
    return path;
  }

  /** The conditions and switches under each parent, level by level and in the order of the run. */
  List<List<Integer>> siblings() {
    Map<Integer, List<Integer>> byParent = new LinkedHashMap<>();
    for (int i = 0; i < levels.length; i++) {
      Step step = path.steps().get(i);
      if (!step.others().isEmpty()
          && (step.condition().isPresent() || step.others().getFirst().switchCase())) {
        byParent.computeIfAbsent(step.parent(), _ -> new ArrayList<>()).add(i);
      }
    }
    return byParent.values().stream()
        .sorted(Comparator.comparingInt(group -> levels[group.getFirst()]))
        .toList();
  }

  /**
   * The path condition with siblings flipped together. The lower levels stay as they were, and so
   * do the other steps under the same parent. Everything else is left out.
   *
   * @param flips by step, the way that it takes instead
   */
  List<Term> flipped(SortedMap<Integer, Step.Way> flips) {
    int level = levels[flips.firstKey()];
    int parent = path.steps().get(flips.firstKey()).parent();
    List<Term> constraints = new ArrayList<>(path.entry());
    for (int i = 0; i <= flips.lastKey(); i++) {
      Step step = path.steps().get(i);
      Step.Way flip = flips.get(i);
      if (flip != null) {
        constraints.add(flip.constraint());
      } else if (levels[i] < level || step.parent() == parent) {
        constraints.add(step.taken());
      }
    }
    return constraints;
  }
}
