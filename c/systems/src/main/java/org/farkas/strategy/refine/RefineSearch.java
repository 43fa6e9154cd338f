package org.farkas.strategy.refine;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.farkas.base.Budget;
import org.farkas.certificate.Certificate;
import org.farkas.criteria.Target;
import org.farkas.exec.library.Surroundings;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.simplify.Simplifications;
import org.farkas.model.OpenReason;
import org.farkas.schedule.RefinementCounts;
import org.farkas.search.Blocker;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.graph.FlatUnit;
import org.farkas.search.graph.Place;
import org.farkas.search.graph.Preimage;
import org.farkas.search.graph.Questions;
import org.farkas.search.spi.Search;
import org.farkas.solve.Solver;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.source.language.Language.Trait;

/** The main loop of abstraction refinement with coarsening; see the package comment. */
public final class RefineSearch implements Search {

  /** Queries get more time only when no edge is left that needs less. */
  private static final long FIRST_MILLIS = 100, MOST_MILLIS = 25_600;

  /** More nodes of one place are not made: such predicates go round in a loop. */
  private static final int MOST_NODES = 400;

  /** After so many steps for one place another one has its turn. */
  private static final int STEPS_FOR_ONE = 60;

  private static final int STEPS_BEFORE_GROWING = 256;

  /**
   * With so many nodes of one place, splits leave a step's guard out if they can: it may only count
   * rounds.
   */
  private static final int MANY_NODES = 4;

  private final UnitTask task;
  private final Confirmer confirmer;
  private final TermContext terms = Simplifications.newContext();

  private final Solver solver;

  private final boolean coarsening;
  private Optional<Progress> progress = Optional.empty();

  /** Edges that are left alone, each with why. */
  private final Map<Model.Edge, Blocker> alone = new LinkedHashMap<>();

  private long queryMillis = FIRST_MILLIS;
  private boolean exhausted;

  private Optional<Place> focus = Optional.empty();

  /** Steps for the place in focus. */
  private int steps;

  /** Steps since a target was last decided, and how many were open then. */
  private int fruitlessSteps;

  private int openBefore;

  /** What there is once the graph is built. */
  private record Progress(
      FlatUnit unit,
      Questions questions,
      Model model,
      FrontierTests tests,
      Unreachable unreachable,
      Goals goals) {}

  public RefineSearch(UnitTask task, Confirmer confirmer, SolverStatistics statistics) {
    this(task, confirmer, statistics, true);
  }

  /** A search that never undoes a split, for comparison. */
  public static RefineSearch withoutCoarsening(
      UnitTask task, Confirmer confirmer, SolverStatistics statistics) {
    return new RefineSearch(task, confirmer, statistics, false);
  }

  private RefineSearch(
      UnitTask task, Confirmer confirmer, SolverStatistics statistics, boolean coarsening) {
    this.task = task;

    this.confirmer = confirmer;
    this.coarsening = coarsening;

    this.solver = task.solvers().open(terms, statistics);
  }

  private Progress progress(FlatUnit unit) {
    Questions questions = new Questions(unit, solver, task.budget());
    Model model = new Model(unit.graph(), coarsening);
    return new Progress(
        unit,
        questions,
        model,
        new FrontierTests(task, confirmer, unit, solver, model),
        new Unreachable(unit, questions),
        new Goals(task, confirmer, unit, Certificate.Method.REFINEMENT));
  }

  @Override
  public boolean advance(Budget budget) {
    if (!task.source().language().has(Trait.REFINEMENT)) {
      return false;
    }
    if (progress.isEmpty() && !exhausted) {
      progress =
          FlatUnit.of(
                  task.code(),
                  Surroundings.OF_TESTS,
                  task.ledger().undecided(),
                  terms,
                  task.budget())
              .map(this::progress);
      if (progress.isEmpty() && task.budget().over()) {
        return true;
      }
      exhausted = progress.isEmpty();
      if (!exhausted) {

        conclude(); // labels that no step leads to
      }
    }
    while (!exhausted && !budget.exhausted() && !task.ledger().undecided().isEmpty()) {
      step();
    }
    return !exhausted;
  }

  private void step() {
    Progress at = progress.orElseThrow();
    if (at.tests().followNext() || stalled() && grow()) {
      return;
    }

    Optional<Model.Edge> edge = frontier();
    if (edge.isEmpty()) {
      exhausted = !grow() && !retryHardEdges();
      return;
    }
    Model.Edge frontier = edge.get();
    Term after = frontier.to().predicate(terms);

    Term known = at.unreachable().known(frontier.to().place());
    if (!known.isTrue() && at.questions().refuted(terms.and(known, after), queryMillis / 4)) {
      at.model().prune(List.of(frontier.to()));
      prune();
      return;
    }
    Term before =
        terms.and(
            frontier.from().predicate(terms),
            Preimage.exact(at.unit().words(), at.unit().aliasing(), frontier.step(), after));
    Term possible = terms.and(at.unreachable().known(frontier.from().place()), before);
    if (at.questions().refuted(possible, queryMillis / 4)) {
      frontier.from().disconnect(frontier.step(), frontier.to());
      if (!at.model().comesFromCovered(frontier.to())) {
        prune();
      }
      return;
    }
    Optional<Blocker> blocker = at.tests().tryToGenerate(frontier, before, queryMillis);
    if (blocker.isPresent()) {
      alone.put(frontier, blocker.get());
    } else if (!at.tests().reached(frontier.to())) {
      refine(frontier, after);
    }
  }

  /** An edge on a way to one place that is looked for: the same one for a while. */
  private Optional<Model.Edge> frontier() {
    List<Place> places = new ArrayList<>(progress.orElseThrow().goals().wanted());
    int last = focus.map(places::indexOf).orElse(-1);
    if (last >= 0) {
      Collections.rotate(places, -(steps++ < STEPS_FOR_ONE ? last : last + 1));
    }
    for (Place place : places) {
      Optional<Model.Edge> edge =
          progress.orElseThrow().model().frontier(List.of(place), each -> !alone.containsKey(each));
      if (edge.isPresent()) {
        if (!focus.equals(Optional.of(place))) {
          focus = Optional.of(place);
          steps = 0;
        } else if (steps > STEPS_FOR_ONE) {
          steps = 0; // there is no other
        }
        return edge;
      }
    }
    return Optional.empty();
  }

  /** Splits an edge's start by the weakest precondition of what lies behind it. */
  private void refine(Model.Edge edge, Term after) {
    Progress at = progress.orElseThrow();
    int nodes = at.model().at(edge.from().place()).size();
    if (nodes >= MOST_NODES) {
      alone.put(edge, edge.blocker(new OpenReason.OutOfBudget("refinement does not converge")));
      return;
    }

    Visit visit = edge.from().visits.getLast();
    Preimage.Result result =
        Preimage.along(
            at.unit().words(),
            at.unit().aliasing(),
            edge.step(),
            after,
            at.tests().runs().numbers(visit));
    // Whatever contains all states that take the edge will do. Where the run does not come to the
    // goal even without the step's guard, the guard only says how far the loops have got.
    Term not = terms.not(result.alpha());
    Term goal = terms.or(not, result.goal());
    Term exact = terms.or(not, terms.and(result.guard(), result.goal()));
    Optional<Term> keeps =
        parting(visit, nodes < MANY_NODES ? List.of(goal, exact) : List.of(exact, goal));
    if (keeps.isEmpty()) {
      String why = "an unknown value";
      alone.put(edge, edge.blocker(new OpenReason.Approximation(why)));
      return;
    }
    List<Visit> visits = List.copyOf(edge.from().visits);
    List<Node> halves = at.model().split(edge, keeps.get());
    for (Visit each : visits) {
      Optional<Boolean> side = at.tests().runs().holds(each, keeps.get());
      side.ifPresent(yes -> halves.get(yes ? 0 : 1).visit(each, visits.size()));
    }
  }

  /** The first of some predicates that is known, and does not hold on a run. */
  private Optional<Term> parting(Visit visit, List<Term> predicates) {
    return predicates.stream()
        .filter(progress.orElseThrow().unit().words()::lasting)
        .filter(each -> !progress.orElseThrow().tests().runs().holds(visit, each).orElse(true))
        .findFirst();
  }

  /** Drops what no way leads to any more. */
  private void prune() {
    Progress at = progress.orElseThrow();
    Set<Node> gone = at.model().unreachable();
    if (gone.isEmpty()) {
      return;
    }
    boolean shown = gone.stream().noneMatch(n -> n.covered) && at.unreachable().show(gone);
    at.model().prune(gone);
    if (shown) {
      conclude();
    }
  }

  private void conclude() {
    Progress at = progress.orElseThrow();
    at.goals().conclude(at.unreachable()::whole);
  }

  private boolean retryHardEdges() {
    if (queryMillis >= MOST_MILLIS || !progress.orElseThrow().tests().takeTimeouts()) {
      return false;
    }
    queryMillis *= 4;
    alone.clear();
    return true;
  }

  /** Goes on over larger inputs; false if that cannot help. */
  private boolean grow() {
    boolean grown = progress.orElseThrow().tests().grow();
    if (grown) {
      alone.clear();
    }
    return grown;
  }

  /** Splitting has no end either where the arrays are too short for what a target needs. */
  private boolean stalled() {
    int open = task.ledger().undecided().size();
    fruitlessSteps = open == openBefore ? fruitlessSteps + 1 : 0;
    openBefore = open;
    return fruitlessSteps >= STEPS_BEFORE_GROWING && Integer.bitCount(fruitlessSteps) == 1;
  }

  @Override
  public void explainOpenTargets() {
    Goals.explain(task, this::reason);
  }

  private Blocker reason(Target target) {
    if (progress.isEmpty() && !exhausted && task.source().language().has(Trait.REFINEMENT)) {
      return Blocker.everywhere(new OpenReason.OutOfBudget("time ran out before refinement"));
    }
    if (progress.isEmpty()) {
      return Blocker.everywhere(
          new OpenReason.Unsupported(
              "refinement does not support a function of this size, or this target machine"));
    }
    Progress at = progress.get();
    Optional<Place.Left> left =
        at.goals().leftBefore(target).filter(each -> !at.unreachable().whole(each)).findFirst();
    if (left.isPresent()) {
      return left.get().blocker();
    }
    if (!exhausted) {
      return Blocker.everywhere(new OpenReason.OutOfBudget("time ran out during refinement"));
    }
    if (confirmer.holdsInReserve(target)) {
      return Blocker.everywhere(
          new OpenReason.UndefinedBehaviour("only runs that fault are known to reach it"));
    }
    return at.model()
        .frontier(List.of(new Place.Label(target)), _ -> true)
        .map(alone::get)
        .orElseGet(
            () ->
                Blocker.everywhere(
                    new OpenReason.SolverUnknown(
                        "it is unreachable in the abstraction, but no proof could be built")));
  }

  @Override
  public List<Certificate> certificates() {
    return progress
        .map(at -> at.goals().certificates(at.unreachable().invariant()))
        .orElse(List.of());
  }

  @Override
  public Optional<RefinementCounts> refinement() {
    return progress.map(each -> each.model().statistics().counts(each.unit().graph().size()));
  }

  @Override
  public long states() {
    return progress.map(each -> (long) each.model().statistics().largest).orElse(0L);
  }

  @Override
  public long instructions() {
    return progress.map(each -> each.tests().runs().instructions()).orElse(0L);
  }

  @Override
  public void close() {
    solver.close();
  }
}
