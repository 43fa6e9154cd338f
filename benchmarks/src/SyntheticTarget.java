import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;
import org.farkas.evolve.fitness.Branch;
import org.farkas.evolve.fitness.Breeder;
import org.farkas.evolve.fitness.Gene;
import org.farkas.evolve.fitness.Problem;
import org.jspecify.annotations.NullMarked;

/** Nested comparisons of integer inputs from {@code -bound} to {@code bound}. */
@NullMarked
record SyntheticTarget(int inputs, long bound, List<Condition> conditions)
    implements Problem, Breeder {
  /** {@code input[left] OP input[right]}, or {@code input[left] OP constant}. */
  record Condition(int left, Relation relation, int right, long constant) {
    /** The value of {@code right} in a comparison with the constant. */
    static final int CONSTANT = -1;

    Condition negated() {
      return new Condition(left, relation.negated(), right, constant);
    }

    /** The branch distance of Tracey et al. (1998). */
    long distance(long[] values) {
      long gap = values[left] - (right == CONSTANT ? constant : values[right]);
      return switch (relation) {
        case EQUAL -> Math.abs(gap);
        case NOT_EQUAL -> gap == 0 ? 1 : 0;
        case LESS -> Math.max(0, gap + 1);
        case LESS_OR_EQUAL -> Math.max(0, gap);
        case GREATER -> Math.max(0, 1 - gap);
        case GREATER_OR_EQUAL -> Math.max(0, -gap);
      };
    }
  }

  @Override
  public List<Gene> genes() {
    return Collections.nCopies(inputs, Gene.integer(-bound, bound));
  }

  @Override
  public List<Branch> branches() {
    return conditions.stream()
        .map(
            each ->
                each.right() == Condition.CONSTANT
                    ? each.relation().ofGeneAndConstant(genes(), each.left(), each.constant())
                    : each.relation().ofGenes(genes(), each.left(), each.right()))
        .toList();
  }

  @Override
  public List<double[]> distances(List<long[]> candidates) {
    List<double[]> all = new ArrayList<>(candidates.size());
    for (long[] candidate : candidates) {
      double[] distances = new double[conditions.size()];
      for (int i = 0; i < distances.length; i++) {
        distances[i] = (double) conditions.get(i).distance(candidate);
      }
      all.add(distances);
    }
    return all;
  }

  @Override
  public boolean exhausted() {
    return false;
  }

  @Override
  public List<long[]> population(int size, RandomGenerator random) {
    List<long[]> population = new ArrayList<>(size);
    while (population.size() < size) {
      population.add(random.longs(inputs, -bound, bound + 1).toArray());
    }
    return population;
  }
}
