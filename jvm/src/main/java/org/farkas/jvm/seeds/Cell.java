package org.farkas.jvm.seeds;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.tree.analysis.Value;

/** A value of the {@link TestInterpreter}. Copies of a reference share one cell. */
@NullMarked
final class Cell implements Value {
  private final int size;
  Datum datum;

  /** Present for an array or a collection, whose contents change. */
  @Nullable List<Datum> items;

  /** The internal name of its class, if that is a test class. */
  String testClass = "";

  final Map<String, Cell> fields = new HashMap<>();

  Cell(int size, Datum datum) {
    this.size = size;
    this.datum = datum;
  }

  static Cell holding(List<Datum> items) {
    Cell cell = new Cell(1, Datum.unknown());
    cell.items = new ArrayList<>(items);
    return cell;
  }

  /** What it holds at this moment. */
  Datum now() {
    return items == null ? datum : new Datum.Elements(List.copyOf(items));
  }

  /** Its value as an index or length; negative if that is unknown. */
  int index() {
    return datum instanceof Datum.Constant(Integer number) ? number : -1;
  }

  @Override
  public int getSize() {
    return size;
  }
}
