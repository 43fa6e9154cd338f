package org.farkas.jvm.search;

import java.util.Optional;
import java.util.random.RandomGenerator;
import org.farkas.evolve.Variation;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.generate.Mutator;
import org.farkas.jvm.sequence.Sequence;
import org.jspecify.annotations.NullMarked;

/** Makes and changes candidates for a goal, with what their runs have shown. */
@NullMarked
record SequenceVariation(
    Goals goals,
    Mutator mutator,
    FailedRuns failed,
    GoalObstacles obstacles,
    Optional<ChainFitness> chains,
    RandomGenerator random)
    implements Variation<Candidate> {
  @Override
  public Candidate create(int goal) {
    return failed
        .near(goals.method(goal))
        .filter(_ -> !obstacles.isApproached(goal) && random.nextBoolean())
        .map(test -> mutate(test, goal))
        .orElseGet(() -> new Candidate(mutator.create(goals.method(goal)), null));
  }

  @Override
  public Candidate mutate(Candidate test, int goal) {
    Sequence grown =
        test.result() != null && test.thrown().isPresent() && random.nextBoolean()
            ? mutator.grown(test.sequence(), test.result())
            : test.sequence();
    if (!grown.equals(test.sequence())) {
      return new Candidate(grown, null);
    }
    if (test.result() != null
        && !test.crashes()
        && test.mayLackValues()
        && random.nextInt(3) == 0) {
      Sequence repaired = mutator.repair(test.sequence(), test.result(), goals.method(goal));
      if (!repaired.equals(test.sequence())) {
        return new Candidate(repaired, null);
      }
    }
    Messages.Comparison hint =
        goals
            .comparison(test, goal)
            .or(() -> chains.flatMap(each -> each.obstacle(goal, test)))
            .orElse(null);
    return new Candidate(mutator.mutate(test.sequence(), goals.method(goal), hint), null);
  }

  @Override
  public Candidate cross(Candidate first, Candidate second) {
    return new Candidate(mutator.cross(first.sequence(), second.sequence()), null);
  }
}
