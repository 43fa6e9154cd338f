package org.farkas.search.scanned;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.farkas.testcase.DistanceRunner;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.farkas.testcase.NativeRunner;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.Stop;
import org.jspecify.annotations.NullMarked;

/** Runs the inputs of a {@link ScannedUnit} on the real program, whose runner it does not close. */
@NullMarked
record PrintingRunner(NativeRunner real, ScannedUnit unit) implements NativeRunner {
  @Override
  public NativeRun run(InputVector inputs, long timeoutMillis) {
    return real.run(unit.printed(inputs), timeoutMillis);
  }

  @Override
  public Optional<DistanceRunner> distances() {
    return real.distances().map(each -> new Batches(each, unit));
  }

  @Override
  public void close() {}

  /** In a batch, the characters of the text are the cells that candidates replace. */
  private record Batches(DistanceRunner real, ScannedUnit unit) implements DistanceRunner {
    @Override
    public Distances run(Batch batch, List<long[]> candidates) {
      int place = ScannedUnit.place(batch.base());
      List<String> texts = candidates.stream().map(each -> unit.text(with(batch, each))).toList();
      int length = texts.stream().mapToInt(String::length).max().orElse(0);
      int[] kept =
          IntStream.range(0, batch.cells().size())
              .filter(i -> batch.cells().get(i).object() != place)
              .toArray();
      List<Cell> cells = new ArrayList<>();
      Arrays.stream(kept).forEach(i -> cells.add(batch.cells().get(i)));
      LongStream.range(0, length)
          .forEach(i -> cells.add(new Cell(place, i * Short.BYTES, Short.BYTES)));
      List<long[]> printed = new ArrayList<>();
      for (int i = 0; i < texts.size(); i++) {
        long[] bits = candidates.get(i);
        String text = texts.get(i);
        printed.add(
            LongStream.concat(
                    Arrays.stream(kept).mapToLong(at -> bits[at]),
                    IntStream.range(0, length).mapToLong(at -> ScannedUnit.cell(text, at)))
                .toArray());
      }
      InputVector base = ScannedUnit.withText(batch.base(), " ".repeat(length));
      return real.run(
          new Batch(base, cells, batch.outcomes(), batch.precondition(), batch.forced()), printed);
    }

    private static InputVector with(Batch batch, long[] bits) {
      InputVector base = batch.base();
      List<ObjectValue> values = new ArrayList<>(base.values());
      for (int i = 0; i < bits.length; i++) {
        Cell cell = batch.cells().get(i);
        values.set(
            cell.object(),
            values
                .get(cell.object())
                .withBits(cell.offsetBytes() * Byte.SIZE, cell.sizeBytes() * Byte.SIZE, bits[i]));
      }
      return base.withValues(values).with(Stop.NONE);
    }

    @Override
    public void close() {
      real.close();
    }
  }
}
