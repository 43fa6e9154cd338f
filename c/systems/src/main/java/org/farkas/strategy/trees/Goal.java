package org.farkas.strategy.trees;

import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import org.farkas.base.SourceSpan;
import org.farkas.cfg.CodeDistances;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.exec.machine.PathEnd;
import org.farkas.model.Assumption;
import org.farkas.model.OpenReason;
import org.farkas.search.reach.TargetReach;
import org.jspecify.annotations.NullMarked;

/** A target of the search, and what has kept its trees from giving a test. */
@NullMarked
final class Goal {
  private final Target target;
  private final CodeDistances distances;
  private final Set<Assumption> bounds = new LinkedHashSet<>();
  private Optional<Verdict.Open> obstacle = Optional.empty();
  private boolean needsCleanEnd;
  private boolean moreRepeats;
  private boolean morePaths;

  Goal(Target target, TargetReach reach) {
    this.target = target;
    this.distances = reach.to(reach.points().needed(target.label()));
  }

  Target target() {
    return target;
  }

  boolean reachableFrom(TreeNode node) {
    return distances.canReach(node.stack);
  }

  int distance(TreeNode node) {
    return distances.distance(node.stack).orElse(Integer.MAX_VALUE);
  }

  /** Whether paths must go on to a fault-free end, because a test faulted after the target. */
  boolean needsCleanEnd() {
    return needsCleanEnd;
  }

  void requireCleanEnd() {
    needsCleanEnd = true;
  }

  /** Forgets the limits that the last tree met, before the next one is selected. */
  void startTree() {
    moreRepeats = false;
    bounds.clear();
  }

  void noteMoreRepeats() {
    moreRepeats = true;
  }

  /** Whether the last tree left out paths with more repeats. */
  boolean hasMoreRepeats() {
    return moreRepeats;
  }

  void setMorePaths(boolean more) {
    morePaths = more;
  }

  /** Whether a tree was too large to be solved completely. */
  boolean hasMorePaths() {
    return morePaths;
  }

  /** The guesses about input shapes at which paths of the last tree ended. */
  Set<Assumption> bounds() {
    return bounds;
  }

  void noteObstacles(TreeNode node) {
    bounds.addAll(node.bounds);
    switch (node.end.orElse(null)) {
      case PathEnd.Unsupported end -> note(new OpenReason.Unsupported(end.reason()), end.where());
      case PathEnd.Approximate end -> note(end.openReason(), end.where());
      case PathEnd.Cut end when end.limit() != PathEnd.Limit.REPEATED_STATE ->
          note(end.openReason(), end.where());
      case null, default -> {}
    }
  }

  void note(OpenReason reason, SourceSpan where) {
    if (obstacle.isEmpty()) {
      obstacle = Optional.of(new Verdict.Open(reason, where));
    }
  }

  /** Why the target is open after all its trees up to k repeats were tried. */
  Verdict.Open verdict(int k) {
    return obstacle.orElseGet(() -> new Verdict.Open(limit(k), SourceSpan.UNKNOWN));
  }

  private OpenReason limit(int k) {
    if (moreRepeats) {
      return new OpenReason.OtherBound(
          "no test was found among the paths that repeat a branch at most %d times; try --tree-repeats or --loop-count"
              .formatted(k));
    }
    return bounds.stream()
        .filter(bound -> !bound.fixedByUser())
        .findFirst()
        .<OpenReason>map(OpenReason.InputBound::new)
        .orElseGet(
            () ->
                new OpenReason.NotTried(
                    "its trees gave no test; --strategy portfolio can also prove it infeasible"));
  }
}
