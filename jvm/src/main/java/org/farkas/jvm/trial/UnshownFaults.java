package org.farkas.jvm.trial;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.jvm.classes.Goal;
import org.jspecify.annotations.NullMarked;

/** One exception covers the target of a branch. This names what else may fail in that branch. */
@NullMarked
public final class UnshownFaults {
  private static final int MAX_NAMED = 3;

  private UnshownFaults() {}

  public static Optional<String> note(List<Goal> goals, Suite suite) {
    BitSet covered = new BitSet();
    suite.tests().forEach(test -> covered.or(test.covered()));
    BitSet inOpenTargets = new BitSet();
    for (int i = 0; i < goals.size(); i++) {
      if (goals.get(i).kind() == Goal.Kind.ESCAPE && !covered.get(i)) {
        goals.get(i).edges().forEach(inOpenTargets::set);
      }
    }
    List<Goal> unshown =
        IntStream.range(0, goals.size())
            .filter(i -> !covered.get(i))
            .mapToObj(goals::get)
            .filter(goal -> goal.kind() == Goal.Kind.FAULT)
            .filter(goal -> !inOpenTargets.get(goal.edges().getFirst()))
            .toList();
    if (unshown.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "a target counts as covered by its first exception, so more faults may remain; no"
            + " test shows "
            + unshown.stream()
                .limit(MAX_NAMED)
                .map(
                    goal ->
                        "%s in `%s` at line %d".formatted(goal.outcome(), goal.text(), goal.line()))
                .collect(Collectors.joining(", "))
            + (unshown.size() > MAX_NAMED
                ? ", or %d more".formatted(unshown.size() - MAX_NAMED)
                : ""));
  }
}
