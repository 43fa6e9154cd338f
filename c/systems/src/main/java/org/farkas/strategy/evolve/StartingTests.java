package org.farkas.strategy.evolve;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.farkas.criteria.Label;
import org.farkas.search.Candidate;
import org.farkas.search.OpenLabels;
import org.farkas.search.StartingPoint;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.entry.FirstGuess;
import org.farkas.search.random.SeedVectors;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.ShapeGuess;
import org.farkas.trace.Observations;
import org.jspecify.annotations.NullMarked;

/** Chooses the test whose pointers, sizes and stub calls an attempt keeps. */
@NullMarked
final class StartingTests {
  private final UnitTask task;
  private final Confirmer confirmer;
  private final RandomGenerator random;
  private final Map<ShapeGuess, SeedVectors> seeds = new HashMap<>();

  private final Map<Label, InputVector> resumed = new HashMap<>();

  StartingTests(UnitTask task, Confirmer confirmer, RandomGenerator random) {
    this.task = task;
    this.confirmer = confirmer;
    this.random = random;
  }

  /**
   * In turn: a test that reaches the goal's decision, a random one with larger inputs, any other.
   */
  InputVector next(Label goal, int number) {
    InputVector unfinished = resumed.remove(goal);
    if (unfinished != null) {
      return unfinished;
    }
    List<Candidate> tests = confirmer.candidates();
    List<InputVector> near =
        Stream.concat(
                tests.stream()
                    .filter(test -> reaches(task.ledger().observations(test.number()), goal))
                    .map(Candidate::inputs),
                confirmer.startingPoints().stream()
                    .filter(each -> reaches(each.seen(), goal))
                    .map(StartingPoint::inputs))
            .toList();
    List<InputVector> choices =
        near.isEmpty() ? tests.stream().map(Candidate::inputs).toList() : near;
    // The solvers have tried short strings already, so long ones come first.
    boolean strings =
        choices.stream()
            .limit(1)
            .flatMap(test -> test.layout().objects().stream())
            .anyMatch(InputObject::terminated);
    int attempt = number + (strings ? 1 : 0);
    if (attempt % 2 == 0 && !choices.isEmpty()) {
      return choices.get(random.nextInt(choices.size()));
    }
    ShapeGuess guess = attempt % 4 == 1 ? ShapeGuess.ROOMY.withSharing(false) : ShapeGuess.FIRST;
    SeedVectors vectors =
        seeds.computeIfAbsent(
            guess, _ -> SeedVectors.of(task, FirstGuess.enlarged(task, guess), task.seed()));
    return Stream.generate(vectors::next)
        .limit(4)
        .min(Comparator.comparingLong(StartingTests::nulls))
        .orElseThrow();
  }

  /** Makes a test the start of the goal's next attempt. */
  void resume(Label goal, InputVector test) {
    resumed.put(goal, test);
  }

  private static long nulls(InputVector test) {
    return test.values().stream()
        .flatMap(value -> value.pointers().values().stream())
        .filter(PointerTarget.Null.class::isInstance)
        .count();
  }

  private boolean reaches(Observations seen, Label goal) {
    if (goal instanceof Label.SwitchCase each) {
      return seen.selections().stream().anyMatch(other -> other.switchId() == each.switchId());
    }
    int decision = OpenLabels.decision(task.source(), goal).orElseThrow();
    return seen.rows().stream().anyMatch(row -> row.decision() == decision);
  }
}
