package org.farkas.jvm.relaxed;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.farkas.base.Budget;
import org.farkas.evolve.fitness.Branch;
import org.farkas.expr.Bits;
import org.farkas.expr.Term;
import org.farkas.expr.Terms;
import org.farkas.expr.eval.Assignment;
import org.farkas.expr.eval.Evaluator;
import org.farkas.jvm.classes.MethodCode;
import org.jspecify.annotations.NullMarked;

/**
 * The conditions of a method as terms over its parameters and fresh variables. Branches are named
 * by their edge numbers in the unit; a branch that the compiler copied has several.
 */
@NullMarked
public final class RelaxedMethod {
  private static final int TIGHTNESS_SAMPLES = 200;

  /** Tightness is estimated over the domain of the thesis, from minus this to this. */
  private static final int SAMPLE_BOUND = 20_000;

  private static final long TERM_NANOS = 100;

  private final List<Parameter> parameters;
  private final List<Decision> decisions;
  private final Map<Integer, List<Occurrence>> occurrences;

  /**
   * A two-way decision of the unrolled method.
   *
   * @param after as in {@link SymbolicState}
   */
  record Decision(Set<Integer> after, Term reached, Term holds) {
    /** The number of an edge in the decision graph. */
    static int edge(int decision, boolean outcome) {
      return 2 * decision + (outcome ? 1 : 0);
    }

    static int ofEdge(int edge) {
      return edge / 2;
    }
  }

  /** An edge of the method in given iterations of its loops. */
  record Occurrence(Set<Integer> after, Term taken, Condition condition) {}

  RelaxedMethod(
      List<Parameter> parameters,
      List<Decision> decisions,
      Map<Integer, List<Occurrence>> occurrences) {
    this.parameters = parameters;
    this.decisions = decisions;
    this.occurrences = occurrences;
  }

  /** Builds the model, and charges that to the budget. */
  public static RelaxedMethod of(MethodCode code, Budget budget) {
    return new MethodUnroller(code).unroll(budget);
  }

  public List<Parameter> parameters() {
    return parameters;
  }

  List<Decision> decisions() {
    return decisions;
  }

  List<Occurrence> occurrences(List<Integer> edges) {
    return edges.stream()
        .flatMap(each -> occurrences.getOrDefault(each, List.of()).stream())
        .toList();
  }

  /** The parameters that occur in the conditions on the paths through a branch. */
  public List<Parameter> influencing(List<Integer> edges) {
    List<Term> paths = occurrences(edges).stream().map(Occurrence::taken).toList();
    Set<Term> used = Terms.reachable(paths, Term::operands);
    return parameters.stream().filter(each -> used.contains(each.variable())).toList();
  }

  /** Evaluates terms for one call. */
  public static Evaluator evaluator(Map<Parameter, Long> arguments) {
    Map<Term, BigInteger> values = new HashMap<>();
    arguments.forEach(
        (each, value) -> values.put(each.variable(), pattern(each.variable(), value)));
    return new Evaluator(new Assignment(values, Map.of()));
  }

  /**
   * The distance of a branch's own condition, whether the call reaches it or not. It is infinite if
   * the arguments do not determine the condition.
   */
  public double distance(List<Integer> edges, Evaluator call) {
    double least = Double.POSITIVE_INFINITY;
    for (int edge : edges) {
      for (Occurrence each : occurrences.getOrDefault(edge, List.of())) {
        if (!each.condition().isRelaxed()) {
          least = Math.min(least, each.condition().distance(call));
        }
      }
    }
    return least;
  }

  /**
   * The arity and tightness of a branch's own condition, where it first depends on a variable.
   * Fresh variables count like parameters. A branch without a model counts as an unknown Boolean.
   */
  public Branch hardness(List<Integer> edges, Budget budget) {
    return occurrences(edges).stream()
        .map(each -> each.condition().holds())
        .filter(holds -> !holds.isConstant())
        .findFirst()
        .map(holds -> hardness(holds, budget))
        .orElseGet(() -> new Branch(Set.of(), 1, 0.5));
  }

  private Branch hardness(Term holds, Budget budget) {
    List<Term> variables = Terms.variables(holds);
    RandomGenerator random = new SplittableRandom(1);
    int solutions = 0;
    for (int i = 0; i < TIGHTNESS_SAMPLES; i++) {
      Map<Term, BigInteger> values = new HashMap<>();
      variables.forEach(
          each -> values.put(each, pattern(each, random.nextInt(-SAMPLE_BOUND, SAMPLE_BOUND + 1))));
      Evaluator sample = new Evaluator(new Assignment(values, Map.of()));
      solutions += sample.holds(holds) ? 1 : 0;
      budget.spend(TERM_NANOS * sample.size());
    }
    Set<Integer> genes =
        parameters.stream()
            .filter(each -> variables.contains(each.variable()))
            .map(Parameter::index)
            .collect(Collectors.toSet());
    return new Branch(genes, variables.size(), (double) solutions / TIGHTNESS_SAMPLES);
  }

  private static BigInteger pattern(Term variable, long value) {
    return Bits.unsigned(value & Bits.mask(variable.widthBits()));
  }
}
