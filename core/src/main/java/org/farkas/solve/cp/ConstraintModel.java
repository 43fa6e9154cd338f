package org.farkas.solve.cp;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.chocosolver.solver.Model;
import org.chocosolver.solver.SettingsBuilder;
import org.chocosolver.solver.variables.BoolVar;
import org.chocosolver.solver.variables.IntVar;
import org.farkas.base.Budget;
import org.farkas.base.WorkLimit;
import org.farkas.expr.eval.Assignment;
import org.farkas.expr.eval.Evaluator;
import org.jspecify.annotations.NullMarked;

/**
 * The relaxed constraint program of a unit, and its three-level search. Level 1 labels the
 * decisions before the goal, level 2 the other decisions, and level 3 the inputs. Check points
 * before the search and after levels 1 and 2 skip paths that were solved or refuted earlier, so
 * each solution has a new path. For one thread.
 */
@NullMarked
public final class ConstraintModel {
  /** Small domains come first: they propagate quickly, and few results are too large for Choco. */
  private static final List<Integer> INPUT_BITS = List.of(8, 15, 22, 30, 32);

  private static final List<Integer> NODE_VALUES = List.of(-1, 1, 0);
  private static final long VARIABLE_NANOS = 20_000;
  private static final int MAX_REFUTED_PREFIXES = 2_000;
  private static final int MAX_TRIED_PATHS = 50_000;

  private final DecisionGraph graph;
  private final Budget budget;
  private final int widthIndex;
  private final TermEncoder encoder;
  private final NodeVariables nodes;
  private final BoolVar returns;
  private final List<IntVar> decisions;
  private final List<List<IntVar>> numbers;
  private final SearchTree tree;

  /** Paths with an exact solution, here or in a narrower model. */
  private final Set<String> solvedPaths;

  private final Set<String> triedPaths = new HashSet<>();
  private final List<List<Label>> refutedPrefixes = new ArrayList<>();
  private boolean gaveUp;

  private record Label(IntVar variable, int value) {}

  /**
   * Inputs for a path.
   *
   * @param exact false if they follow the path only in the relaxed model
   */
  public record Solution(Assignment inputs, boolean exact) {}

  /** Builds the model with the smallest input domains, and charges that to the budget. */
  public ConstraintModel(DecisionGraph graph, Budget budget) {
    this(graph, budget, 0, new HashSet<>());
  }

  private ConstraintModel(
      DecisionGraph graph, Budget budget, int widthIndex, Set<String> solvedPaths) {
    this.graph = graph;
    this.budget = budget;
    this.widthIndex = widthIndex;
    this.solvedPaths = solvedPaths;
    Model model = new Model(SettingsBuilder.prod().setEnableTableSubstitution(false));
    Formulas formulas = new Formulas(model);
    encoder = new TermEncoder(model, formulas, INPUT_BITS.get(widthIndex));
    graph.entry().forEach(each -> formulas.require(encoder.encode(each)));
    nodes = new NodeVariables(graph, model, formulas, encoder);
    returns = encoder.encode(graph.returns());
    decisions = nodes.all();
    numbers = List.of(encoder.inputVariables(), formulas.relaxed());
    tree = new SearchTree(model);
    budget.spend(VARIABLE_NANOS * model.getNbVars());
  }

  /** The model with the next larger input domains, if there is one. */
  public Optional<ConstraintModel> wider() {
    return encoder.narrowsInputs() && widthIndex + 1 < INPUT_BITS.size()
        ? Optional.of(new ConstraintModel(graph, budget, widthIndex + 1, solvedPaths))
        : Optional.empty();
  }

  /** Whether a search has stopped at its limit of work or of failures. */
  public boolean gaveUp() {
    return gaveUp;
  }

  /**
   * Finds inputs for a new path through an edge.
   *
   * @param mustReturn whether the run must also return within the unrolling
   * @param maxFailures of level 3, for each path
   */
  public Optional<Solution> solve(int edge, boolean mustReturn, int maxFailures, WorkLimit limit) {
    List<Solution> found = new ArrayList<>();
    List<IntVar> goal =
        mustReturn ? List.of(nodes.taken(edge), returns) : List.of(nodes.taken(edge));
    new Search(nodes.before(edge), maxFailures, limit, found::add).reach(goal);
    gaveUp |= found.isEmpty() && limit.passed();
    return found.stream().findFirst();
  }

  /**
   * Finds inputs for each new path that returns. After a solution the search backtracks directly to
   * the last decision.
   *
   * @param stop gets each solution, and says whether to stop
   */
  public void enumerate(int maxFailures, WorkLimit limit, Predicate<Solution> stop) {
    new Search(List.of(), maxFailures, limit, stop).reach(List.of(returns));
    gaveUp |= limit.passed();
  }

  /** One search. Its methods return true to end it. */
  private final class Search {
    private final List<IntVar> firstLevel;
    private final int maxFailures;
    private final WorkLimit limit;
    private final Predicate<Solution> stop;
    private final List<Label> labels = new ArrayList<>();

    Search(List<IntVar> firstLevel, int maxFailures, WorkLimit limit, Predicate<Solution> stop) {
      this.firstLevel = firstLevel;
      this.maxFailures = maxFailures;
      this.limit = limit;
      this.stop = stop;
    }

    boolean reach(List<? extends IntVar> goal) {
      if (goal.isEmpty()) {
        return checked(() -> label(firstLevel, 0, () -> checked(this::secondLevel)));
      }
      if (!enter(goal.getFirst(), 1)) {
        return false;
      }
      boolean done = reach(goal.subList(1, goal.size()));
      leave();
      return done;
    }

    /** A check point: skips the rest if an earlier search of it failed, and stores a failure. */
    private boolean checked(BooleanSupplier rest) {
      for (List<Label> prefix : refutedPrefixes) {
        if (prefix.stream().allMatch(each -> each.variable().isInstantiatedTo(each.value()))) {
          return false;
        }
      }
      boolean done = rest.getAsBoolean();
      if (!done && !limit.passed() && refutedPrefixes.size() < MAX_REFUTED_PREFIXES) {
        refutedPrefixes.add(List.copyOf(labels));
      }
      return done;
    }

    private boolean secondLevel() {
      return label(decisions, 0, this::thirdLevel);
    }

    private boolean label(List<IntVar> level, int from, BooleanSupplier next) {
      int at = from;
      while (at < level.size() && level.get(at).isInstantiated()) {
        at++;
      }
      if (at == level.size()) {
        return next.getAsBoolean();
      }
      for (int value : NODE_VALUES) {
        if (level.get(at).contains(value) && enter(level.get(at), value)) {
          boolean done = label(level, at + 1, next);
          leave();
          if (done) {
            return true;
          }
        }
      }
      return false;
    }

    private boolean thirdLevel() {
      StringBuilder text = new StringBuilder().append(returns.getLB());
      decisions.forEach(each -> text.append(each.getValue() + 1));
      String path = text.toString();
      if (solvedPaths.contains(path) || triedPaths.contains(path)) {
        return false;
      }
      InputLabelling labelling = new InputLabelling(tree, encoder, numbers, maxFailures, limit);
      Optional<Solution> found = labelling.solve().map(each -> new Solution(each, isExact(each)));
      gaveUp |= labelling.gaveUp();
      if (found.filter(Solution::exact).isPresent()) {
        solvedPaths.add(path);
      } else if (!limit.passed() && triedPaths.size() < MAX_TRIED_PATHS) {
        triedPaths.add(path);
      }
      return found.filter(stop).isPresent();
    }

    private boolean enter(IntVar variable, int value) {
      boolean entered = tree.enter(variable, value, value, limit);
      if (entered) {
        labels.add(new Label(variable, value));
      }
      return entered;
    }

    private void leave() {
      labels.removeLast();
      tree.leave();
    }
  }

  /** Whether inputs really follow the path that is labelled. */
  private boolean isExact(Assignment inputs) {
    Evaluator evaluator = new Evaluator(inputs);
    return evaluator.holdAll(graph.entry())
        && (returns.getLB() == 0 || evaluator.holds(graph.returns()))
        && graph.nodes().stream()
            .flatMap(node -> node.edges().stream())
            .allMatch(
                edge -> nodes.taken(edge.number()).getLB() == 0 || evaluator.holds(edge.taken()));
  }
}
