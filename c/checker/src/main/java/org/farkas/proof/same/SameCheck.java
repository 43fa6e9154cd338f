package org.farkas.proof.same;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.Background;
import org.farkas.base.Reachable;
import org.farkas.cfg.linked.ChangedSymbols;
import org.farkas.exec.semantics.FloatSemantics;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.ir.Definition;
import org.farkas.ir.Function;
import org.farkas.ir.Type;
import org.farkas.proof.value.Unrepresented;
import org.farkas.solve.TextSolver;
import org.jspecify.annotations.NullMarked;

/**
 * Checks claims about the functions of two versions. A confirmed function counts as unchanged in
 * the later claims. Safe for several threads.
 */
@NullMarked
public final class SameCheck {
  /**
   * That a function behaves as before.
   *
   * @param structures by parameter, the size of the structure that it points to, or 0
   */
  public record Claim(String symbol, List<Long> structures, Method method) {}

  /**
   * The answer to a claim.
   *
   * @param obstacle empty if it is confirmed
   * @param bound for how many iterations and recursive calls it holds at least; or 0
   * @param scripts the refuted queries
   * @param late whether more time may help
   * @param helps whether another method would ask other queries
   */
  public record Result(
      Optional<String> obstacle,
      int bound,
      List<String> scripts,
      Predicate<Method> helps,
      boolean late) {}

  /** A read looks through all earlier writes by recursion. */
  private static final long STACK_BYTES = 256 << 20;

  private record Walked(Run run, State end) {}

  private final Version before;
  private final Version after;
  private final ChangedSymbols changes;
  private final ChangedVariables variables;
  private final RenamedFunctions functions;
  private final Effects effects;
  private final Supplier<TextSolver> solver;
  private final Set<String> same = ConcurrentHashMap.newKeySet();

  public SameCheck(Version before, Version after, Supplier<TextSolver> solver) {
    this.before = before;
    this.after = after;
    this.solver = solver;
    this.changes = new ChangedSymbols(before.definitions(), after.definitions());
    this.variables = new ChangedVariables(before, after, changes);
    this.functions = new RenamedFunctions(before, after);
    this.effects = new Effects(before, after);
  }

  /** Lets later claims depend on one that {@link #check} has confirmed. */
  public void accept(Claim confirmed) {
    same.addAll(functions.names(confirmed.symbol()));
  }

  /** The symbols that reach a change, other than through a confirmed function. */
  public Set<String> affected() {
    Set<String> unchanged = new HashSet<>(same);
    Set<String> affected = changes.affected(unchanged);
    while (unchanged.addAll(functions.unchanged(affected))) {
      affected = changes.affected(unchanged);
    }
    return affected;
  }

  public Result check(Claim claim, long millis) {
    return attempt(claim, before, after, millis);
  }

  /** Whether the old version is also defined wherever the new one is, so that no fault is gone. */
  public boolean holdsBackwards(Claim claim, long millis) {
    Method method = claim.method();
    Method mirrored =
        new Method(
            method.inlines(),
            method.bound(),
            method.relates(),
            method.newAhead(),
            method.oldAhead(),
            method.loop());
    return attempt(new Claim(claim.symbol(), claim.structures(), mirrored), after, before, millis)
        .obstacle()
        .isEmpty();
  }

  /**
   * Whether only confirmed functions use an internal symbol, directly or through other internal
   * ones.
   */
  public boolean isShielded(String symbol) {
    return Reachable.from(symbol, it -> same.contains(it) ? Set.of() : changes.users(it)).stream()
        .allMatch(
            it ->
                same.contains(it)
                    || (!changes.users(it).isEmpty()
                        && Stream.of(before, after)
                            .allMatch(
                                version ->
                                    !version.definitions().containsKey(it)
                                        || version.is(it, Definition.Trait.INTERNAL))));
  }

  private Result attempt(Claim claim, Version old, Version changed, long millis) {
    try (Background<Result> work =
        Background.start("proof", STACK_BYTES, () -> prove(claim, old, changed, millis))) {
      return work.result();
    }
  }

  private Result prove(Claim claim, Version old, Version changed, long millis) {
    String name = claim.symbol();
    Function one = old.module().functions().get(functions.in(old, name));
    Function other = changed.module().functions().get(functions.in(changed, name));
    Set<String> affected = affected();
    Symbols symbols = new Symbols(old.module().pointerBytes());
    Questions questions = new Questions(symbols, solver.get(), millis);
    try {
      if (one == null || other == null || one.declaration() || other.declaration()) {
        throw new Unrepresented("a function that the file does not compile");
      }
      if (!one.takesTheSameAs(other)
          || !one.result().equals(other.result())
          || old.module().pointerBytes() != changed.module().pointerBytes()) {
        throw new Unrepresented("a change of the signature");
      }
      if (old.is(name, Definition.Trait.LOW_LEVEL)
          || changed.is(name, Definition.Trait.LOW_LEVEL)) {
        throw new Unrepresented("assembly or atomic operations");
      }
      Optional<String> hazard = BuildHazards.between(old, one.name(), changed, other.name());
      if (hazard.isPresent()) {
        return new Result(hazard, 0, List.of(), _ -> false, false);
      }
      if (!affected.contains(name)) {
        return new Result(Optional.empty(), 0, List.of(), _ -> false, false);
      }
      for (boolean movesLocals = false; ; movesLocals = true) {
        Run.Task task =
            new Run.Task(
                symbols,
                name,
                claim.method(),
                affected,
                variables,
                functions,
                movesLocals,
                effects,
                questions::isLate);
        Walked was = walk(task, old, true, one, claim);
        Walked now = walk(task, changed, false, other, claim);
        Result result = compare(was, now, one.result(), questions);
        if (movesLocals
            || result.obstacle().isEmpty()
            || !(was.run().hasInnerLocals || now.run().hasInnerLocals)) {
          return result;
        }
      }
    } catch (Unrepresented e) {
      return new Result(
          unsupported(String.valueOf(e.getMessage())), 0, List.of(), _ -> false, false);
    }
  }

  private static Optional<String> unsupported(String construct) {
    return Optional.of("proofs do not support " + construct);
  }

  private static Walked walk(
      Run.Task task, Version version, boolean old, Function function, Claim claim) {
    Set<String> learned = new HashSet<>();
    while (true) {
      int known = learned.size();
      Run run = new Run(task, version, old, learned);
      State end = new Paths(run).of(function, claim.structures());
      if (learned.size() == known) {
        return new Walked(run, end);
      }
    }
  }

  private static Result compare(Walked one, Walked other, Type result, Questions questions) {
    Run old = one.run();
    Run changed = other.run();
    TermContext terms = old.terms;
    int loops = Math.max(old.loops.size(), changed.loops.size());
    boolean opaque = old.hasOpaqueCallees || changed.hasOpaqueCallees;
    boolean recurses = old.recurses || changed.recurses;
    Predicate<Method> helps =
        it ->
            it.inlines()
                ? opaque || (it.bound() > 0 && (loops > 0 || recurses))
                : it.loop() > 0
                    ? loops > 1
                    : loops > 0 || (recurses && it.oldAhead() && !it.newAhead());
    Invariants invariants =
        new Invariants(
            old,
            Stream.of(one, other)
                .flatMap(it -> it.run().relevant(it.end()).stream())
                .collect(Collectors.toSet()),
            questions);
    boolean paired = invariants.pair(changed);
    Term given = terms.and(paired ? invariants.facts() : terms.bool(true), old.defined());
    Term beyond = terms.or(old.beyondBound, changed.beyondBound);
    Term within = terms.and(given, terms.not(beyond));
    Optional<String> obstacle =
        Stream.of(old, changed)
            .flatMap(it -> it.unknown.entrySet().stream())
            .filter(it -> !questions.refutesQuickly(terms.and(given, it.getValue())))
            .findFirst()
            .flatMap(it -> unsupported(it.getKey()))
            .or(() -> old.uncertainFloat.or(() -> changed.uncertainFloat))
            .or(() -> paired ? Optional.empty() : Optional.of("its loops do not run in step"))
            .or(
                () ->
                    difference(
                        old,
                        terms.and(
                            within,
                            terms.not(terms.and(invariants.inStep(), agree(one, other, result)))),
                        questions,
                        loops > 0
                            ? "no invariant of its loops was found"
                            : "the versions may differ for some state of memory or behaviour of"
                                + " callees"))
            .or(
                () ->
                    questions.obstacle(
                        terms.and(
                            within,
                            terms.or(
                                added(terms, old.faults, changed.faults),
                                terms.and(
                                    terms.not(terms.any(old.flaws)),
                                    added(terms, old.flaws, changed.flaws)))),
                        "the new version may be undefined where the old one is not"))
            .or(
                () ->
                    old.defined().isFalse()
                        ? Optional.of("the old version is undefined for all inputs")
                        : Optional.empty());
    obstacle = obstacle.map(it -> questions.isLate() ? Questions.LATE : it);
    if (obstacle.isPresent() || questions.obstacle(terms.and(given, beyond), "").isEmpty()) {
      return new Result(obstacle, 0, questions.refuted, helps, questions.hasTimedOut());
    }
    int bound = old.task.method().bound();
    return new Result(
        Optional.of("its loops or recursive calls do not run in step"),
        recurses ? Math.min(bound, Paths.MAX_RECURSION) : bound,
        List.of(),
        helps,
        false);
  }

  /** Why a difference is not refuted. It names undefined arithmetic if only that allows one. */
  private static Optional<String> difference(
      Run old, Term differs, Questions questions, String ifPossible) {
    TermContext terms = old.terms;
    Optional<String> obstacle = questions.obstacle(differs, ifPossible);
    if (!obstacle.equals(Optional.of(ifPossible))
        || old.undefinedArithmetic.isEmpty()
        || !questions.refutesQuickly(
            terms.and(differs, terms.not(terms.any(List.copyOf(old.undefinedArithmetic.values())))),
            Symbols.Level.FLOATS)) {
      return obstacle;
    }
    return old.undefinedArithmetic.entrySet().stream()
        .filter(it -> !questions.refutesQuickly(terms.and(differs, it.getValue())))
        .findFirst()
        .map(it -> "the versions may differ where the old one is undefined: " + it.getKey())
        .or(() -> obstacle);
  }

  private static Term added(TermContext terms, List<Term> before, List<Term> after) {
    Set<Term> known = Set.copyOf(before);
    return terms.any(after.stream().filter(it -> !known.contains(it)).toList());
  }

  private static Term agree(Walked one, Walked other, Type type) {
    Symbols symbols = one.run().symbols;
    TermContext terms = symbols.terms;
    Word was = one.end().register(Paths.RESULT);
    Word now = other.end().register(Paths.RESULT);
    Term equal = terms.eq(was.bits(), now.bits());
    if (type instanceof Type.Float(Type.Format format)
        && (format == Type.Format.SINGLE || format == Type.Format.DOUBLE)) {
      equal =
          terms.or(
              equal,
              terms.and(
                  FloatSemantics.isNan(terms, was.bits()),
                  FloatSemantics.isNan(terms, now.bits())));
    }
    List<Term> returned =
        new ArrayList<>(List.of(terms.or(was.unset(), terms.and(terms.not(now.unset()), equal))));
    Stream.of(State.WORLD, State.MEMORY)
        .forEach(it -> returned.add(symbols.equal(one.end().cell(it), other.end().cell(it))));
    return terms.all(
        List.of(
            terms.eq(one.end().guard, other.end().guard),
            terms.eq(one.run().lastWorld, other.run().lastWorld),
            symbols.implies(one.end().guard, terms.all(returned))));
  }
}
