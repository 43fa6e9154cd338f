package org.farkas.strategy.fuzz;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.exec.library.LengthNames;
import org.farkas.source.CType;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.fuzz.Field;
import org.farkas.testcase.fuzz.ImageFormat;
import org.jspecify.annotations.NullMarked;

/**
 * Guesses which field is the length of a buffer: a pointer to its end, or else the number with a
 * length's name that is nearest to the buffer's pointer. The fuzzer then changes both together.
 */
@NullMarked
final class LengthFields {
  private static final Pattern LAST_NAME = Pattern.compile("[A-Za-z_]\\w*$");

  private final InputVector base;
  private final List<ImageFormat.Block> blocks;
  private final List<Field> fields;
  private final List<String> paths;

  private LengthFields(
      InputVector base, List<ImageFormat.Block> blocks, List<Field> fields, List<String> paths) {
    this.base = base;
    this.blocks = blocks;
    this.fields = new ArrayList<>(fields);
    this.paths = paths;
  }

  /** The fields, with {@link Field#lengthOf} set. */
  static List<Field> linked(
      InputVector base, List<ImageFormat.Block> blocks, List<Field> fields, List<String> paths) {
    LengthFields guess = new LengthFields(base, blocks, fields, paths);
    for (int i = 0; i < fields.size(); i++) {
      guess.link(i);
    }
    return List.copyOf(guess.fields);
  }

  private void link(int sequence) {
    if (fields.get(sequence).isSequence()
        && blocks.get(fields.get(sequence).block()) instanceof ImageFormat.Memory memory
        && base.object(memory.object()).guessedCount()
        && !(base.object(memory.object()).elementType() instanceof CType.Record)
        && base.object(memory.object()).origin() instanceof InputObject.Pointee pointer) {
      unlinked()
          .filter(i -> isCursor(fields.get(i), memory.object()))
          .max(Comparator.naturalOrder())
          .or(
              () ->
                  unlinked()
                      .filter(i -> distance(fields.get(i), pointer) < Long.MAX_VALUE)
                      .filter(this::hasNameOfLength)
                      .min(Comparator.comparingLong(i -> distance(fields.get(i), pointer))))
          .ifPresent(i -> fields.set(i, fields.get(i).asLengthOf(sequence)));
    }
  }

  private Stream<Integer> unlinked() {
    return IntStream.range(0, fields.size())
        .filter(i -> !fields.get(i).isSequence() && fields.get(i).lengthOf().isEmpty())
        .boxed();
  }

  private boolean isCursor(Field field, int buffer) {
    return blocks.get(field.block()) instanceof ImageFormat.Pointer pointer
        && pointer.choices().get(1) instanceof PointerTarget.Into into
        && into.object() == buffer
        && into.offsetBytes() > 0;
  }

  private boolean hasNameOfLength(int field) {
    Matcher name = LAST_NAME.matcher(paths.get(field));
    return name.find() && LengthNames.isLength(name.group());
  }

  /** Among parameters or members; what follows the pointer is nearer than what precedes it. */
  private long distance(Field field, InputObject.Pointee pointer) {
    if (!(blocks.get(field.block()) instanceof ImageFormat.Memory memory)
        || field.numbers().kind() == Field.Kind.FLOATING) {
      return Long.MAX_VALUE;
    }
    long apart;
    if (memory.object() == pointer.owner()) {
      apart = field.bitOffset() / Byte.SIZE - memory.offset() - pointer.ownerOffset();
    } else if (base.object(memory.object()).origin() instanceof InputObject.Parameter number
        && base.object(pointer.owner()).origin() instanceof InputObject.Parameter buffer
        && Math.abs(number.index() - buffer.index()) <= 2) {
      apart = (long) number.index() - buffer.index();
    } else {
      return Long.MAX_VALUE;
    }
    return apart > 0 ? apart : -3 * apart;
  }
}
