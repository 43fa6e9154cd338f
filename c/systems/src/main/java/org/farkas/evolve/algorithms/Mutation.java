package org.farkas.evolve.algorithms;

import java.util.random.RandomGenerator;
import org.farkas.evolve.fitness.Adaptation;
import org.jspecify.annotations.NullMarked;

/** The sizes of mutations in DCS-ET and EGAF. */
@NullMarked
final class Mutation {
  /** The smallest step of the breeder mutation is 2^-16 of its range. */
  private static final int PRECISION_BITS = 16;

  /** The least number of integers in an interval of the adaptive mutation. */
  private static final double MIN_INTERVAL = 50;

  /** The share of the steps in the first two intervals that go to the interval's very end. */
  private static final double EXACT_STEP_RATE = 0.25;

  /** The shares of the steps that ignore the distances. */
  private static final double FREE_STEP_RATE = 0.2;

  private static final double FLOATING_FREE_STEP_RATE = 0.5;

  private Mutation() {}

  /**
   * The mutation of the breeder genetic algorithm (Mühlenbein and Schlierkamp-Voosen, 1993): small
   * steps are likelier than large ones. Its steps are measured in positions, so that they suit
   * floating-point numbers of any magnitude.
   *
   * @param island each island has a tenth of the range of the one before; more if the domain is so
   *     large that the last would not make steps of 1
   */
  static long breeder(long value, Domain domain, int island, RandomGenerator random) {
    double bits = Math.getExponent(Math.max(1, domain.span()));
    double bitsPerIsland =
        Math.max(
            Math.log(10) / Math.log(2), (bits - PRECISION_BITS) / (IslandAlgorithm.ISLANDS - 1));
    double exponent = bits - island * bitsPerIsland - random.nextDouble() * PRECISION_BITS;
    double step = Math.max(1, StrictMath.pow(2, exponent));
    return domain.stepped(value, random.nextBoolean() ? step : -step);
  }

  /**
   * EGAF's mutation: with probability 0.6 a step up to the least distance of the gene's failing
   * branches, with 0.3 one up to the greatest, and with 0.1 a larger one.
   *
   * @param extraSteps see {@link Adaptation#EXTRA_STEPS}
   */
  static long adaptive(int gene, Individual parent, boolean extraSteps, SearchRun run) {
    long value = parent.value(gene);
    Domain domain = run.domain(gene);
    RandomGenerator random = run.random();
    double least = Double.POSITIVE_INFINITY;
    double greatest = 0;
    for (int branch : run.influence().branchesOf(gene)) {
      double distance = parent.distance(branch);
      if (distance > 0 && Double.isFinite(distance)) {
        least = Math.min(least, distance);
        greatest = Math.max(greatest, distance);
      }
    }
    // A distance that is unknown or beyond the domain says nothing about the size of a step.
    double freeRate =
        domain.isInteger() ? (extraSteps ? FREE_STEP_RATE : 0) : FLOATING_FREE_STEP_RATE;
    if (least > domain.width() || random.nextDouble() < freeRate) {
      return domain.near(value, random);
    }
    greatest = Math.min(greatest, domain.width());
    double choice = random.nextDouble();
    double from = choice < 0.6 ? 0 : choice < 0.9 ? least : greatest;
    double to = choice < 0.6 ? least : choice < 0.9 ? greatest : domain.width();
    double step =
        domain.isInteger()
            ? Math.floor(
                from
                    + 1
                    + random.nextDouble()
                        * Math.max(to - from, Math.min(MIN_INTERVAL, domain.width())))
            : from + random.nextDouble() * (to - from);
    if (extraSteps && choice < 0.9 && random.nextDouble() < EXACT_STEP_RATE) {
      step = to;
    }
    double sign = random.nextBoolean() ? 1 : -1;
    long moved = domain.plus(value, sign * step);
    return moved == value ? domain.stepped(value, sign) : moved;
  }
}
