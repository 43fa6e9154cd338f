package org.farkas.strategy.levelling;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.farkas.criteria.Ledger;
import org.farkas.ir.CodePoint;
import org.farkas.search.OpenLabels;
import org.farkas.search.concolic.ConcolicPath;
import org.farkas.search.concolic.Step;
import org.jspecify.annotations.NullMarked;

/**
 * The outcomes that the runs of a levelling search have shown. For a condition the outcome includes
 * the values of the conditions before it in its decision, because MC/DC needs rows.
 */
@NullMarked
final class SeenOutcomes {
  /** What a way shows; equal for all iterations of a loop. */
  sealed interface Outcome {}

  /** The beginning of a row: twice the position plus the value of each condition so far. */
  private record RowPrefix(int decision, List<Integer> values) implements Outcome {}

  private record OtherWay(CodePoint target, boolean switchCase) implements Outcome {}

  /**
   * A way, mostly in a library function, that may change a condition which has no term of its own.
   */
  record Indirect(CodePoint target, Outcome aim) implements Outcome {}

  private final Ledger ledger;
  private final Set<Outcome> seen = new HashSet<>();

  /** Pairs of a decision and the last element of a {@link RowPrefix}. */
  private final Set<List<Integer>> values = new HashSet<>();

  private Set<Integer> openDecisions = Set.of();

  SeenOutcomes(Ledger ledger) {
    this.ledger = ledger;
  }

  /** The outcome of another way at a step. */
  static Outcome of(ConcolicPath path, int step, Step.Way way) {
    List<Step> steps = path.steps();
    int next = step;
    while (next < steps.size() && steps.get(next).condition().isEmpty()) {
      next++;
    }
    if (next == step) {
      return prefix(path, step, true);
    }
    return !way.switchCase() && next < steps.size() && steps.get(next).taken().isConstant()
        ? new Indirect(way.target(), prefix(path, next, true))
        : new OtherWay(way.target(), way.switchCase());
  }

  private static RowPrefix prefix(ConcolicPath path, int step, boolean flipped) {
    List<Integer> values = new ArrayList<>();
    for (int each : path.evaluationUpTo(step)) {
      Step.Evaluated condition = path.evaluated(each);
      values.add(
          2 * condition.position() + (condition.value() != (flipped && each == step) ? 1 : 0));
    }
    return new RowPrefix(path.evaluated(step).decision(), values);
  }

  /** Adds a run, and says whether it gave some condition a value for the first time. */
  boolean add(ConcolicPath path) {
    int before = values.size();
    for (int i = 0; i < path.steps().size(); i++) {
      if (path.steps().get(i).condition().isPresent()) {
        RowPrefix prefix = prefix(path, i, false);
        seen.add(prefix);
        values.add(List.of(prefix.decision(), prefix.values().getLast()));
      }
    }
    openDecisions =
        OpenLabels.of(ledger).stream()
            .flatMap(label -> OpenLabels.decision(ledger.source(), label).stream().boxed())
            .collect(Collectors.toSet());
    return values.size() > before;
  }

  /** Notes that a run was made for an outcome; only that tells which cases a switch has taken. */
  void aimedAt(Outcome outcome) {
    if (outcome instanceof OtherWay) {
      seen.add(outcome);
    }
  }

  /**
   * Whether it is a new value of a condition, a new row of a decision with open targets, or a new
   * case.
   */
  boolean isUnseen(Outcome outcome) {
    return !seen.contains(outcome)
        && switch (outcome) {
          case RowPrefix prefix ->
              openDecisions.contains(prefix.decision())
                  || !values.contains(List.of(prefix.decision(), prefix.values().getLast()));
          case Indirect way -> isUnseen(way.aim());
          case OtherWay way -> way.switchCase();
        };
  }
}
