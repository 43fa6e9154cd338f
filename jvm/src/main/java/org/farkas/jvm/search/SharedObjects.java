package org.farkas.jvm.search;

import java.util.BitSet;
import java.util.Map;
import org.farkas.base.Budget;
import org.farkas.evolve.Evaluation;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.generate.KnownObjects;
import org.jspecify.annotations.NullMarked;

/** What the search of a class gives to the pool of its module, and what it needs from there. */
@NullMarked
final class SharedObjects {
  private final KnownObjects objects;
  private final GoalObstacles obstacles;
  private final TypeSearch types;
  private final BitSet published = new BitSet();

  SharedObjects(TypeSearch types, GoalObstacles obstacles) {
    this.objects = types.objects();
    this.obstacles = obstacles;
    this.types = types;
    objects.share(types.pool());
  }

  /** Whether no run has come near a goal, which takes a class that is not in the pool either. */
  boolean blocks(int goal) {
    return !obstacles.isApproached(goal)
        && obstacles
            .missingTypes(goal)
            .anyMatch(it -> !it.isInterface() && objects.fromPool(it).isEmpty());
  }

  /** Whether the pool has a type that some goals lack. */
  boolean offersMissingType(BitSet goals) {
    objects.refresh();
    return goals.stream()
        .boxed()
        .flatMap(obstacles::missingTypes)
        .anyMatch(it -> !objects.fromPool(it).isEmpty());
  }

  /** Searches for the types that some goals lack. */
  void findMissingTypes(BitSet goals, Budget budget) {
    goals.stream()
        .boxed()
        .flatMap(obstacles::missingTypes)
        .distinct()
        .toList()
        .forEach(type -> types.find(type, budget));
  }

  /** Gives the pool the objects of the tests for new goals. */
  void publish(Map<Integer, Evaluation<Candidate>> tests) {
    tests.forEach(
        (goal, run) -> {
          Messages.Result result = run.test().result();
          if (!published.get(goal) && result != null) {
            published.set(goal);
            objects.publish(run.test().sequence(), result);
          }
        });
  }
}
