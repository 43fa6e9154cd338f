package org.farkas.proof.same;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.farkas.base.SourceSpan;
import org.farkas.exec.semantics.Requirement;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.Terms;
import org.farkas.ir.Type;
import org.farkas.proof.query.SmtText;
import org.jspecify.annotations.NullMarked;

/** What a walk through one version collects. Each term says on which inputs something happens. */
@NullMarked
final class Run {
  /**
   * What both walks are given.
   *
   * @param movesLocals whether the escaping locals of callees are paired with those of the function
   */
  record Task(
      Symbols symbols,
      String function,
      Method method,
      Set<String> affected,
      ChangedVariables variables,
      RenamedFunctions functions,
      boolean movesLocals,
      Effects effects,
      BooleanSupplier late) {
    /** The same in both versions for a renamed function that behaves alike. */
    String sharedName(String name) {
      return affected.contains(name) ? name : functions.names(name).getFirst();
    }
  }

  /**
   * Any one iteration of a loop. The maps have the registers and cells at its header.
   *
   * @param definedBefore that nothing undefined has happened before the loop
   */
  record Iteration(
      Term entered,
      Term definedBefore,
      Map<String, Term> first,
      Map<String, Term> head,
      Term repeats,
      Map<String, Term> next) {}

  final Task task;
  final Version version;
  final boolean old;
  final Symbols symbols;
  final TermContext terms;

  /**
   * The locals that escape, and what loops change. A walk assumes that there are no others, so it
   * is repeated until it adds none.
   */
  final Set<String> learned;

  /** In the order in which the loops start. */
  final SortedMap<Integer, Iteration> loops = new TreeMap<>();

  /** By a construct that is not supported. */
  final Map<String, Term> unknown = new LinkedHashMap<>();

  final List<Term> faults = new ArrayList<>();

  /** Undefined behaviour that programs often rely on. The versions must agree even then. */
  final List<Term> flaws = new ArrayList<>();

  /** The flaws of arithmetic, by their kinds and places. */
  final Map<String, Term> undefinedArithmetic = new LinkedHashMap<>();

  /** Why the first floating-point result that may differ in the real build may do so. */
  Optional<String> uncertainFloat = Optional.empty();

  Term beyondBound;

  /** The world in which it ends without returning, if it does. */
  Term lastWorld;

  /** The moved locals whose functions have returned, and when the first of them has. */
  final Set<Word.Area> ended = new HashSet<>();

  Term afterLocal;
  boolean hasInnerLocals;
  boolean recurses;
  boolean hasOpaqueCallees;

  Run(Task task, Version version, boolean old, Set<String> learned) {
    this.task = task;
    this.version = version;
    this.old = old;
    this.learned = learned;
    this.symbols = task.symbols();
    this.terms = symbols.terms;
    this.beyondBound = terms.bool(false);
    this.afterLocal = terms.bool(false);
    this.lastWorld = symbols.named("no end", Long.SIZE);
  }

  void require(State state, Term condition) {
    faults.add(terms.and(state.guard, terms.not(condition)));
  }

  /**
   * Called for whatever could use a pointer to a moved local. In the old version that local may
   * still exist, so the new one must do no such thing after its end.
   */
  void mayUseLocals(State state) {
    if (!old && !afterLocal.isFalse()) {
      require(state, terms.not(afterLocal));
    }
  }

  void prefer(State state, Term condition) {
    flaws.add(terms.and(state.guard, terms.not(condition)));
  }

  /** Undefined arithmetic does not stop a real program, which goes on with some result. */
  void prefer(State state, Requirement requirement, SourceSpan where) {
    prefer(state, requirement.holds());
    undefinedArithmetic.merge(
        requirement.kind().label() + " at " + where.fileAndLine(), flaws.getLast(), terms::or);
  }

  Term defined() {
    return terms.not(terms.any(faults));
  }

  /** Ends the paths on which a call does not return. */
  void stop(State state, Term when, Term world) {
    lastWorld = terms.ite(terms.and(state.guard, when), world, lastWorld);
    state.guard = terms.and(state.guard, terms.not(when));
  }

  void cut(State state) {
    beyondBound = terms.or(beyondBound, state.guard);
    state.guard = terms.bool(false);
  }

  Word word(Term bits) {
    return new Word(bits, terms.bool(false), Optional.empty());
  }

  /** The bits of a value whose area is not tracked from here on. */
  Term released(Word word) {
    word.in(Word.Kind.PRIVATE).ifPresent(it -> learned.add(it.name()));
    return word.bits();
  }

  Word choose(Term condition, Word one, Word other) {
    Term unset = symbols.choose(condition, one.unset(), other.unset());
    return one.area().equals(other.area())
        ? new Word(symbols.choose(condition, one.bits(), other.bits()), unset, one.area())
        : new Word(
            symbols.choose(condition, released(one), released(other)), unset, Optional.empty());
  }

  /** Joins two states whose guards exclude each other. */
  State merged(State one, State other) {
    State both = other.under(terms.or(one.guard, other.guard));
    one.cells.forEach(
        (name, value) ->
            both.cells.merge(
                name, value, (second, first) -> symbols.choose(one.guard, first, second)));
    one.registers.forEach(
        (index, value) ->
            both.registers.merge(
                index, value, (second, first) -> choose(one.guard, first, second)));
    return both;
  }

  /** The terms that its behaviour depends on, also through later iterations. */
  Set<Term> relevant(State end) {
    Word result = end.register(Paths.RESULT);
    List<Term> roots =
        new ArrayList<>(
            List.of(
                end.guard,
                end.cell(State.WORLD),
                end.cell(State.MEMORY),
                result.bits(),
                result.unset(),
                lastWorld,
                beyondBound));
    Stream.of(faults, flaws, unknown.values()).forEach(roots::addAll);
    Map<Term, List<Term>> sources = new HashMap<>();
    for (Iteration loop : loops.values()) {
      roots.add(loop.repeats());
      loop.head()
          .forEach(
              (name, head) -> {
                if (!head.equals(loop.first().get(name))) {
                  sources.put(
                      head,
                      Stream.of(loop.first(), loop.next())
                          .map(it -> it.getOrDefault(name, head))
                          .toList());
                }
              });
    }
    return Terms.reachable(
        roots,
        it ->
            symbols
                .applicationOf(it)
                .map(SmtText.Applied::arguments)
                .orElse(sources.getOrDefault(it, it.operands())));
  }

  int width(Type type) {
    return type instanceof Type.Aggregate all
        ? Math.max(1, all.members().stream().mapToInt(this::width).sum())
        : symbols.data.bits(type);
  }
}
