import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Stream;
import org.farkas.evolve.fitness.Branch;
import org.farkas.evolve.fitness.BranchFitness;
import org.farkas.evolve.fitness.Optimiser;
import org.jspecify.annotations.NullMarked;

/**
 * The runs of one algorithm and fitness function on synthetic targets.
 *
 * @param successes by target, the evaluations of its successful runs in ascending order
 */
@NullMarked
record SearchRuns(List<List<Long>> successes, int seeds, long budget) {
  /** A target and a seed give every configuration the same random numbers. */
  static SearchRuns of(
      Optimiser optimiser,
      Function<List<Branch>, BranchFitness> function,
      List<SyntheticTarget> targets,
      int seeds,
      long budget) {
    List<List<Long>> successes = new ArrayList<>();
    for (SyntheticTarget target : targets) {
      BranchFitness fitness = function.apply(target.branches());
      SplittableRandom source = new SplittableRandom(target.conditions().toString().hashCode());
      successes.add(
          Stream.generate(source::split)
              .limit(seeds)
              .map(random -> optimiser.search(target, fitness, target, budget, random))
              .filter(result -> result.evaluations() <= budget && solves(result.best(), target))
              .map(Optimiser.Result::evaluations)
              .sorted()
              .toList());
    }
    return new SearchRuns(successes, seeds, budget);
  }

  private static boolean solves(long[] values, SyntheticTarget target) {
    return target.conditions().stream().allMatch(each -> each.distance(values) == 0);
  }

  int runs() {
    return successes.size() * seeds;
  }

  int successfulRuns() {
    return successes.stream().mapToInt(List::size).sum();
  }

  double percentOfRuns() {
    return 100.0 * successfulRuns() / runs();
  }

  /** A run that fails counts with the whole budget. */
  long meanEvaluations() {
    long successful = successes.stream().flatMap(List::stream).mapToLong(Long::longValue).sum();
    return (successful + (runs() - successfulRuns()) * budget) / runs();
  }

  /** The targets that at least so many runs cover. */
  double percentCoveredBy(int runs) {
    return 100.0
        * successes.stream().filter(each -> each.size() >= runs).count()
        / successes.size();
  }

  /** The targets whose successful runs have a median of at most so many evaluations. */
  double percentCoveredWithin(long evaluations) {
    long covered =
        successes.stream()
            .filter(each -> !each.isEmpty())
            .filter(
                each ->
                    each.get((each.size() - 1) / 2) + each.get(each.size() / 2) <= 2 * evaluations)
            .count();
    return 100.0 * covered / successes.size();
  }
}
