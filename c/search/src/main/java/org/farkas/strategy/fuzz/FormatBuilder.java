package org.farkas.strategy.fuzz;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerSlot;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.ScalarCell;
import org.farkas.testcase.fuzz.Field;
import org.farkas.testcase.fuzz.Image;
import org.farkas.testcase.fuzz.ImageFormat;
import org.jspecify.annotations.NullMarked;

/** Lays out input objects and stub results in an image. It only ever appends. */
@NullMarked
final class FormatBuilder {
  /** Every run copies the image, so larger inputs keep their first values. */
  private static final int MAX_IMAGE_BYTES = 32 << 10;

  private static final int MAX_OBJECT_BYTES = 8 << 10;
  private static final int MAX_FIELDS = 2_000;
  private static final int MAX_RESULTS = 256;

  private final Image defaults = new Image(new byte[0]);
  private final List<ImageFormat.Block> blocks = new ArrayList<>();
  private final List<Field> fields = new ArrayList<>();

  /** By field, what a reader would call it. */
  private final List<String> paths = new ArrayList<>();

  ImageFormat format(InputVector base, List<String> words) {
    return new ImageFormat(
        base,
        new Image(defaults.bytes()),
        List.copyOf(blocks),
        LengthFields.linked(base, blocks, fields, paths),
        words);
  }

  boolean isFull() {
    return defaults.sizeBytes() >= MAX_IMAGE_BYTES || fields.size() >= MAX_FIELDS;
  }

  /**
   * Adds an object.
   *
   * @param numbers the values of a cell; empty if it must not change
   * @param choices the targets of a pointer, at least one
   */
  void addObject(
      InputObject object,
      ObjectValue value,
      Function<ScalarCell, Optional<Field.Numbers>> numbers,
      Function<PointerSlot, List<PointerTarget>> choices) {
    if (isFull() || object.origin() instanceof InputObject.InitialVariable) {
      return;
    }
    if (object.holdsInput()) {
      addCharacters(object);
      return;
    }
    int size = (int) Math.min(object.sizeBytes(), MAX_OBJECT_BYTES);
    int offset = defaults.append(Arrays.copyOf(value.bytes(), size));
    blocks.add(new ImageFormat.Memory(offset, object.id(), size));
    List<ScalarCell> cells = new ArrayList<>(ScalarCell.of(object));
    if (object.terminated() && !cells.isEmpty()) {
      cells.removeLast();
    }
    cells.removeIf(cell -> cell.bitOffset() + cell.bitWidth() > (long) size * Byte.SIZE);
    addCells(cells, offset, numbers);
    for (PointerSlot slot : object.slots()) {
      if (slot.offsetBytes() < size) {
        addPointer(object, slot, choices.apply(slot), slot.in(value));
      }
    }
  }

  /** Adds the results of a stub's first calls, as a sequence. */
  void addResults(String stub, int resultBytes, Field.Numbers numbers) {
    int offset = defaults.append(new byte[MAX_RESULTS * resultBytes]);
    int length = defaults.append(new byte[Integer.BYTES]);
    blocks.add(new ImageFormat.Results(offset, stub, resultBytes, length));
    add(first(offset, 0, resultBytes, numbers).repeated(MAX_RESULTS, length), stub);
  }

  private void addCharacters(InputObject object) {
    int capacity = (int) Math.min(object.count() - 1, MAX_OBJECT_BYTES);
    if (capacity > 0) {
      int offset = defaults.append(new byte[capacity]);
      int length = defaults.append(new byte[Integer.BYTES]);
      blocks.add(new ImageFormat.Characters(offset, object.id(), capacity, length));
      add(first(offset, 0, 1, CellNumbers.TEXT).repeated(capacity, length), object.name());
    }
  }

  /** Successive elements of an array make one sequence. */
  private void addCells(
      List<ScalarCell> cells, int offset, Function<ScalarCell, Optional<Field.Numbers>> numbers) {
    List<Optional<Field.Numbers>> values = cells.stream().map(numbers).toList();
    int start = 0;
    while (start < cells.size() && fields.size() < MAX_FIELDS) {
      ScalarCell cell = cells.get(start);
      int end = start + 1;
      while (end < cells.size()
          && values.get(end).equals(values.get(start))
          && follows(cells.get(end), cells.get(end - 1))) {
        end++;
      }
      if (values.get(start).isPresent()) {
        int size = Math.ceilDiv(cell.bitWidth(), Byte.SIZE);
        Field field = first(offset, cell.bitOffset(), size, values.get(start).get());
        add(
            end - start > 1
                ? field.repeated(end - start, defaults.append(new byte[Integer.BYTES]))
                : field,
            cell.path());
      }
      start = end;
    }
  }

  private static boolean follows(ScalarCell cell, ScalarCell before) {
    int subscript = cell.path().lastIndexOf('[');
    return cell.path().endsWith("]")
        && cell.path().regionMatches(0, before.path(), 0, subscript + 1)
        && cell.bitOffset() == before.bitOffset() + before.bitWidth();
  }

  private void addPointer(
      InputObject object, PointerSlot slot, List<PointerTarget> choices, PointerTarget first) {
    int offset = defaults.append(new byte[Integer.BYTES]);
    blocks.add(new ImageFormat.Pointer(offset, object.id(), slot, choices));
    Field index = first(offset, 0, Integer.BYTES, CellNumbers.index(choices.size()));
    defaults.set(index, 0, Math.max(0, choices.indexOf(first)));
    if (choices.size() > 1) {
      add(index, slot.path());
    }
  }

  /** A number in the last block. */
  private Field first(int offset, long bitOffset, int sizeBytes, Field.Numbers numbers) {
    return Field.number(
        blocks.size() - 1, (long) offset * Byte.SIZE + bitOffset, sizeBytes, numbers);
  }

  private void add(Field field, String path) {
    fields.add(field);
    paths.add(path);
  }
}
