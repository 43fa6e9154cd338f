package org.farkas.strategy.levelling;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.farkas.expr.Term;
import org.farkas.expr.eval.Assignment;
import org.farkas.search.concolic.ConcolicPath;
import org.farkas.search.concolic.Step;
import org.jspecify.annotations.NullMarked;

/**
 * The changes of known paths that levelling has yet to try.
 *
 * <p>Siblings flipped together come first, path by path and level by level, if that gives an
 * outcome that is unseen and was not tried. Then come single flips after an unchanged prefix. They
 * reach what siblings that depend on each other, or branches inside library functions, would hide.
 */
@NullMarked
final class FlipQueue {
  /** A seen outcome ranks like an unseen one that has failed this often. */
  private static final int SEEN_PENALTY = 2;

  /** A comparison of strings needs a try for each character, so this many count as one. */
  private static final int INDIRECT_TRIES = 4;

  /**
   * A changed path condition.
   *
   * @param base the inputs of the path that was changed
   * @param aims the outcomes that its run should show
   */
  record Flip(List<Term> constraints, Assignment base, List<SeenOutcomes.Outcome> aims) {}

  private record Siblings(LevelTree tree, List<Integer> steps) {}

  private record Single(ConcolicPath path, int step, Step.Way way, long prefixHash) {}

  private final SeenOutcomes seen;
  private final Deque<Siblings> together = new ArrayDeque<>();
  private final Map<SeenOutcomes.Outcome, Deque<Single>> singles = new LinkedHashMap<>();
  private final Map<SeenOutcomes.Outcome, Integer> tries = new HashMap<>();
  private final Set<SeenOutcomes.Outcome> triedTogether = new HashSet<>();

  /** Hashes of the path prefixes that were run or tried. A collision only loses a try. */
  private final Set<Long> prefixes = new HashSet<>();

  FlipQueue(SeenOutcomes seen) {
    this.seen = seen;
  }

  void add(ConcolicPath path) {
    LevelTree tree = new LevelTree(path);
    tree.siblings().forEach(steps -> together.add(new Siblings(tree, steps)));
    long hash = 0;
    for (int i = 0; i < path.steps().size(); i++) {
      Step step = path.steps().get(i);
      for (Step.Way way : step.others()) {
        Deque<Single> alike =
            singles.computeIfAbsent(SeenOutcomes.of(path, i, way), _ -> new ArrayDeque<>());
        alike.add(new Single(path, i, way, extended(hash, way.constraint())));
      }
      hash = extended(hash, step.taken());
      prefixes.add(hash);
    }
  }

  private static long extended(long hash, Term constraint) {
    return (hash + constraint.id() + 1) * 0x9E3779B97F4A7C15L;
  }

  Optional<Flip> next() {
    while (!together.isEmpty()) {
      Optional<Flip> flip = flip(together.remove());
      if (flip.isPresent()) {
        return flip;
      }
    }
    return nextSingle();
  }

  private Optional<Flip> flip(Siblings siblings) {
    ConcolicPath path = siblings.tree().path();
    SortedMap<Integer, Step.Way> flips = new TreeMap<>();
    List<SeenOutcomes.Outcome> aims = new ArrayList<>();
    for (int step : siblings.steps()) {
      List<Step.Way> ways = path.steps().get(step).others();
      Step.Way way =
          ways.stream()
              .filter(each -> isFresh(SeenOutcomes.of(path, step, each)))
              .findFirst()
              .orElse(ways.getFirst());
      flips.put(step, way);
      aims.add(SeenOutcomes.of(path, step, way));
    }
    if (aims.stream().noneMatch(this::isFresh)) {
      return Optional.empty();
    }
    triedTogether.addAll(aims);
    return Optional.of(new Flip(siblings.tree().flipped(flips), path.model(), aims));
  }

  private boolean isFresh(SeenOutcomes.Outcome outcome) {
    return seen.isUnseen(outcome) && !triedTogether.contains(outcome);
  }

  private Optional<Flip> nextSingle() {
    for (Deque<Single> alike : singles.values()) {
      while (!alike.isEmpty() && prefixes.contains(alike.getLast().prefixHash())) {
        alike.removeLast();
      }
    }
    singles.values().removeIf(Deque::isEmpty);
    return singles.entrySet().stream()
        .min(Comparator.comparingInt(each -> rank(each.getKey())))
        .map(
            best -> {
              Single single = best.getValue().removeLast();
              tries.merge(best.getKey(), 1, Integer::sum);
              prefixes.add(single.prefixHash());
              List<Term> constraints = single.path().before(single.step());
              constraints.add(single.way().constraint());
              return new Flip(constraints, single.path().model(), List.of(best.getKey()));
            });
  }

  private int rank(SeenOutcomes.Outcome outcome) {
    int perRank =
        outcome instanceof SeenOutcomes.Indirect && seen.isUnseen(outcome) ? INDIRECT_TRIES : 1;
    return tries.getOrDefault(outcome, 0) / perRank + (seen.isUnseen(outcome) ? 0 : SEEN_PENALTY);
  }
}
