import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The runs of one algorithm and fitness function on synthetic targets.
 *
 * @param successes by target, the evaluations of its successful runs in ascending order
 */
@NullMarked
record SearchRuns(List<List<Long>> successes, int seeds, long budget) {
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
