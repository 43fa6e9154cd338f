package org.farkas.proof;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.farkas.certificate.Certificate;
import org.farkas.cfg.CallSiteConstants;
import org.farkas.criteria.Target;
import org.farkas.expr.simplify.Simplifications;
import org.farkas.model.Assumption;
import org.farkas.proof.invariant.InvariantCheck;
import org.farkas.proof.query.Hints;
import org.farkas.proof.query.Outcome;
import org.farkas.proof.query.Query;
import org.farkas.proof.query.Refutations;
import org.farkas.proof.query.RememberedAnswers;
import org.farkas.proof.query.Unit;
import org.farkas.proof.ranges.RegionProof;
import org.farkas.proof.walk.Attempt;
import org.farkas.solve.TextSolver;
import org.farkas.source.language.Language.Trait;

/**
 * Shows again, by other means than those that found it, that no input satisfies labels. See the
 * package comment for the argument.
 */
public final class ProofCheck {
  private final BuildCheck build;
  private final Unit unit;
  private final TextSolver solver;
  private final long timeoutMillis;

  /** Whether the last attempt had to abstract a loop. */
  private boolean loopsCut;

  /** Enough for what the code on the way excludes by itself, however the inputs share memory. */
  public static final Certificate.Invariant NO_FACTS =
      new Certificate.Invariant(
          Certificate.Method.INVARIANTS, new LinkedHashMap<>(), List.of(), List.of());

  private static final int FEW_ITERATIONS = 8;
  private static final int MANY_ITERATIONS = 40;
  private static final int MOST_ITERATIONS = 260;
  private static final int MOST_WINDOW = 8;

  public ProofCheck(Unit unit, TextSolver solver, long timeoutMillis) {
    this.build = new BuildCheck(unit);
    this.unit = build.inAnyBuild();
    this.solver = new RememberedAnswers(solver);
    this.timeoutMillis = timeoutMillis;
  }

  /** Tries to show that the targets are infeasible, guided by a certificate. */
  public Outcome check(
      List<Target> targets, Certificate.Argument argument, List<Assumption> assumptions) {

    Optional<String> obstacle = build.obstacle();
    if (obstacle.isPresent()) {
      return Outcome.failed(targets, obstacle.get());
    }
    Map<String, String> obstacles = new SurroundingsCheck(unit).obstacles(targets);
    List<Target> blocked = targets.stream().filter(it -> obstacles.containsKey(it.id())).toList();
    List<Target> others = targets.stream().filter(it -> !blocked.contains(it)).toList();
    List<Query> refuted = new ArrayList<>();
    // Ranges hold in any activation of a function, whatever its callers and its memory do.
    if (!blocked.isEmpty() && argument instanceof Certificate.Intervals intervals) {
      Outcome ranges = ranges(blocked, intervals, CallSiteConstants.NONE);
      obstacles.keySet().retainAll(ranges.whyNot().keySet());
      ranges.refuted().forEach(query -> refuted.add(query.named("local-")));
    }
    if (!others.isEmpty()) {
      Outcome outcome = ownPaths(others, argument, assumptions);
      obstacles.putAll(outcome.whyNot());
      refuted.addAll(outcome.refuted());
    }
    build.doubt().ifPresent(doubt -> obstacles.replaceAll((_, why) -> why + "; " + doubt));
    return new Outcome(obstacles, refuted);
  }

  private Outcome ownPaths(
      List<Target> targets, Certificate.Argument argument, List<Assumption> assumptions) {
    Set<Assumption.Kind> named = EnumSet.noneOf(Assumption.Kind.class);
    assumptions.forEach(assumption -> named.add(assumption.kind()));
    boolean duPaths =
        argument instanceof Certificate.Exhaustion
            && unit.source().decisions().stream().anyMatch(each -> each.kind().iterations() > 0);
    if (!duPaths && !unit.source().language().has(Trait.CLASS_LIBRARY)) {
      Outcome first = merged(targets, argument, named);
      List<Target> open = first.open(targets);
      // A single path follows a loop of any length, as long as no input decides its course.
      return open.isEmpty() || !loopsCut || !(argument instanceof Certificate.Exhaustion)
          ? first
          : first.then(byPaths(open, named, timeoutMillis / 2), "paths-", false);
    }
    // Single paths suit containers, exceptions and the counters of du-paths, but they may be many
    // unless a search listed them.
    long millis = argument instanceof Certificate.Exhaustion ? timeoutMillis : timeoutMillis / 4;
    Outcome first = Outcome.untried(targets).then(byPaths(targets, named, millis), "paths-", true);
    List<Target> open = first.open(targets);
    return open.isEmpty() ? first : first.then(merged(open, argument, named), "", false);
  }

  private Outcome byPaths(List<Target> targets, Set<Assumption.Kind> named, long millis) {
    return new Attempt(unit, solver, new Hints(MANY_ITERATIONS, List.of()), named)
        .runByPaths(targets, millis);
  }

  private Outcome merged(
      List<Target> targets, Certificate.Argument argument, Set<Assumption.Kind> named) {
    if (!named.contains(Assumption.Kind.NO_UNDEFINED_BEHAVIOUR)) {
      return check(targets, hints(argument), named);
    }
    Outcome first =
        switch (argument) {
          case Certificate.Intervals intervals -> ranges(targets, intervals, constants());
          case Certificate.Invariant invariant -> check(targets, invariant, named);
          case Certificate.Exhaustion _, Certificate.Unrolling _, Certificate.KInduction _ ->
              check(targets, hints(argument), named);
        };
    List<Target> open = first.open(targets);
    if (open.isEmpty()) {
      return first;
    }
    Outcome second =
        switch (argument) {
          case Certificate.Intervals _, Certificate.Invariant _ ->
              check(open, hints(argument), named);
          case Certificate.Exhaustion _, Certificate.Unrolling _, Certificate.KInduction _ ->
              check(open, NO_FACTS, named);
        };
    return first.then(second, "", argument instanceof Certificate.Intervals);
  }

  /**
   * Tries to show that an invariant is inductive and excludes the targets. That rests on all that
   * verdicts about the unit take for granted: the caller sees to it that a certificate names it.
   */
  public Outcome check(
      List<Target> targets, Certificate.Invariant invariant, Set<Assumption.Kind> named) {
    boolean typed =
        unit.source().effectiveTypes() && named.contains(Assumption.Kind.EFFECTIVE_TYPES);
    return new InvariantCheck(unit, solver, timeoutMillis, typed).check(targets, invariant);
  }

  private CallSiteConstants constants() {
    return unit.surroundings().ownCallsOnly()
        ? CallSiteConstants.of(
            unit.module(), unit.function().name(), unit.source()::isOnlyCalledByName)
        : CallSiteConstants.NONE;
  }

  private Outcome ranges(
      List<Target> targets, Certificate.Intervals intervals, CallSiteConstants constants) {
    Refutations refutations = new Refutations(List.of(), solver, timeoutMillis);
    List<Target> shown =
        new RegionProof(unit, intervals, constants, Simplifications.newContext(), refutations)
            .shown(targets);
    Map<String, String> whyNot = new LinkedHashMap<>();
    targets.stream()
        .filter(each -> !shown.contains(each))
        .forEach(each -> whyNot.put(each.id(), "its ranges do not exclude it"));
    return new Outcome(
        whyNot,
        shown.isEmpty()
            ? List.of()
            : refutations.all().stream().map(q -> q.named("region-")).toList());
  }

  private static List<Hints> hints(Certificate.Argument argument) {
    return switch (argument) {
      case Certificate.Unrolling unrolling -> {
        List<Hints> hints = new ArrayList<>();
        int own = Math.clamp(unrolling.iterations(), 1, MOST_ITERATIONS);
        hints.add(Hints.guessing(unrolling.loopFacts()));
        hints.add(new Hints(own, unrolling.loopFacts()));
        if (own != FEW_ITERATIONS) {
          hints.add(new Hints(FEW_ITERATIONS, unrolling.loopFacts()));
        }
        if (own != MANY_ITERATIONS) {
          hints.add(new Hints(MANY_ITERATIONS, unrolling.loopFacts()));
        }
        yield hints;
      }
      case Certificate.KInduction induction -> {
        int window = Math.clamp(induction.window(), 1, MOST_WINDOW);
        int own = Math.clamp(induction.iterations(), window, FEW_ITERATIONS);
        yield List.of(
            new Hints(own, induction.loopFacts(), window),
            new Hints(FEW_ITERATIONS, induction.loopFacts(), window),
            new Hints(FEW_ITERATIONS, induction.loopFacts()));
      }
      case Certificate.Invariant _, Certificate.Intervals _, Certificate.Exhaustion _ ->
          List.of(
              Hints.guessing(List.of()),
              new Hints(FEW_ITERATIONS, List.of()),
              new Hints(MANY_ITERATIONS, List.of()),
              new Hints(MOST_ITERATIONS, List.of()));
    };
  }

  /**
   * Tries to show that the targets are infeasible.
   *
   * @param hints tried in turn
   * @param named kinds of assumptions that may be rested on
   */
  public Outcome check(List<Target> targets, List<Hints> hints, Set<Assumption.Kind> named) {
    long end = solver.nanoTime() + 1_000_000L * timeoutMillis;
    Outcome outcome = Outcome.untried(targets);
    for (int i = 0; i < hints.size() && !outcome.whyNot().isEmpty(); i++) {
      long left = (end - solver.nanoTime()) / 1_000_000;
      if (left <= 0) {
        break;
      }
      // The last one may take what is left, others half of it.
      long most = i == hints.size() - 1 ? left : left / 2;
      Attempt attempt = new Attempt(unit, solver, hints.get(i), named);
      boolean explains = i == 0 || hints.get(i - 1).guesses(); // what guesses leave says little
      outcome =
          outcome.then(
              attempt.run(outcome.open(targets), most, left),
              "attempt-%d-".formatted(i + 1),
              explains);
      loopsCut = attempt.loopsCut();
      if (!loopsCut) {
        break; // another one would ask the same
      }
    }
    return outcome;
  }
}
