package org.farkas.strategy.evolve;

import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.farkas.evolve.fitness.Breeder;
import org.farkas.evolve.fitness.Gene;
import org.farkas.search.random.ProgramConstants;
import org.jspecify.annotations.NullMarked;

/** Draws values of all magnitudes, and the program's own constants. */
@NullMarked
final class RandomBreeder implements Breeder {
  private final Genome genome;
  private final List<Long> integers;
  private final List<Double> floats;
  private final long[] start;
  private final boolean seeding;

  /** Without {@code seeding}, integers are uniform and populations ignore the base test. */
  RandomBreeder(Genome genome, ProgramConstants constants, boolean seeding) {
    this.seeding = seeding;
    this.genome = genome;
    this.start = genome.read(genome.base());
    this.integers = constants.integers().values().stream().flatMap(List::stream).toList();
    this.floats = constants.reals();
  }

  /** The base test itself. */
  long[] start() {
    return start.clone();
  }

  @Override
  public List<long[]> population(int size, RandomGenerator random) {
    return Stream.generate(
            () -> seeding && random.nextInt(4) == 0 ? mutated(start, random) : drawn(random))
        .limit(size)
        .toList();
  }

  long[] drawn(RandomGenerator random) {
    long[] candidate = new long[start.length];
    Arrays.setAll(candidate, gene -> value(gene, random));
    return candidate;
  }

  /** A copy with one or a few new values. */
  long[] mutated(long[] parent, RandomGenerator random) {
    long[] child = parent.clone();
    do {
      int gene = random.nextInt(child.length);
      child[gene] = value(gene, random);
    } while (random.nextInt(3) == 0);
    return child;
  }

  long value(int index, RandomGenerator random) {
    Gene gene = genome.genes().get(index);
    double span = gene.number(gene.greatest()) - gene.number(gene.least());
    int choice = random.nextInt(10);
    if (seeding ? choice < 2 && span < 1e10 : gene.kind() == Gene.Kind.INTEGER) {
      return gene.nearest(gene.number(gene.least()) + span * random.nextDouble());
    }
    if (gene.kind() == Gene.Kind.INTEGER) {
      return genome.fromBits(
          index,
          choice < 6 && !integers.isEmpty()
              ? integers.get(random.nextInt(integers.size()))
              : random.nextLong() >> random.nextInt(choice < 9 ? 48 : 0, 64));
    }
    if (seeding && choice < 4 && !floats.isEmpty()) {
      return gene.nearest(
          floats.get(random.nextInt(floats.size()))
              * (random.nextBoolean() ? 1 : random.nextDouble(-2, 2)));
    }
    return gene.nearest(
        switch (choice) {
          case 4 -> random.nextInt(-10, 11);
          case 5 -> Math.scalb(random.nextDouble(-1, 1), random.nextInt(-40, 40));
          default -> Math.scalb(random.nextDouble(-1, 1), random.nextInt(0, 11));
        });
  }
}
