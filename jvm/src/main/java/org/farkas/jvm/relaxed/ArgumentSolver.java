package org.farkas.jvm.relaxed;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.farkas.base.Budget;
import org.farkas.base.WorkLimit;
import org.farkas.expr.Bits;
import org.farkas.expr.Operator;
import org.farkas.expr.Rewriting;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.eval.Assignment;
import org.farkas.expr.eval.Evaluator;
import org.farkas.expr.simplify.Simplifications;
import org.farkas.jvm.relaxed.RelaxedMethod.Decision;
import org.farkas.jvm.relaxed.RelaxedMethod.Occurrence;
import org.farkas.solve.cp.ConstraintModel;
import org.farkas.solve.cp.DecisionGraph;
import org.jspecify.annotations.NullMarked;

/**
 * One query for arguments that take a branch in the relaxed model.
 *
 * <p>{@link ConstraintModel} prefers values near zero and has domains of at most 32 bits. So its
 * variables are offsets from given start values: other start values give other solutions, also at
 * the ends of the range of {@code long}.
 */
@NullMarked
public final class ArgumentSolver {
  private static final long QUERY_MILLIS = 50;
  private static final int MAX_FAILURES = 200;

  /** Building a Choco model cannot be interrupted, so its size is limited. */
  private static final int MAX_TERMS = 2_000;

  private static final long TERM_NANOS = 3_000;
  private static final long MODEL_NANOS = 200_000;

  private final RelaxedMethod method;
  private final RandomGenerator random;

  /** The terms of the query; the method's own context would grow with each. */
  private final TermContext terms = Simplifications.newContext();

  private final Map<Parameter, Term> arguments = new HashMap<>();
  private final Map<Term, Term> replacements = new HashMap<>();
  private final Rewriting rewriting =
      new Rewriting(
          terms,
          variable -> replacements.computeIfAbsent(variable, this::copy),
          term ->
              term.isConstant()
                  ? Optional.of(terms.constant(term.widthBits(), term.bigValue()))
                  : Optional.empty());

  /**
   * Prepares a query.
   *
   * @param start a value for each parameter of the model
   * @param free the parameters that the solver may change
   */
  public ArgumentSolver(
      RelaxedMethod method,
      Map<Parameter, Long> start,
      Collection<Parameter> free,
      RandomGenerator random) {
    this.method = method;
    this.random = random;
    for (Parameter each : method.parameters()) {
      Term variable = each.variable();
      Term value = terms.constant(variable.widthBits(), Objects.requireNonNull(start.get(each)));
      Term argument = free.contains(each) ? terms.make(Operator.ADD, copy(variable), value) : value;
      arguments.put(each, argument);
      replacements.put(variable, argument);
    }
  }

  private Term copy(Term variable) {
    return terms.variable(variable.name(), variable.widthBits(), Term.VariableKind.INPUT);
  }

  /**
   * Finds arguments for up to {@code paths} different paths through a branch. An empty result
   * proves nothing: domains and work are limited.
   */
  public List<Map<Parameter, Long>> solve(List<Integer> edges, int paths, Budget budget) {
    List<Occurrence> goals = method.occurrences(edges);
    Term taken = terms.any(goals.stream().map(each -> rewriting.of(each.taken())).toList());
    Optional<DecisionGraph> graph =
        taken.isFalse() ? Optional.empty() : Optional.of(graph(goals, taken));
    budget.spend(TERM_NANOS * terms.size());
    Optional<ConstraintModel> model =
        graph.filter(_ -> terms.size() <= MAX_TERMS).map(each -> new ConstraintModel(each, budget));
    WorkLimit limit = budget.work(QUERY_MILLIS);
    List<Map<Parameter, Long>> found = new ArrayList<>();
    while (model.isPresent()) {
      budget.spend(MODEL_NANOS);
      while (found.size() < paths) {
        Optional<ConstraintModel.Solution> solution =
            model.get().solve(goalEdge(), false, MAX_FAILURES, limit);
        if (solution.isEmpty()) {
          break;
        }
        found.add(values(solution.get().inputs()));
      }
      model = found.isEmpty() && !limit.passed() ? model.get().wider() : Optional.empty();
    }
    return found.stream().distinct().toList();
  }

  private int goalEdge() {
    return Decision.edge(method.decisions().size(), true);
  }

  /** The decisions that can come before the goals, and a last one that holds if one is taken. */
  private DecisionGraph graph(List<Occurrence> goals, Term taken) {
    Set<Integer> last = new TreeSet<>();
    goals.forEach(each -> last.addAll(each.after()));
    BitSet needed = new BitSet();
    mark(needed, last);
    for (int at = needed.length() - 1; at >= 0; at = needed.previousSetBit(at - 1)) {
      mark(needed, method.decisions().get(at).after());
    }
    List<DecisionGraph.Node> nodes = new ArrayList<>();
    for (int at : needed.stream().toArray()) {
      Decision each = method.decisions().get(at);
      nodes.add(node(at, each.after(), rewriting.of(each.reached()), rewriting.of(each.holds())));
    }
    nodes.add(node(method.decisions().size(), last, taken, terms.bool(true)));
    return new DecisionGraph(List.of(), nodes, terms.bool(true));
  }

  private static void mark(BitSet decisions, Set<Integer> edges) {
    edges.stream()
        .filter(edge -> edge != SymbolicState.ENTRY)
        .forEach(edge -> decisions.set(Decision.ofEdge(edge)));
  }

  /** The search tries false before true, so naming the outcomes at random varies the path. */
  private DecisionGraph.Node node(int number, Set<Integer> after, Term reached, Term holds) {
    Set<Integer> edges = new TreeSet<>(after);
    boolean first = edges.remove(SymbolicState.ENTRY);
    boolean outcome = random.nextBoolean();
    return new DecisionGraph.Node(
        edges,
        first,
        List.of(
            new DecisionGraph.Edge(
                Decision.edge(number, true), terms.and(reached, holds), outcome, List.of()),
            new DecisionGraph.Edge(
                Decision.edge(number, false),
                terms.and(reached, terms.not(holds)),
                !outcome,
                List.of())));
  }

  private Map<Parameter, Long> values(Assignment offsets) {
    Evaluator evaluator = new Evaluator(offsets);
    Map<Parameter, Long> values = new HashMap<>();
    arguments.forEach(
        (each, term) -> values.put(each, Bits.signed(evaluator.narrow(term), term.widthBits())));
    return values;
  }
}
