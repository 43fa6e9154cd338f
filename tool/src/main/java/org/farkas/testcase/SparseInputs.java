package org.farkas.testcase;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.farkas.source.CType;
import org.farkas.source.VariableInfo;
import org.jspecify.annotations.NullMarked;

/**
 * File-scope variables that are too large for one symbolic variable per cell. They have no {@link
 * ScalarCell}s, so they are zero except where a symbolic run reads them.
 */
@NullMarked
public final class SparseInputs {
  /** 1 MiB, and room for the other members of a structure. */
  static final long MAX_VARIABLE_BYTES = (1L << 20) + LayoutBuilder.MAX_VARIABLE_BYTES;

  static final long MAX_TOTAL_BYTES = 4L << 20;

  private SparseInputs() {}

  public static boolean isSparse(InputObject.Origin origin) {
    return origin instanceof InputObject.Global global && global.sparse();
  }

  /** Whether a variable can be such an input. Nothing would enforce a range of its elements. */
  static boolean accepts(VariableInfo variable, ShapeOptions options) {
    return variable.type().sizeBytes() <= MAX_VARIABLE_BYTES
        && !variable.type().containsPointer()
        && options.ranges().keySet().stream()
            .flatMap(path -> InputPath.parse(path).stream())
            .noneMatch(path -> path.root().equals(variable.name()));
  }

  /** The cells of a sparse input around its bytes that are not zero. */
  public static List<ScalarCell> usedCells(InputObject object, ObjectValue value) {
    BitSet used = new BitSet();
    for (int i = 0; i < value.sizeBytes(); i++) {
      used.set(i, value.byteAt(i) != 0);
    }
    CType element = object.elementType();
    List<ScalarCell> cells = new ArrayList<>();
    collect(
        object.count() == 1 ? element : new CType.Array(element, object.count()),
        0,
        object.name(),
        used,
        cells);
    return cells;
  }

  private static void collect(
      CType type, long offset, String path, BitSet used, List<ScalarCell> cells) {
    if (type instanceof CType.Array array) {
      long size = array.element().sizeBytes();
      int at = used.nextSetBit((int) offset);
      while (at >= 0 && at < offset + array.sizeBytes()) {
        long index = (at - offset) / size;
        collect(array.element(), offset + index * size, path + "[" + index + "]", used, cells);
        at = used.nextSetBit((int) (offset + (index + 1) * size));
      }
    } else if (type instanceof CType.Record record
        && record.fields().stream().noneMatch(CType.Field::bitField)) {
      for (CType.Field field : record.fields()) {
        collect(
            field.type(),
            offset + field.offsetBits() / 8,
            ScalarCell.memberName(path, field.name()),
            used,
            cells);
      }
    } else {
      ScalarCell.collect(type, 8 * offset, path, cells);
    }
  }
}
