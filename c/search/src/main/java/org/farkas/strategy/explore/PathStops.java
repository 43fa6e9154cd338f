package org.farkas.strategy.explore;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.farkas.cfg.CodeDistances;
import org.farkas.criteria.Target;
import org.farkas.exec.machine.PathEnd;
import org.farkas.ir.CodePoint;
import org.farkas.model.OpenReason;
import org.farkas.model.Remedy;
import org.farkas.search.Blocker;
import org.farkas.search.reach.TargetReach;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.StubNames;
import org.jspecify.annotations.NullMarked;

/**
 * Where the paths of an unfinished exploration have ended early. If no path has come closer to a
 * target than such a place, that place keeps the target open, and not the budget. This explains
 * verdicts; no proof uses it.
 */
@NullMarked
final class PathStops {
  /** A fault or a size counts as an obstacle once so many paths have failed to avoid it. */
  private static final int LEAST_PATHS = 12;

  private static final int MAX_PLACES = 4_000;

  private final Set<List<CodePoint>> forks = new HashSet<>();
  private final Map<List<CodePoint>, Stop> stops = new LinkedHashMap<>();

  private List<CodePoint> lastBranch = List.of();

  private record Stop(Blocker blocker, int paths) {
    boolean lasting() {
      return paths >= LEAST_PATHS || blocker.reason() instanceof OpenReason.Unsupported;
    }
  }

  /**
   * Notes a place that a path has reached.
   *
   * @param branches whether other inputs may go on from there
   */
  void forked(List<CodePoint> stack, boolean branches) {
    lastBranch = branches ? stack : List.of();
    if (forks.size() < MAX_PLACES) {
      forks.add(stack);
    }
  }

  void stopped(Blocker blocker) {
    if (!blocker.stack().isEmpty() && stops.size() < MAX_PLACES) {
      // A path that could still branch off here counts only when that branch is refuted.
      int paths = blocker.stack().equals(lastBranch) ? 0 : 1;
      stops.merge(
          blocker.stack(),
          new Stop(blocker, paths),
          (old, _) -> new Stop(blocker, old.paths() + paths));
    }
  }

  void refuted(List<CodePoint> stack) {
    stops.computeIfPresent(stack, (_, old) -> new Stop(old.blocker(), old.paths() + 1));
  }

  void faulted(List<CodePoint> stack, PathEnd.Undefined fault) {
    String text = "every explored path to it faults: " + fault.message();
    OpenReason reason =
        fault
            .guessedSubject()
            .map(input -> invalid(input, text))
            .orElseGet(() -> new OpenReason.UndefinedBehaviour(text));
    stopped(new Blocker(stack, reason, fault.where()));
  }

  private static OpenReason invalid(String input, String text) {
    return InputLayout.stubOf(input)
        .map(
            stub ->
                new OpenReason.UndefinedBehaviour(
                        "%s gives no valid result; %s".formatted(StubNames.describe(stub), text))
                    .withRemedy(Remedy.ofStub(StubNames.nameForUser(stub))))
        .orElseGet(
            () ->
                new OpenReason.UndefinedBehaviour("needs a valid '%s'; %s".formatted(input, text))
                    .withRemedy(new Remedy(Remedy.Kind.STATE, input, "")));
  }

  /** The obstacle at which the paths that came closest to a target have ended. */
  Optional<Blocker> before(Target target, TargetReach reach) {
    List<Blocker> lasting =
        stops.values().stream().filter(Stop::lasting).map(Stop::blocker).toList();
    if (lasting.isEmpty() || forks.size() >= MAX_PLACES) {
      return Optional.empty();
    }
    CodeDistances distances = reach.to(reach.points().guide(target.label()));
    Comparator<List<CodePoint>> closeness =
        Comparator.<List<CodePoint>>comparingInt(
                stack -> distances.distance(stack).orElse(Integer.MAX_VALUE))
            .thenComparingInt(stack -> -stack.getLast().instruction());
    Optional<List<CodePoint>> closestFork =
        forks.isEmpty() ? Optional.empty() : Optional.of(Collections.min(forks, closeness));
    return lasting.stream()
        .filter(blocker -> distances.canReach(blocker.stack()))
        .min(Comparator.comparing(Blocker::stack, closeness))
        .filter(
            blocker ->
                closestFork
                    .filter(fork -> distances.distance(fork).isPresent())
                    .map(fork -> closeness.compare(blocker.stack(), fork) <= 0)
                    .orElse(true));
  }
}
