package org.farkas.strategy.evolve;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.farkas.base.WorkLimit;
import org.farkas.criteria.Target;
import org.farkas.evolve.fitness.Breeder;
import org.farkas.evolve.fitness.Gene;
import org.farkas.evolve.fitness.Hybrid;
import org.farkas.exec.machine.InputModels;
import org.farkas.expr.Rewriting;
import org.farkas.expr.eval.Assignment;
import org.farkas.search.UnitTask;
import org.farkas.search.unrolled.DecisionGraphs;
import org.farkas.search.unrolled.UnrolledUnit;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.solve.cp.ConstraintModel;
import org.farkas.solve.cp.DecisionGraph;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The hybrids of CSB-STDG: solutions of the relaxed constraint model become candidates (CPG), and
 * the model chooses one gene while the others are fixed (CEO).
 */
@NullMarked
final class ConstraintBreeder implements Breeder, AutoCloseable {
  private static final int ITERATIONS = 2;
  private static final int MAX_TERMS = 30_000;
  private static final int SOLUTIONS = 4;
  private static final long SOLVER_MILLIS = 100;
  private static final int MAX_FAILURES = 400;

  private final UnitTask task;
  private final Genome genome;
  private final RandomBreeder fallback;
  private final Hybrid hybrid;
  private final UnrolledUnit unit;
  private final List<Integer> edges;
  private final SolverStatistics statistics;
  private @Nullable ConstraintModel model;

  ConstraintBreeder(
      UnitTask task,
      Target target,
      Genome genome,
      RandomBreeder fallback,
      Hybrid hybrid,
      SolverStatistics statistics) {
    this.task = task;
    this.genome = genome;
    this.fallback = fallback;
    this.hybrid = hybrid;
    this.statistics = statistics;
    this.unit = new UnrolledUnit(task, genome.base().layout(), false, ITERATIONS, true, statistics);
    boolean usable =
        unit.build(task.budget().slice(5 * SOLVER_MILLIS)) && unit.terms().size() <= MAX_TERMS;
    this.edges =
        IntStream.range(0, usable ? unit.outcomes().size() : 0)
            .filter(
                edge ->
                    task.ledger().satisfiedBy(unit.outcomes().get(edge).shown()).contains(target))
            .boxed()
            .toList();
  }

  /** Each solution follows another path; the rest of the population varies them or is random. */
  @Override
  public List<long[]> population(int size, RandomGenerator random) {
    List<long[]> solutions = new ArrayList<>();
    if (hybrid.populates() && !edges.isEmpty()) {
      model = model == null ? new ConstraintModel(DecisionGraphs.of(unit), task.budget()) : model;
      for (int i = 0; i < Math.min(size, SOLUTIONS); i++) {
        solve(model, edges.get(random.nextInt(edges.size())))
            .ifPresent(each -> solutions.add(genome.read(unit.inputs(each))));
      }
      model = solutions.isEmpty() ? model.wider().orElse(model) : model;
    }
    List<long[]> all = new ArrayList<>(solutions);
    while (!solutions.isEmpty() && all.size() < size / 2) {
      all.add(fallback.mutated(solutions.get(random.nextInt(solutions.size())), random));
    }
    all.addAll(fallback.population(size - all.size(), random));
    return all;
  }

  @Override
  public Optional<long[]> solved(long[] candidate, int gene) {
    if (!hybrid.mutates() || edges.isEmpty()) {
      return Optional.empty();
    }
    Assignment given = InputModels.of(unit.terms(), genome.test(candidate));
    long[] changed = candidate.clone();
    Gene domain = genome.genes().get(gene);
    changed[gene] = candidate[gene] == domain.least() ? domain.greatest() : domain.least();
    Assignment other = InputModels.of(unit.terms(), genome.test(changed));
    Rewriting fixed =
        new Rewriting(
            unit.terms(),
            variable ->
                given.mentions(variable) && given.value(variable).equals(other.value(variable))
                    ? unit.terms().constant(variable.widthBits(), given.value(variable))
                    : variable);
    ConstraintModel narrow =
        new ConstraintModel(rewritten(DecisionGraphs.of(unit), fixed), task.budget());
    return solve(narrow, edges.getFirst())
        .or(() -> narrow.wider().flatMap(wider -> solve(wider, edges.getFirst())))
        .map(
            solution -> {
              changed[gene] = genome.read(unit.inputs(given.overriddenBy(solution)))[gene];
              return changed;
            });
  }

  private static DecisionGraph rewritten(DecisionGraph graph, Rewriting rewriting) {
    List<DecisionGraph.Node> nodes = new ArrayList<>();
    for (DecisionGraph.Node node : graph.nodes()) {
      nodes.add(
          new DecisionGraph.Node(
              node.after(),
              node.first(),
              node.edges().stream()
                  .map(
                      edge ->
                          new DecisionGraph.Edge(
                              edge.number(),
                              rewriting.of(edge.taken()),
                              edge.outcome(),
                              edge.clauses()))
                  .toList()));
    }
    return new DecisionGraph(
        graph.entry().stream().map(rewriting::of).toList(), nodes, rewriting.of(graph.returns()));
  }

  private Optional<Assignment> solve(ConstraintModel program, int edge) {
    WorkLimit limit = task.budget().work(SOLVER_MILLIS);
    Optional<ConstraintModel.Solution> found = program.solve(edge, false, MAX_FAILURES, limit);
    statistics.query(limit.spentNanos());
    return found.map(ConstraintModel.Solution::inputs);
  }

  @Override
  public void close() {
    unit.close();
  }
}
