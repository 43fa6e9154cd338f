package org.farkas.testcase;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.farkas.source.CType;
import org.farkas.source.TypeBytes;
import org.jspecify.annotations.NullMarked;

/**
 * Inputs with arrays that are too large for one symbolic variable per cell. These arrays have no
 * {@link ScalarCell}s, so they are zero except where a symbolic run reads them.
 */
@NullMarked
public final class SparseInputs {
  /** 1 MiB, and room for the other members of a structure. */
  private static final long MAX_OBJECT_BYTES = (1L << 20) + LayoutBuilder.MAX_VARIABLE_BYTES;

  private static final long MAX_DENSE_SCALARS = 4_096;

  private SparseInputs() {}

  /** Whether a sparse input has no cells for a part of this type. */
  static boolean isLarge(CType type) {
    return (type instanceof CType.Array || (type instanceof CType.Record record && record.union()))
        && type.sizeBytes() > MAX_DENSE_SCALARS * type.alignBytes()
        && !type.containsPointer();
  }

  /** Whether an object can be sparse. Nothing would enforce a range of its elements. */
  static boolean accepts(String name, CType type, ShapeOptions options) {
    return type.sizeBytes() > MAX_DENSE_SCALARS
        && type.sizeBytes() <= MAX_OBJECT_BYTES
        && denseBytes(type) < type.sizeBytes()
        && denseBytes(type) <= LayoutBuilder.MAX_VARIABLE_BYTES
        && options.ranges().keySet().stream().noneMatch(path -> root(path).equals(root(name)));
  }

  private static String root(String path) {
    return InputPath.parse(path).map(InputPath::root).orElse(path);
  }

  /** The size of a type without its large arrays. */
  static long denseBytes(CType type) {
    BitSet large = new BitSet();
    markLarge(type, 0, large);
    return type.sizeBytes() - large.cardinality();
  }

  /** The bytes of a sparse input that lie in its large arrays. */
  public static BitSet largeBytes(InputObject object) {
    BitSet large = new BitSet();
    markLarge(typeOf(object), 0, large);
    return large;
  }

  /** The type of a whole object. */
  static CType typeOf(InputObject object) {
    InputObject.Contents contents = object.contents();
    return contents.count() == 1
        ? contents.element()
        : new CType.Array(contents.element(), contents.count());
  }

  private static void markLarge(CType type, long offset, BitSet large) {
    if (isLarge(type)) {
      large.set((int) offset, (int) (offset + type.sizeBytes()));
    } else if (type instanceof CType.Record record && !record.union()) {
      record
          .fields()
          .forEach(field -> markLarge(field.type(), offset + field.offsetBits() / 8, large));
    } else if (type instanceof CType.Record union) {
      BitSet own = largeBytesOfUnion(union);
      for (int at = own.nextSetBit(0); at >= 0; at = own.nextSetBit(own.nextClearBit(at))) {
        large.set((int) offset + at, (int) offset + own.nextClearBit(at));
      }
    } else if (type instanceof CType.Array array
        && array.element().sizeBytes() > MAX_DENSE_SCALARS) {
      for (long i = 0; i < array.count(); i++) {
        markLarge(array.element(), offset + i * array.element().sizeBytes(), large);
      }
    }
  }

  /**
   * The bytes of a union that lie in the large arrays of its structures. An array beside them only
   * reserves room, as in {@code union { char storage[N]; struct state state; }}.
   */
  static BitSet largeBytesOfUnion(CType.Record union) {
    BitSet large = new BitSet();
    union.fields().stream()
        .filter(field -> field.type() instanceof CType.Record)
        .forEach(field -> markLarge(field.type(), 0, large));
    if (!large.isEmpty()) {
      large.andNot(TypeBytes.pointers(union));
    }
    return large;
  }

  /** The cells of a sparse input around its bytes that are not zero, in large arrays too. */
  public static List<ScalarCell> usedCells(InputObject object, ObjectValue value) {
    BitSet used = new BitSet();
    for (int i = 0; i < value.sizeBytes(); i++) {
      if (value.byteAt(i) != 0) {
        used.set(i);
      }
    }
    List<ScalarCell> cells = new ArrayList<>();
    collect(typeOf(object), 0, object.name(), used, cells);
    return cells;
  }

  private static void collect(
      CType type, long offset, String path, BitSet used, List<ScalarCell> cells) {
    if (type instanceof CType.Array array) {
      long size = array.element().sizeBytes();
      int at = used.nextSetBit((int) offset);
      while (at >= 0 && at < offset + array.sizeBytes()) {
        long index = (at - offset) / size;
        collect(
            array.element(),
            offset + index * size,
            ScalarCell.elementName(path, index),
            used,
            cells);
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
      ScalarCell.collect(type, 8 * offset, path, false, cells);
    }
  }
}
