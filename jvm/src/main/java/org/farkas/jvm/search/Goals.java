package org.farkas.jvm.search;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntPredicate;
import org.farkas.base.Reachable;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.classes.Goal;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Operation;
import org.jspecify.annotations.NullMarked;

/**
 * The numbered goals of a search: those of the unit, and then one for each accessible method, to be
 * called directly and to return.
 */
@NullMarked
public final class Goals {
  private final Catalog catalog;
  private final List<Goal> ofUnit;
  private final List<Operation> calls;
  private final Map<Operation, Integer> byCall = new HashMap<>();
  private final Map<Integer, List<Integer>> byProbe = new HashMap<>();
  private final Map<Integer, List<Integer>> byEdge = new HashMap<>();
  private final boolean exceptions;
  private final List<List<Integer>> parents = new ArrayList<>();
  private final BitSet targets = new BitSet();
  private final BitSet labels = new BitSet();

  /** Rows, and the labels of other criteria. They need no tests. */
  private final BitSet unwanted = new BitSet();

  private boolean gap;

  /** The goals of a unit; with {@code exceptions}, its exceptional exits are targets too. */
  public Goals(Catalog catalog, boolean exceptions) {
    this(
        catalog,
        exceptions,
        i ->
            switch (catalog.unit().goals().get(i).kind()) {
              case JUMP, CASE -> true;
              case THROW, ESCAPE -> exceptions;
              default -> false;
            });
  }

  /** The same with chosen targets. */
  public Goals(Catalog catalog, boolean exceptions, IntPredicate isTarget) {
    this.catalog = catalog;
    this.exceptions = exceptions;
    this.ofUnit = catalog.unit().goals();
    this.calls = catalog.entryPoints().all();
    calls.forEach(each -> byCall.put(each, ofUnit.size() + byCall.size()));
    for (int i = 0; i < ofUnit.size(); i++) {
      int number = i;
      Goal goal = ofUnit.get(i);
      goal.probes().stream()
          .forEach(probe -> byProbe.computeIfAbsent(probe, _ -> new ArrayList<>()).add(number));
      if (goal.isBranch() || goal.isFailure()) {
        goal.edges()
            .forEach(edge -> byEdge.computeIfAbsent(edge, _ -> new ArrayList<>()).add(number));
      }
      targets.set(i, isTarget.test(i));
      unwanted.set(i, goal.isOfSource() && !targets.get(i));
      labels.set(i, goal.kind() == Goal.Kind.LABEL);
    }
    ofUnit.forEach(
        goal ->
            parents.add(
                goal.guards().stream().flatMap(edge -> onEdge(edge).stream()).distinct().toList()));
  }

  /**
   * The goals of a unit whose other targets have tests. The calls of methods may be targets too.
   */
  public Goals only(BitSet missed) {
    Goals goals = new Goals(catalog, exceptions, missed::get);
    goals.targets.or(missed);
    goals.gap = true;
    return goals;
  }

  /** Whether the suite adds to existing tests, so that it needs tests only for its targets. */
  public boolean isGap() {
    return gap;
  }

  /** Whether exceptional exits are targets. */
  public boolean exceptions() {
    return exceptions;
  }

  public int size() {
    return ofUnit.size() + calls.size();
  }

  /** The goals that are targets of the ledger. */
  public BitSet targets() {
    return targets;
  }

  /** The goals that a test may be able to reach. */
  BitSet searchable() {
    BitSet all = new BitSet();
    for (int i = 0; i < size(); i++) {
      MethodFacts method = method(i);
      all.set(
          i,
          !unwanted.get(i)
              && !catalog.entryPoints().nearest(method).isEmpty()
              && (exceptions || !isEscape(i))
              && ofUnit(i)
                  .filter(
                      each ->
                          each.isConstant()
                              || each.kind() == Goal.Kind.UNMATCHED
                              || each.isDefaultOfFullSwitch(catalog.unit().classPath()))
                  .isEmpty());
    }
    if (gap) {
      // The branches that lead to a goal guide the search for it.
      BitSet wanted = new BitSet();
      Reachable.fromAll(targets.stream().boxed().toList(), goal -> parents(goal).stream())
          .forEach(wanted::set);
      // Any call of the class runs its static initialiser.
      if (targets.stream()
          .mapToObj(this::method)
          .anyMatch(catalog.entryPoints()::runsAtInitialisation)) {
        wanted.set(ofUnit.size(), size());
      }
      all.and(wanted);
    }
    return all;
  }

  public Optional<Goal> ofUnit(int goal) {
    return goal < ofUnit.size() ? Optional.of(ofUnit.get(goal)) : Optional.empty();
  }

  /** Whether only an exception covers it. */
  boolean isEscape(int goal) {
    return goal < ofUnit.size() && ofUnit.get(goal).isFailure();
  }

  public MethodFacts method(int goal) {
    return goal < ofUnit.size()
        ? ofUnit.get(goal).method()
        : catalog.entryPoints().body(calls.get(goal - ofUnit.size())).orElseThrow();
  }

  List<Integer> parents(int goal) {
    return goal < ofUnit.size() ? parents.get(goal) : List.of();
  }

  List<Integer> onEdge(int edge) {
    return byEdge.getOrDefault(edge, List.of());
  }

  /** The first comparison of a run on an edge of a goal. */
  Optional<Messages.Comparison> comparison(Candidate run, int goal) {
    if (labels.get(goal) && run.result() != null) {
      return new PathDistances(run.result()).obstacle(ofUnit.get(goal));
    }
    return Optional.ofNullable(run.result()).stream()
        .flatMap(result -> result.comparisons().stream())
        .filter(each -> onEdge(each.edge()).contains(goal))
        .findFirst();
  }

  /** How close a run has come to the labels among some goals. */
  Map<Integer, Double> labelDistances(Messages.Result result, BitSet open) {
    Map<Integer, Double> distances = new HashMap<>();
    if (labels.intersects(open)) {
      PathDistances run = new PathDistances(result);
      open.stream()
          .filter(labels::get)
          .forEach(goal -> run.to(ofUnit.get(goal)).ifPresent(it -> distances.put(goal, it)));
    }
    return distances;
  }

  /** The goals of the unit that a run covers, and that deserve a test. */
  public BitSet coveredBy(Messages.Result result) {
    BitSet covered = shownBy(result);
    covered.andNot(unwanted);
    return covered;
  }

  /** All that it covers, as the ledger needs them. */
  public BitSet shownBy(Messages.Result result) {
    BitSet covered = new BitSet();
    result.probes().stream()
        .forEach(probe -> byProbe.getOrDefault(probe, List.of()).forEach(covered::set));
    result.faults().stream().forEach(edge -> onEdge(edge).forEach(covered::set));
    return covered;
  }

  /** The goal of calling an operation directly. */
  public OptionalInt ofCall(Operation operation) {
    Integer goal = byCall.get(operation);
    return goal == null ? OptionalInt.empty() : OptionalInt.of(goal);
  }
}
