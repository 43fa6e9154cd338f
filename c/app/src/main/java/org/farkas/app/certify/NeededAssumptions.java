package org.farkas.app.certify;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.criteria.Target;
import org.farkas.exec.library.Surroundings;
import org.farkas.model.NamedAssumption;
import org.farkas.proof.SurroundingsCheck;
import org.farkas.proof.query.Outcome;
import org.farkas.solve.TextSolver;
import org.jspecify.annotations.NullMarked;

/** Finds out which assumptions about the surroundings each claim of a certificate needs. */
@NullMarked
final class NeededAssumptions {
  /** The time for what decides no verdict, but only its wording. */
  private static final long ADVICE_MILLIS = 3_000;

  /** By what the time is divided for a try without some assumption. */
  private static final int SHORT = 4;

  private final ClaimsCheck check;
  private final TextSolver clock;
  private final boolean ownCallsOnly;
  private final long millis;
  private final long adviceMillis;
  private final Map<Target, Set<NamedAssumption>> needed = new LinkedHashMap<>();
  private final Map<String, String> whyNot = new HashMap<>();

  NeededAssumptions(ClaimsCheck check, TextSolver clock, boolean ownCallsOnly, long millis) {
    this.check = check;
    this.clock = clock;
    this.ownCallsOnly = ownCallsOnly;
    this.millis = millis;
    this.adviceMillis = Math.min(ADVICE_MILLIS, millis / 2);
  }

  /**
   * The claims that the checker confirms, by the assumptions that suffice for them. A claim needs
   * one that is not accepted only if the accepted ones do not suffice.
   */
  Map<Set<NamedAssumption>, List<Target>> of(
      List<Target> claimed, Predicate<NamedAssumption> isAccepted) {
    List<NamedAssumption> all = new SurroundingsCheck(check.unit()).candidates();
    List<NamedAssumption> accepted = all.stream().filter(isAccepted).toList();
    List<Target> open = claimed;
    for (List<NamedAssumption> some :
        Stream.of(List.<NamedAssumption>of(), accepted, all).distinct().toList()) {
      if (!open.isEmpty()) {
        Outcome outcome =
            check.of(open, in(some), accepted.containsAll(some) ? millis : adviceMillis);
        note(open, outcome, new LinkedHashSet<>(some));
        whyNot.putAll(outcome.whyNot());
        open = outcome.open(open);
      }
    }
    long end = clock.nanoTime() + 1_000_000 * adviceMillis;
    dropAny(all.stream().filter(isAccepted.negate()).toList(), end);
    dropAny(accepted, end);
    return groups();
  }

  /** Why the checker does not confirm a claim that {@link #of} has left out. */
  String whyNot(Target target) {
    return whyNot.getOrDefault(target.id(), "");
  }

  /** Whether the checker confirms these claims on their own, as {@code certify} will get them. */
  boolean confirms(List<Target> claims, Set<NamedAssumption> assumptions) {
    Outcome outcome = check.of(claims, in(assumptions), millis);
    outcome.whyNot().values().stream()
        .findFirst()
        .ifPresent(why -> claims.forEach(each -> whyNot.put(each.id(), why)));
    return outcome.whyNot().isEmpty();
  }

  /** Drops the assumptions that a claim can do without: all at once, or else by halves. */
  private void dropAny(List<NamedAssumption> some, long endNanos) {
    boolean kept = false;
    for (Map.Entry<Set<NamedAssumption>, List<Target>> group : groups().entrySet()) {
      Set<NamedAssumption> fewer = new LinkedHashSet<>(group.getKey());
      if (fewer.removeAll(some) && clock.nanoTime() < endNanos) {
        List<Target> claims = group.getValue();
        // Without any assumption the claim has failed already.
        Outcome outcome =
            fewer.isEmpty()
                ? Outcome.untried(claims)
                : check.quickly(claims, in(fewer), adviceMillis / SHORT);
        note(claims, outcome, fewer);
        kept |= !outcome.whyNot().isEmpty();
      }
    }
    if (kept && some.size() > 1) {
      dropAny(some.subList(0, some.size() / 2), endNanos);
      dropAny(some.subList(some.size() / 2, some.size()), endNanos);
    }
  }

  private void note(List<Target> claims, Outcome outcome, Set<NamedAssumption> assumptions) {
    claims.stream()
        .filter(each -> !outcome.whyNot().containsKey(each.id()))
        .forEach(each -> needed.put(each, assumptions));
  }

  /** What {@link #of} has returned. */
  Map<Set<NamedAssumption>, List<Target>> groups() {
    Map<Set<NamedAssumption>, List<Target>> groups = new LinkedHashMap<>();
    needed.forEach((claim, set) -> groups.computeIfAbsent(set, _ -> new ArrayList<>()).add(claim));
    return groups;
  }

  private Surroundings in(Collection<NamedAssumption> assumptions) {
    return new Surroundings(Set.copyOf(assumptions), Set.of(), ownCallsOnly);
  }
}
