package org.farkas.strategy.evolve;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.evolve.fitness.Gene;
import org.farkas.search.shrink.InputCell;
import org.farkas.source.CType;
import org.farkas.testcase.DistanceRunner;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.ScalarCell;
import org.farkas.testcase.ShapeOptions;
import org.farkas.testcase.Stop;
import org.jspecify.annotations.NullMarked;

/**
 * The numbers and characters of one test as genes; its pointers and stub calls stay as they are.
 */
@NullMarked
final class Genome {
  private static final int MAX_GENES = 400;
  private static final int MAX_GENES_PER_OBJECT = 96;

  private final InputVector base;
  private final List<DistanceRunner.Cell> cells = new ArrayList<>();
  private final List<InputCell> scalars = new ArrayList<>();
  private final List<Gene> genes = new ArrayList<>();

  /** With {@code usual}, that is the range of the integers for which the user gives none. */
  Genome(InputVector base, ShapeOptions options, Optional<ShapeOptions.Range> usual) {
    this.base = base;
    for (int id = 0; id < base.objectCount(); id++) {
      InputObject object = base.object(id);
      ObjectValue value = base.values().get(id);
      if (object.origin() instanceof InputObject.InitialVariable || object.holdsInput()) {
        continue;
      }
      List<ScalarCell> all = ScalarCell.of(object);
      all.stream()
          .limit(Math.clamp(all.size() - (object.terminated() ? 1L : 0L), 0, MAX_GENES_PER_OBJECT))
          .filter(
              cell ->
                  cell.bitOffset() % Byte.SIZE == 0
                      && cell.bitWidth() % Byte.SIZE == 0
                      && cell.bitWidth() <= Long.SIZE)
          .filter(cell -> object.slots().stream().noneMatch(slot -> slot.hides(cell, value)))
          .takeWhile(_ -> genes.size() < MAX_GENES)
          .forEachOrdered(
              cell -> {
                cells.add(
                    new DistanceRunner.Cell(
                        object.id(), cell.bitOffset() / Byte.SIZE, cell.bitWidth() / Byte.SIZE));
                scalars.add(new InputCell(object.id(), cell));
                genes.add(
                    gene(
                        cell,
                        options
                            .rangeAt(cell.path())
                            .or(
                                () ->
                                    usual.filter(_ -> !(cell.type() instanceof CType.Floating)))));
              });
    }
  }

  private static Gene gene(ScalarCell cell, Optional<ShapeOptions.Range> range) {
    if (cell.type() instanceof CType.Floating) {
      boolean single = cell.bitWidth() == Float.SIZE;
      double most = single ? Float.MAX_VALUE : Double.MAX_VALUE;
      return Gene.floating(
          single ? Gene.Kind.FLOAT : Gene.Kind.DOUBLE,
          Math.max(-most, range.map(each -> Double.parseDouble(each.low())).orElse(-most)),
          Math.min(most, range.map(each -> Double.parseDouble(each.high())).orElse(most)));
    }
    BigInteger most = cell.greatest().min(BigInteger.valueOf(Long.MAX_VALUE));
    long low =
        range
            .map(ShapeOptions.Range::lowInteger)
            .orElse(cell.least())
            .max(cell.least())
            .min(most)
            .longValue();
    return Gene.integer(
        low,
        Math.max(
            low, range.map(ShapeOptions.Range::highInteger).orElse(most).min(most).longValue()));
  }

  InputVector base() {
    return base;
  }

  List<Gene> genes() {
    return genes;
  }

  List<DistanceRunner.Cell> cells() {
    return cells;
  }

  /** The genes that hold the values of these parameters. */
  Set<Integer> genesOf(Set<Integer> parameters) {
    return IntStream.range(0, cells.size())
        .filter(
            gene ->
                base.object(cells.get(gene).object()).origin() instanceof InputObject.Parameter each
                    && parameters.contains(each.index()))
        .boxed()
        .collect(Collectors.toSet());
  }

  /** The candidate that is nearest to a test; where that has other objects, the base counts. */
  long[] read(InputVector test) {
    long[] candidate = new long[genes.size()];
    for (int i = 0; i < candidate.length; i++) {
      int id = cells.get(i).object();
      boolean alike = id < test.objectCount() && test.object(id).equals(base.object(id));
      candidate[i] = fromBits(i, scalars.get(i).bits(alike ? test : base));
    }
    return candidate;
  }

  /** The value of a gene that is nearest to these bits of its cell. */
  long fromBits(int index, long bits) {
    Gene gene = genes.get(index);
    if (gene.kind() == Gene.Kind.INTEGER) {
      int unused = Long.SIZE - scalars.get(index).cell().valueBits();
      long value =
          scalars.get(index).cell().signed() ? bits << unused >> unused : bits << unused >>> unused;
      return Math.clamp(value, gene.least(), gene.greatest());
    }
    double number =
        gene.kind() == Gene.Kind.FLOAT
            ? Float.intBitsToFloat((int) bits)
            : Double.longBitsToDouble(bits);
    return gene.nearest(Double.isNaN(number) ? 0 : number);
  }

  /** The bits of each cell. */
  long[] bits(long[] candidate) {
    long[] bits = candidate.clone();
    for (int i = 0; i < bits.length; i++) {
      if (genes.get(i).kind() == Gene.Kind.FLOAT) {
        bits[i] = Float.floatToRawIntBits((float) Double.longBitsToDouble(bits[i]));
      }
    }
    return bits;
  }

  InputVector test(long[] candidate) {
    long[] bits = bits(candidate);
    return InputCell.with(base, scalars, i -> bits[i]).with(Stop.NONE);
  }
}
