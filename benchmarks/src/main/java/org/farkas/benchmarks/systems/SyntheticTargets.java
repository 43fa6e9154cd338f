package org.farkas.benchmarks.systems;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Generates the targets of Sakti (2014, chapters 6 and 7): 2 to 9 inputs, and for n inputs n to 2n
 * - 1 nested branches. Each branch keeps the nest satisfiable and does not follow from the earlier
 * ones. The thesis does not give the distribution of the operators; here all six are equally likely
 * to be drawn.
 */
@NullMarked
final class SyntheticTargets {

  private static final long SEED = 2014;
  private static final List<Relation> RELATIONS = List.of(Relation.values());
  private static final double TWO_VARIABLES = 0.8;

  /** Equalities can fix all inputs, and then no branch can be added: the nest is begun again. */
  private static final int MAX_DRAWS = 200;

  private SyntheticTargets() {}

  /** The first {@code perShape} targets of each of the 44 shapes. */
  static List<SyntheticTarget> generate(int perShape, long bound) {
    List<SyntheticTarget> targets = new ArrayList<>();
    SplittableRandom shapes = new SplittableRandom(SEED);
    for (int inputs = 2; inputs <= 9; inputs++) {
      for (int branches = inputs; branches < 2 * inputs; branches++) {
        RandomGenerator random = shapes.split();
        for (int i = 0; i < perShape; i++) {
          targets.add(new SyntheticTarget(inputs, bound, nest(inputs, branches, bound, random)));
        }
      }
    }
    return targets;
  }

  private static List<SyntheticTarget.Condition> nest(
      int inputs, int branches, long bound, RandomGenerator random) {
    List<SyntheticTarget.Condition> nest = new ArrayList<>();
    while (nest.size() < branches) {
      boolean twoVariables = random.nextDouble() < TWO_VARIABLES;
      Optional<SyntheticTarget.Condition> next =
          Stream.generate(() -> draw(inputs, twoVariables, bound, random))
              .limit(MAX_DRAWS)
              .filter(each -> isSatisfiable(with(nest, each), inputs, bound))
              .filter(each -> isSatisfiable(with(nest, each.negated()), inputs, bound))
              .findFirst();
      next.ifPresentOrElse(nest::add, nest::clear);
    }
    return List.copyOf(nest);
  }

  private static SyntheticTarget.Condition draw(
      int inputs, boolean twoVariables, long bound, RandomGenerator random) {
    int left = random.nextInt(inputs);
    Relation relation = RELATIONS.get(random.nextInt(RELATIONS.size()));
    return twoVariables
        ? new SyntheticTarget.Condition(
            left, relation, (left + random.nextInt(1, inputs)) % inputs, 0)
        : new SyntheticTarget.Condition(
            left, relation, SyntheticTarget.Condition.CONSTANT, random.nextLong(-bound, bound + 1));
  }

  private static List<SyntheticTarget.Condition> with(
      List<SyntheticTarget.Condition> nest, SyntheticTarget.Condition further) {
    return Stream.concat(nest.stream(), Stream.of(further)).toList();
  }

  /** Exact: it splits an inequality that the greatest solution of the other conditions violates. */
  private static boolean isSatisfiable(
      List<SyntheticTarget.Condition> nest, int inputs, long bound) {
    Optional<long[]> solution = greatestSolution(nest, inputs, bound);
    if (solution.isEmpty()) {
      return false;
    }
    for (SyntheticTarget.Condition each : nest) {
      if (each.distance(solution.get()) > 0) {
        return Stream.of(Relation.LESS, Relation.GREATER)
            .map(
                side ->
                    new SyntheticTarget.Condition(each.left(), side, each.right(), each.constant()))
            .anyMatch(side -> isSatisfiable(with(nest, side), inputs, bound));
      }
    }
    return true;
  }

  /** Bellman and Ford's algorithm for difference constraints; it ignores {@code !=}. */
  private static Optional<long[]> greatestSolution(
      List<SyntheticTarget.Condition> nest, int inputs, long bound) {
    long[] values = new long[inputs];
    Arrays.fill(values, bound);
    for (int round = 0; round <= inputs + 1; round++) {
      boolean changed = false;
      for (SyntheticTarget.Condition each : nest) {
        long distance = each.distance(values);
        if (distance > 0 && each.relation() != Relation.NOT_EQUAL) {
          int lowered = tooLarge(each, values);
          if (lowered == SyntheticTarget.Condition.CONSTANT
              || values[lowered] - distance < -bound) {
            return Optional.empty();
          }
          values[lowered] -= distance;
          changed = true;
        }
      }
      if (!changed) {
        return Optional.of(values);
      }
    }
    return Optional.empty();
  }

  /** The operand that must become smaller for a violated condition to hold. */
  private static int tooLarge(SyntheticTarget.Condition condition, long[] values) {
    long right =
        condition.right() == SyntheticTarget.Condition.CONSTANT
            ? condition.constant()
            : values[condition.right()];
    return values[condition.left()] > right || condition.relation() == Relation.LESS
        ? condition.left()
        : condition.right();
  }
}
