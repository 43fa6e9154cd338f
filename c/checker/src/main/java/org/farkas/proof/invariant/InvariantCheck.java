package org.farkas.proof.invariant;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.farkas.certificate.Certificate;
import org.farkas.cfg.CodeDistances;
import org.farkas.cfg.regions.Activation;
import org.farkas.cfg.regions.CallTree;
import org.farkas.cfg.regions.MemoryRegions;
import org.farkas.criteria.Target;
import org.farkas.exec.library.ForeignCode;
import org.farkas.exec.library.UnsupportedFunctions;
import org.farkas.exec.semantics.RangeSemantics;
import org.farkas.expr.Remainders;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.simplify.Simplifications;
import org.farkas.ir.Function;
import org.farkas.ir.Module;
import org.farkas.proof.labels.LabelConditions;
import org.farkas.proof.query.Outcome;
import org.farkas.proof.query.Refutations;
import org.farkas.proof.query.Unit;
import org.farkas.proof.value.Data;
import org.farkas.proof.walk.Attempt;
import org.farkas.proof.walk.Marks;
import org.farkas.solve.TextSolver;
import org.farkas.testcase.ParameterRange;

/**
 * Checks an inductive invariant by Floyd's method. The code is cut at the headers of its loops, and
 * three kinds of questions are refuted, each about a {@link Stretch} without loops:
 *
 * <ul>
 *   <li><em>initiation</em>: from the unit's entry, a fact is broken;
 *   <li><em>consecution</em>: from a header at which its facts hold, a fact is broken;
 *   <li><em>exclusion</em>: from either, a target is satisfied, or something is met that is not
 *       represented and behind which it could be.
 * </ul>
 *
 * Memory is flat, so no sizes of inputs and no ways of sharing have to be listed.
 */
public final class InvariantCheck {
  private static final long QUICK_MILLIS = 1_000;

  private final Unit unit;
  private final TermContext terms = Simplifications.newContext();
  private final Data data;
  private final Remainders remainders;
  private final MemoryRegions regions;
  private final Refutations refutations;
  private final Map<Target, List<Term>> satisfied = new HashMap<>();
  private final List<Stretch.Left> left = new ArrayList<>();

  /** What all stretches share. */
  record Program(
      Module module,
      Data data,
      CallTree calls,
      LabelConditions labels,
      ListedInvariant invariant,
      ForeignCode foreign) {}

  /**
   * For one check.
   *
   * @param typed whether inputs of different types are taken to lie apart
   */
  public InvariantCheck(Unit unit, TextSolver solver, long timeoutMillis, boolean typed) {
    this.unit = unit;
    this.data = new Data(terms, unit.module().pointerBytes());
    this.remainders = new Remainders(terms, bits -> data.anything("remainder", bits));
    this.regions =
        typed
            ? new MemoryRegions(unit.module(), unit.source(), unit.function())
            : new MemoryRegions(unit.module());
    this.refutations = new Refutations(List.of(), solver, timeoutMillis);
  }

  public Outcome check(List<Target> targets, Certificate.Invariant invariant) {
    Optional<String> failure;
    try {
      failure = inductive(targets, invariant);
    } catch (ListedInvariant.Unfit e) {
      failure = Optional.of(e.getMessage());
    }
    Map<String, String> whyNot = new LinkedHashMap<>();
    for (int i = 0; i < targets.size(); i++) {
      Target target = targets.get(i);
      long share = Math.max(QUICK_MILLIS, refutations.leftMillis() / (targets.size() - i));
      failure.or(() -> excluded(target, share)).ifPresent(why -> whyNot.put(target.id(), why));
    }
    return new Outcome(whyNot, whyNot.size() < targets.size() ? refutations.all() : List.of());
  }

  /** Initiation and consecution; why not, if they are not shown. */
  private Optional<String> inductive(List<Target> targets, Certificate.Invariant invariant) {
    if (!unit.module().littleEndian()) {
      return Optional.of(Attempt.OTHER_MACHINE);
    }
    CallTree calls = new CallTree(unit.module(), UnsupportedFunctions::contains);
    Activation root = calls.root(unit.module().functions().get(unit.function().name()));
    Program program =
        new Program(
            unit.module(),
            data,
            calls,
            new LabelConditions(terms, unit.source(), targets),
            new ListedInvariant(data, calls, root, invariant),
            unit.foreignCode());
    List<Stretch.Start> starts = new ArrayList<>(List.of(new Stretch.Start(root, 0)));
    for (int i = 0; i < starts.size(); i++) {
      Stretch.Start start = starts.get(i);
      FlatState state = new FlatState(program.data(), unit, regions, program.foreign());
      Term given =
          i == 0
              ? meant(program, root, state)
              : program.invariant().at(start.activation(), start.point(), state, Map.of());
      if (i == 0
          && !given.isTrue()
          && refutations.refuted(given, "some-input-is-meant", QUICK_MILLIS)) {
        return Optional.of(Attempt.NO_INPUT);
      }
      Stretch stretch = new Stretch(program, state);
      stretch.walk(start);
      UnaryOperator<Term> question = when -> state.memory.withCongruence(terms.and(given, when));
      String name = i == 0 ? "initiation" : "consecution-" + i;
      Optional<String> failure =
          Attempt.why(
              none(stretch.broken.stream().map(question).toList(), name, Long.MAX_VALUE),
              name,
              "its invariant is not preserved on the paths from " + start.point());
      if (failure.isPresent()) {
        return failure;
      }
      stretch.satisfied.forEach(
          (target, when) ->
              satisfied.computeIfAbsent(target, _ -> new ArrayList<>()).add(question.apply(when)));
      stretch.left.forEach(
          each ->
              left.add(new Stretch.Left(question.apply(each.when()), each.stack(), each.why())));
      stretch.headers.keySet().stream().filter(each -> !starts.contains(each)).forEach(starts::add);
    }
    return Optional.empty();
  }

  /**
   * What the user says of the inputs. Where a precondition is not followed, it excludes nothing.
   */
  private Term meant(Program program, Activation root, FlatState state) {
    List<Term> all = new ArrayList<>();
    for (ParameterRange range : ParameterRange.of(unit.signature(), unit.shapes())) {
      all.add(
          RangeSemantics.within(
              terms,
              state.registers.value(root, root.function().parameters().get(range.index())),
              range));
    }
    Optional<Function> precondition =
        unit.precondition()
            .map(unit.module().functions()::get)
            .filter(root.function()::takesTheSameAs);
    if (precondition.isPresent()) {
      Stretch stretch = new Stretch(program, state);
      List<Term> accepted = new ArrayList<>();
      for (Stretch.Returned each :
          stretch.walk(new Stretch.Start(program.calls().root(precondition.get()), 0))) {
        Term zero =
            each.value()
                .map(value -> terms.eq(value, terms.constant(value.widthBits(), 0)))
                .orElse(terms.bool(false));
        accepted.add(terms.and(each.when(), terms.not(zero)));
      }
      accepted.addAll(stretch.headers.values());
      stretch.left.forEach(each -> accepted.add(each.when()));
      all.add(terms.any(accepted));
      state.memory.undoWrites();
      state.guard = terms.bool(true);
    }
    return terms.all(all);
  }

  /** Whether none of some conditions can hold; first without dividers, if that is enough. */
  private TextSolver.Answer none(List<Term> conditions, String name, long millis) {
    List<Term> easier = conditions.stream().map(remainders::relaxed).toList();
    return !easier.equals(conditions)
            && refutations.none(easier, terms, name, millis / 2) == TextSolver.Answer.UNSAT
        ? TextSolver.Answer.UNSAT
        : refutations.none(conditions, terms, name, millis);
  }

  /** Exclusion; why not, if it is not shown. */
  private Optional<String> excluded(Target target, long millis) {
    String name = "exclusion-" + target.id();
    Optional<String> why =
        Attempt.why(
            none(satisfied.getOrDefault(target, List.of()), name, millis),
            name,
            "its invariant does not exclude it");
    if (why.isPresent() || left.isEmpty()) {
      return why;
    }
    CodeDistances reach =
        CodeDistances.to(
            unit.module(), Marks.places(unit.module(), unit.source(), List.of(target)));
    return left.stream()
        .filter(each -> each.stack().isEmpty() || reach.canReach(each.stack()))
        .flatMap(
            each ->
                Attempt.why(
                    refutations.ask(each.when(), "exclusion-of-what-is-not-represented", millis),
                    name,
                    "not supported by the checker: " + each.why())
                    .stream())
        .findFirst();
  }
}
