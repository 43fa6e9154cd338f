package org.farkas.strategy.refine;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import org.farkas.exec.machine.Alternative;
import org.farkas.exec.machine.InputModels;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.machine.PathConstraint;
import org.farkas.exec.machine.PathEnd;
import org.farkas.exec.machine.State;
import org.farkas.exec.machine.StepResult;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.eval.Assignment;
import org.farkas.expr.eval.Evaluator;
import org.farkas.model.Assumption;
import org.farkas.model.OpenReason;
import org.farkas.search.Blocker;
import org.farkas.search.Candidate;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.entry.FirstGuess;
import org.farkas.search.entry.GuessGrowth;
import org.farkas.search.entry.UnitEntrance;
import org.farkas.search.graph.FlatUnit;
import org.farkas.search.graph.Place;
import org.farkas.solve.Answer;
import org.farkas.solve.Query;
import org.farkas.solve.Solver;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ShapeGuess;

/**
 * The tests of a refinement: which nodes of the model they cover, and new ones for its frontier.
 */
final class FrontierTests {
  private static final long TEST_MILLIS = 4_000;

  /** The counted work of evaluating one predicate in one state. */
  private static final long PREDICATE_NANOS = 25_000;

  private static final long MENDING_MILLIS = 1_000;

  /** Other ways that are tried behind an edge. */
  private static final int MOST_MENDING = 40;

  private final UnitTask task;
  private final Confirmer confirmer;
  private final TermContext terms;
  private final Solver solver;
  private final Model model;
  private final Machine machine;
  private final Runs runs;
  private final Map<InputLayout, UnitEntrance> entrances = new HashMap<>();

  /** Bounds that runs met since the guess was made. */
  private final SequencedSet<Assumption> bounds = new LinkedHashSet<>();

  /** Inputs to be followed over the guessed layout; the solver mends what does not fit it. */
  private final Deque<Assignment> waiting = new ArrayDeque<>(List.of(Assignment.EMPTY));

  private ShapeGuess guess;
  private InputLayout layout;
  private int candidatesSeen;
  private boolean timeouts;

  FrontierTests(UnitTask task, Confirmer confirmer, FlatUnit unit, Solver solver, Model model) {
    this.task = task;
    this.confirmer = confirmer;
    this.terms = unit.words().terms();
    this.solver = solver;
    this.model = model;
    this.machine = task.machine(terms);
    this.runs = new Runs(machine, unit);
    use(FirstGuess.of(task).withFaithfulStubs(false));
  }

  private void use(ShapeGuess next) {
    guess = next;
    layout = task.layout(guess);
  }

  /** Whether a query has had no answer since the last call. */
  boolean takeTimeouts() {
    boolean any = timeouts;
    timeouts = false;
    return any;
  }

  Runs runs() {
    return runs;
  }

  /** Follows a run that the model does not know yet, whoever found it; false if there is none. */
  boolean followNext() {
    if (!waiting.isEmpty()) {
      Assignment wanted = waiting.remove();
      UnitEntrance entrance = entrance(layout);
      List<Term> fit = PathConstraint.terms(entrance.at(Assignment.EMPTY).pathCondition());
      if (new Evaluator(wanted).holdAll(fit)) {
        test(entrance, wanted);
      } else if (solver.check(new Query(fit, task.budget().work(TEST_MILLIS)))
          instanceof Answer.Sat sat) {
        test(entrance, wanted.overriddenBy(sat.model()));
      }
      return true;
    }
    List<Candidate> candidates = confirmer.candidates();
    if (candidatesSeen == candidates.size()) {
      return false;
    }
    InputVector inputs = candidates.get(candidatesSeen++).inputs();
    follow(entrance(inputs.layout()), InputModels.of(terms, inputs));
    return true;
  }

  private UnitEntrance entrance(InputLayout over) {
    return entrances.computeIfAbsent(
        over, _ -> UnitEntrance.of(task, machine, over, guess.sharing(), terms, solver));
  }

  /** Follows a run, and notes which nodes it covers. */
  private Runs.Course follow(UnitEntrance entrance, Assignment inputs) {
    Set<Node> newly = new LinkedHashSet<>();
    Runs.Course course =
        runs.follow(
            entrance.at(inputs),
            entrance,
            task.budget(),
            (place, visit) -> {
              for (Node node : model.at(place)) {
                if (node.wants(visit, model.keptVisits()) && holds(node, visit)) {
                  if (!node.covered) {
                    newly.add(node);
                  }
                  node.visit(visit, model.keptVisits());
                }
              }
            });
    if (course.end().orElse(null) instanceof PathEnd.Bound bound) {
      bounds.add(bound.assumption());
    }
    model.coarsen(newly);
    return course;
  }

  private boolean holds(Node node, Visit visit) {
    task.budget().spend(PREDICATE_NANOS);
    return runs.holds(visit, node.predicate(terms)).orElse(false);
  }

  /** Follows a run, and makes a test of it if it is worth one. */
  private Runs.Course test(UnitEntrance entrance, Assignment inputs) {
    Runs.Course course = follow(entrance, inputs);
    boolean upToDate = candidatesSeen == confirmer.candidates().size();
    if (confirmer.confirm(course.state().inputs(inputs)) && upToDate) {
      candidatesSeen++; // followed already
    }
    return course;
  }

  /** Whether a run has come to a node, or a test covers its label. */
  boolean reached(Node node) {
    return node.covered
        || node.place() instanceof Place.Label label && task.ledger().covered(label.target());
  }

  /**
   * Looks for a test along runs that cover an edge's start.
   *
   * @param before when the edge is taken
   * @return why the edge is to be left alone; empty if a test was found, or there is none along
   *     these runs
   */
  Optional<Blocker> tryToGenerate(Model.Edge edge, Term before, long millis) {
    List<Visit> visits = edge.from().visits;
    Optional<Blocker> blocker = Optional.empty();
    // The shortest run has used up least of its arrays; a longer one may have come further.
    for (Visit visit : new LinkedHashSet<>(List.of(visits.getFirst(), visits.getLast()))) {
      Term taken = terms.all(runs.there(visit, before));
      switch (extended(visit.state().pathCondition(), visit.state().model(), taken, millis)) {
        case Answer.Unsat _ -> {}
        case Answer.Unknown unknown -> {
          timeouts = true;
          blocker = Optional.of(edge.blocker(new OpenReason.SolverUnknown(unknown.detail())));
        }
        case Answer.Sat(Assignment inputs) -> {
          Runs.Course last = mend(edge, visit, test(visit.entrance(), inputs));
          if (reached(edge.to()) || takenByTheMachine(edge, visit)) {
            return Optional.empty();
          }
          blocker =
              Optional.of(
                  last.clean()
                      ? edge.blocker(
                          new OpenReason.SolverUnknown(
                              "the abstraction is too coarse to give inputs that reach it"))
                      : edge.blocker(
                          new OpenReason.UndefinedBehaviour(
                              "the candidate tests fault or do not terminate")));
        }
      }
    }
    return blocker;
  }

  /**
   * What the graph takes for unknown may be an input to the machine, as a stub's result is: tries
   * the other sides of the branches that the machine meets in the edge's step.
   */
  private boolean takenByTheMachine(Model.Edge edge, Visit visit) {
    State state = visit.state().copy();
    while (!reached(edge.to()) && machine.runToBlock(state) instanceof StepResult.Forked forked) {
      for (Alternative side : forked.alternatives()) {
        if (side.kind() == Alternative.Kind.BRANCH
            && taking(side) instanceof Answer.Sat(Assignment inputs)) {
          mend(edge, visit, test(visit.entrance(), inputs));
        }
      }
    }
    return reached(edge.to());
  }

  private Answer taking(Alternative side) {
    return extended(side.pathCondition(), side.model(), side.constraint(), MENDING_MILLIS);
  }

  /** Whether a path, which some inputs take, can go on under one more condition. */
  private Answer extended(
      List<PathConstraint> path, Assignment inputs, Term condition, long millis) {
    List<Term> asked = PathConstraint.terms(path);
    asked.add(condition);
    Answer answer = solver.check(new Query(asked, Optional.of(inputs), task.budget().work(millis)));
    return answer instanceof Answer.Sat(Assignment found)
        ? new Answer.Sat(SmallInputs.of(found, inputs, asked))
        : answer;
  }

  /**
   * Where a run takes an edge but goes wrong later: looks for one that goes another way behind it,
   * as late as possible.
   *
   * @return the last run
   */
  private Runs.Course mend(Model.Edge edge, Visit visit, Runs.Course course) {
    Runs.Course last = course;
    for (int i = 0; i < MOST_MENDING; i++) {
      boolean done =
          last.clean()
              || edge.to().place() instanceof Place.Label && reached(edge.to())
              || task.ledger().undecided().isEmpty();
      Optional<Assignment> other = done ? Optional.empty() : otherEnd(visit, last);
      if (other.isEmpty()) {
        return last;
      }
      last = test(visit.entrance(), other.get());
    }
    return last;
  }

  private Optional<Assignment> otherEnd(Visit visit, Runs.Course course) {
    int least = visit.state().pathCondition().size() + 1;
    for (Alternative side : course.sides().reversed()) {
      if (side.pathCondition().size() < least || task.budget().exhausted()) {
        return Optional.empty();
      }
      if (taking(side) instanceof Answer.Sat(Assignment inputs)) {
        return Optional.of(inputs);
      }
    }
    return Optional.empty();
  }

  /**
   * Goes on over larger inputs, on which the tests so far are run again; false if that is no help.
   */
  boolean grow() {
    Optional<ShapeGuess> grown = GuessGrowth.grown(guess, layout, bounds);
    bounds.clear();
    if (grown.isPresent()) {
      use(grown.get());
      model.forgetRuns();
      waiting.add(Assignment.EMPTY);
      confirmer.candidates().forEach(each -> waiting.add(InputModels.of(terms, each.inputs())));
    }
    return grown.isPresent();
  }
}
