package org.farkas.search.examples;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.LongUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.farkas.source.CType;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerSlot;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.ScalarCell;
import org.farkas.testcase.ShapeOptions;
import org.jspecify.annotations.NullMarked;

/**
 * A buffer, string or stream among the inputs of a test, with the lengths and pointers that must
 * change with its contents. It fits every vector that its methods make from the one it was found
 * in.
 *
 * @param start the element of the object at which the contents begin
 * @param capacity the most bytes that it takes; empty if the object can have any size
 * @param writable whether its type lets the function write to it
 */
@NullMarked
record ByteInput(
    int object,
    int start,
    OptionalInt capacity,
    boolean writable,
    List<Length> lengths,
    List<Pointer> starts,
    List<Pointer> ends) {

  /** A number that says how many bytes there are. */
  record Length(int object, ScalarCell cell) {
    long in(InputVector inputs) {
      return cell.get(inputs.values().get(object));
    }

    InputVector set(InputVector inputs, long value) {
      return inputs.withValue(
          object, inputs.values().get(object).withBits(cell.bitOffset(), cell.bitWidth(), value));
    }
  }

  /** The place of a pointer. */
  record Pointer(int object, long offsetBytes) {
    InputVector set(InputVector inputs, PointerTarget target) {
      return inputs.withValue(object, inputs.values().get(object).withPointer(offsetBytes, target));
    }
  }

  /** The contents, without a terminator and the unused end of a fixed array. */
  byte[] bytes(InputVector inputs) {
    InputObject holder = inputs.object(object);
    ObjectValue value = inputs.values().get(object);
    if (holder.holdsInput()) {
      byte[] characters = new byte[(int) holder.count()];
      int length = 0;
      for (; length < characters.length && value.byteAt(2 * length + 1) != 0; length++) {
        characters[length] = value.byteAt(2 * length);
      }
      return Arrays.copyOf(characters, length);
    }
    int length = capacity.orElse(value.sizeBytes() - start - (holder.terminated() ? 1 : 0));
    if (capacity.isPresent()) {
      long used = lengths.isEmpty() ? 0 : lengths.getFirst().in(inputs);
      while (length > Math.max(0, used) && value.byteAt(start + length - 1) == 0) {
        length--;
      }
    }
    return Arrays.copyOfRange(value.bytes(), start, start + Math.max(0, length));
  }

  /** The inputs with other contents, as far as the capacity and the user's ranges allow. */
  InputVector filled(InputVector inputs, byte[] contents, ShapeOptions options) {
    int size = Math.min(contents.length, capacity.orElse(Integer.MAX_VALUE));
    for (Length length : lengths) {
      BigInteger most =
          options
              .rangeAt(length.cell().path())
              .map(ShapeOptions.Range::highInteger)
              .orElse(length.cell().greatest());
      size = most.min(BigInteger.valueOf(size)).max(BigInteger.ZERO).intValue();
    }
    int end = start + size;
    InputVector result = withContents(inputs, Arrays.copyOf(contents, size));
    for (Length length : lengths) {
      result = length.set(result, size);
    }
    for (Pointer pointer : starts) {
      result = pointer.set(result, new PointerTarget.Into(object, start));
    }
    for (Pointer pointer : ends) {
      result = pointer.set(result, new PointerTarget.Into(object, end));
    }
    return withPointersMoved(
        result, offset -> capacity.isPresent() ? offset : Math.min(offset, end));
  }

  /** The inputs without a part of the contents. Lengths and pointers follow. */
  InputVector without(InputVector inputs, int from, int to) {
    byte[] before = bytes(inputs);
    byte[] rest = Arrays.copyOf(before, before.length - (to - from));
    System.arraycopy(before, to, rest, from, before.length - to);
    LongUnaryOperator moved =
        at -> at <= from || at > before.length ? at : Math.max(from, at - (to - from));
    InputVector result = withContents(inputs, rest);
    for (Length length : lengths) {
      result = length.set(result, moved.applyAsLong(length.in(inputs)));
    }
    long size = result.values().get(object).sizeBytes();
    return withPointersMoved(
        result, offset -> Math.min(size, start + moved.applyAsLong(offset - start)));
  }

  private InputVector withContents(InputVector inputs, byte[] contents) {
    InputObject holder = inputs.object(object);
    ObjectValue value = inputs.values().get(object);
    if (capacity.isEmpty()) {
      holder =
          holder.withCount(
              Math.max(1, start + contents.length + (holder.terminated() ? 1 : 0)), List.of());
    }
    byte[] bytes = Arrays.copyOf(value.bytes(), (int) holder.sizeBytes());
    if (holder.holdsInput()) {
      Arrays.fill(bytes, (byte) 0);
      for (int i = 0; i < contents.length; i++) {
        ObjectValue.putBits(
            bytes,
            (long) i * Short.SIZE,
            Short.SIZE,
            CType.IntKind.INPUT_CHARACTER | (contents[i] & 0xff));
      }
    } else {
      Arrays.fill(bytes, start, start + capacity.orElse(bytes.length - start), (byte) 0);
      System.arraycopy(contents, 0, bytes, start, contents.length);
    }
    return inputs.with(holder, new ObjectValue(bytes, value.pointers()));
  }

  /** Solvers choose a pointer among its slot's choices, so these change too. */
  private InputVector withPointersMoved(InputVector inputs, LongUnaryOperator move) {
    UnaryOperator<PointerTarget> moved =
        target ->
            target instanceof PointerTarget.Into into && into.object() == object
                ? new PointerTarget.Into(object, move.applyAsLong(into.offsetBytes()))
                : target;
    InputVector result = inputs;
    for (int id = 0; id < inputs.objectCount(); id++) {
      InputObject owner = inputs.object(id);
      ObjectValue value = inputs.values().get(id);
      List<PointerSlot> slots = new ArrayList<>();
      for (PointerSlot slot : owner.slots()) {
        PointerTarget now = moved.apply(slot.in(value));
        Stream<PointerTarget> choices = slot.choices().stream().map(moved);
        if (now instanceof PointerTarget.Into into && into.object() == object) {
          value = slot.set(value, now);
          choices = Stream.concat(choices, Stream.of(now));
        }
        slots.add(slot.withChoices(choices.distinct().toList()));
      }
      if (!slots.equals(owner.slots()) || !value.equals(inputs.values().get(id))) {
        result = result.with(owner.withCount(owner.count(), slots), value);
      }
    }
    return result;
  }
}
