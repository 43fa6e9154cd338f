package org.farkas.proof.walk;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.farkas.cfg.CodeDistances;
import org.farkas.cfg.WrittenVariables;
import org.farkas.criteria.Target;
import org.farkas.exec.library.ForeignCode;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.simplify.Simplifications;
import org.farkas.ir.CodePoint;
import org.farkas.model.Assumption;
import org.farkas.model.NamedAssumption.Name;
import org.farkas.proof.query.Hints;
import org.farkas.proof.query.Outcome;
import org.farkas.proof.query.Refutations;
import org.farkas.proof.query.Unit;
import org.farkas.proof.value.Data;
import org.farkas.proof.value.Datum;
import org.farkas.proof.value.PathState;
import org.farkas.proof.value.Unrepresented;
import org.farkas.solve.TextSolver;
import org.farkas.source.EntryKind;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.SharedChoices;
import org.farkas.testcase.UntypedOverlaps;

/** One walk through a unit, as some hints say, and what it shows of targets. */
public final class Attempt {
  public static final String OTHER_MACHINE = "not supported by the checker: a big-endian machine";
  public static final String NO_INPUT =
      "no input satisfies the given options, so the claim is vacuous";

  private static final long QUICK_MILLIS = 1_000;

  /** So many targets are first checked by one query, since each query repeats most of the unit. */
  private static final int MANY_TARGETS = 64;

  private final Unit unit;
  private final TextSolver solver;
  private final Hints hints;
  private final Set<Assumption.Kind> named;
  private long end;
  private boolean loopsCut = true;
  private boolean singlePaths;

  /**
   * @param named kinds of assumptions that may be rested on
   */
  public Attempt(Unit unit, TextSolver solver, Hints hints, Set<Assumption.Kind> named) {
    this.unit = unit;
    this.solver = solver;
    this.hints = hints;
    this.named = named;
  }

  /**
   * Tries to show that targets are infeasible, in so much time.
   *
   * @param most how much it may take if no other attempt could find more, since no loop goes on
   */
  public Outcome run(List<Target> targets, long millis, long most) {
    end = solver.nanoTime() + 1_000_000L * most;
    return hints.window() == 0 ? walk(targets, millis) : together(targets, millis);
  }

  /** Tries the same path by path, without merging states. */
  public Outcome runByPaths(List<Target> targets, long millis) {
    singlePaths = true;
    return run(targets, millis, millis);
  }

  /** Whether more iterations of loops would give other questions. */
  public boolean loopsCut() {
    return loopsCut;
  }

  /**
   * Tries to show that no input comes to the first place at which one of the targets is satisfied.
   * That says something about all of them, or nothing; so those for which it fails are left out,
   * and it is tried anew with the others.
   */
  private Outcome together(List<Target> targets, long millis) {
    long end = solver.nanoTime() + 1_000_000L * millis;
    Map<String, String> whyNot = new LinkedHashMap<>();
    List<Target> open = new ArrayList<>(targets);
    while (!open.isEmpty()) {
      long left = Math.max(0, (end - solver.nanoTime()) / 1_000_000);
      Outcome outcome = walk(open, left);
      if (outcome.whyNot().isEmpty()) {
        return new Outcome(whyNot, outcome.refuted());
      }
      whyNot.putAll(outcome.whyNot());
      open.removeIf(target -> outcome.whyNot().containsKey(target.id()));
    }
    return new Outcome(whyNot, List.of());
  }

  /**
   * Walks over inputs that do not overlap, in which each write may change all the others. That
   * covers all aliasing at little cost. Only what it leaves needs the list of all overlaps.
   */
  private Outcome walk(List<Target> targets, long millis) {
    if (!unit.module().littleEndian()) {
      return Outcome.failed(targets, OTHER_MACHINE);
    }
    InputLayout apart = CheckedLayout.apart(unit);
    // Two pointers to one stream share a state that no write of the unit shows.
    if (apart.objects().stream().allMatch(object -> object.slots().isEmpty())
        || apart.objects().stream().filter(InputObject::isStream).count() > 1) {
      return obstacle()
          .map(why -> Outcome.failed(targets, why))
          .orElseGet(() -> walk(targets, millis, layout(), false));
    }
    long start = solver.nanoTime();
    Outcome first = walk(targets, millis / 2, apart, true);
    List<Target> open = first.open(targets);
    if (open.isEmpty() || first.whyNot().containsValue(NO_INPUT)) {
      return first;
    }
    Optional<String> obstacle = obstacle();
    if (obstacle.isPresent()) {
      return first.then(Outcome.failed(open, obstacle.get()), "", true);
    }
    loopsCut = true;
    long left = Math.max(millis / 2, millis - (solver.nanoTime() - start) / 1_000_000);
    return first.then(walk(open, left, layout(), false), "shared-", true);
  }

  private Outcome walk(List<Target> targets, long millis, InputLayout layout, boolean apart) {
    TermContext terms = Simplifications.newContext();
    Data data = new Data(terms, unit.module().pointerBytes());
    Formula formula = new Formula(unit.source().compilerChoices());
    ForeignCode foreign = unit.foreignCode();
    Inputs inputs =
        new Inputs(data, unit.module(), unit.source().variables(), layout, unit.shapes());
    if (unit.surroundings().accepted().contains(foreign.ofUnit(Name.VALID_POINTERS))) {
      inputs.assumeAlignment();
    }
    boolean typed =
        unit.source().effectiveTypes() && named.contains(Assumption.Kind.EFFECTIVE_TYPES);
    Accesses accesses =
        new Accesses(
            data,
            formula,
            inputs,
            lowMemory() || !foreign.assumes(Name.VALID_POINTERS),
            (one, other) -> apart && inputs.mayOverlap(one, other, typed));
    Operations operations = new Operations(data, accesses);
    Marks marks = new Marks(data, unit.source(), formula, targets);
    Streams streams = new Streams(data, formula, inputs, unit.module(), unit.source());
    Calls calls =
        new Calls(
            data, formula, inputs, accesses, marks, streams, unit.module(), unit.source(), foreign);
    Refutations refutations = new Refutations(inputs.assumptions(), solver, millis);
    BiFunction<Hints, Predicate<List<CodePoint>>, Walk> walks =
        (how, matters) ->
            new Walk(
                data,
                unit.module(),
                new UserCode(unit.module(), unit.source()),
                formula,
                inputs,
                accesses,
                operations,
                calls,
                streams,
                refutations,
                how,
                matters);
    try {
      // A precondition is no part of the run: what it satisfies does not count.
      Walk before = walks.apply(hints.withoutWindow(), _ -> true);
      PathState start = start(before, formula, inputs, terms);
      if (fixesInputs() && refutations.refuted(start.guard, "some-input-is-meant", QUICK_MILLIS)) {
        return Outcome.failed(targets, NO_INPUT);
      }
      if (hints.window() > 0) {
        marks.endWaysWhereTargetsAreSatisfied();
      }
      Predicate<List<CodePoint>> matters = reach(targets)::canReach;
      Walk walk = walks.apply(hints, matters);
      if (singlePaths) {
        new PathWalk(walk, data, unit.module(), formula, calls, refutations, matters)
            .run(function(unit.function().name()), start);
      } else {
        walk.run(function(unit.function().name()), start);
      }
      if (!before.loopsCut() && !walk.loopsCut()) {
        loopsCut = false;
        refutations.allow((end - solver.nanoTime()) / (apart ? 2_000_000 : 1_000_000));
      }
    } catch (Walk.TooLarge | Unrepresented e) {
      return Outcome.failed(targets, e.getMessage());
    }
    Set<Assumption.Kind> unnamed = EnumSet.copyOf(assumed(formula, apart));
    unnamed.removeAll(named);
    if (!unnamed.isEmpty()) {
      String why =
          "the checker needs an assumption that the certificate does not list: "
              + unnamed.iterator().next().text();
      return Outcome.failed(targets, why);
    }
    if (targets.size() >= MANY_TARGETS && allRefuted(targets, formula, terms, refutations)) {
      return new Outcome(Map.of(), refutations.all());
    }
    Map<String, String> whyNot = new LinkedHashMap<>();
    for (int i = 0; i < targets.size(); i++) {
      // No target takes the time of all others.
      long share = refutations.leftMillis() / (targets.size() - i);
      Target target = targets.get(i);
      whyNot(target, formula, terms, refutations, share)
          .ifPresent(text -> whyNot.put(target.id(), text));
    }
    return new Outcome(whyNot, refutations.all());
  }

  private org.farkas.ir.Function function(String name) {
    return unit.module().functions().get(name);
  }

  /** Whether the user said which inputs are meant: then it may be none. */
  private boolean fixesInputs() {
    return unit.precondition().isPresent()
        || unit.shapes().speaksOfInputs()
        || !unit.shapes().aliases().isEmpty();
  }

  /** Where the unit begins, on all inputs that the precondition does not exclude. */
  private PathState start(Walk walk, Formula formula, Inputs inputs, TermContext terms) {
    PathState start = inputs.start(function(unit.function().name()));
    if (unit.precondition().isPresent()) {
      org.farkas.ir.Function condition = function(unit.precondition().get());
      Term meant = terms.bool(false);
      int[] mark = formula.mark();
      Optional<PathState> end = walk.run(condition, inputs.start(condition));
      if (end.isPresent() && end.get().registers[0] instanceof Datum.Number result) {
        Term zero = terms.constant(result.term().widthBits(), 0);
        meant = terms.and(end.get().guard, terms.not(terms.eq(result.term(), zero)));
      }
      // Where it is not followed, nothing is excluded.
      for (Formula.Left left : formula.left()) {
        meant = terms.or(meant, left.when());
      }
      formula.back(mark);
      start.guard = meant;
    }
    return start;
  }

  /** The kinds of assumptions that the walk rested on. */
  private Set<Assumption.Kind> assumed(Formula formula, boolean apart) {
    Set<Assumption.Kind> result = EnumSet.of(Assumption.Kind.NO_UNDEFINED_BEHAVIOUR);
    result.addAll(formula.assumed());

    if (EntryKind.of(unit.function().name()).sequence().isPresent()) {
      result.add(Assumption.Kind.CALLS);
    }
    if (formula.assumed().contains(Assumption.Kind.EFFECTIVE_TYPES)
        && (apart || UntypedOverlaps.of(layout(), Set.of()).isEmpty())) {
      result.remove(Assumption.Kind.EFFECTIVE_TYPES);
    }
    return result;
  }

  /** Whether no input satisfies any target, or leaves the formula at a place that leads to one. */
  private boolean allRefuted(
      List<Target> targets, Formula formula, TermContext terms, Refutations refutations) {
    CodeDistances reach = reach(targets);
    List<Term> cases = new ArrayList<>();
    formula.hits().forEach(hit -> cases.add(hit.when()));
    formula.left().stream()
        .filter(left -> reach.canReach(left.stack()))
        .forEach(left -> cases.add(left.when()));
    return refutations.refuted(terms.any(cases), "all-claims", refutations.leftMillis() / 2);
  }

  private Optional<String> whyNot(
      Target target,
      Formula formula,
      TermContext terms,
      Refutations refutations,
      long shareMillis) {
    CodeDistances reach = reach(List.of(target));
    List<Term> satisfied =
        formula.hits().stream()
            .filter(hit -> hit.target().equals(target.id()))
            .map(Formula.Hit::when)
            .toList();
    Optional<String> open =
        why(
            refutations.none(satisfied, terms, target.id(), shareMillis),
            target.id(),
            "the checker found an input that may reach it");
    if (open.isPresent()) {
      return open;
    }
    UserCode user = new UserCode(unit.module(), unit.source());
    for (Formula.Left left : formula.left()) {
      if (reach.canReach(left.stack())) {
        int line = user.place(left.stack(), left.where()).line();
        String name = "left-at-line-" + line;
        Optional<String> why =
            why(
                refutations.ask(left.when(), name, Long.MAX_VALUE),
                name,
                "not supported by the checker: %s at line %d".formatted(left.why(), line));
        if (why.isPresent()) {
          return why;
        }
      }
    }
    return Optional.empty();
  }

  /** From where control can come to marks that settle one of the targets. */
  private CodeDistances reach(List<Target> targets) {
    return CodeDistances.to(unit.module(), Marks.places(unit.module(), unit.source(), targets));
  }

  /** Why an answer is no refutation, if it is none. */
  public static Optional<String> why(TextSolver.Answer answer, String name, String satisfiable) {
    return switch (answer) {
      case UNSAT -> Optional.empty();
      case SAT -> Optional.of(satisfiable);
      case UNKNOWN -> Optional.of("the solver timed out or answered unknown (" + name + ")");
    };
  }

  private InputLayout layout() {
    return CheckedLayout.of(unit);
  }

  /** Whether the program writes an address down at which others have no memory. */
  private boolean lowMemory() {
    return unit.source().fixedMemory().stream()
        .anyMatch(memory -> memory.address() < Accesses.UNUSED_BYTES);
  }

  /** What keeps all overlaps of the inputs from being listed. */
  private Optional<String> obstacle() {
    InputLayout layout = layout();
    if (!SharedChoices.complete(layout)) {
      return Optional.of("not supported by the checker: all possible aliasing of the inputs");
    }
    if (!unit.source().effectiveTypes()
        && !UntypedOverlaps.of(layout, WrittenVariables.escaping(unit.module())).isEmpty()) {
      return Optional.of(
          "not supported by the checker: aliasing between objects of different types");
    }
    return Optional.empty();
  }
}
