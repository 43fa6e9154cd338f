package org.farkas.library.api;

import java.util.ArrayList;
import java.util.List;
import org.farkas.source.CType;
import org.jspecify.annotations.NullMarked;

/**
 * A member that a test can set, also in a nested structure or a union.
 *
 * @param field has the path as its name, and the offset in the outermost structure
 * @param union the number of the outermost union around it; 0 if there is none
 * @param alternative the position in that union. A test sets only one alternative.
 */
@NullMarked
public record StructMember(CType.Field field, int union, int alternative) {
  /** A longer array stays zero. */
  private static final long MAX_ARRAY_BYTES = 4096;

  static List<StructMember> of(CType.Record type) {
    List<StructMember> all = new ArrayList<>();
    collect(new StructMember(new CType.Field("", type, 0, -1), 0, 0), all);
    return all;
  }

  /** Of a union within a union, only the first alternative counts. */
  private static void collect(StructMember outer, List<StructMember> all) {
    if (!(outer.field.type() instanceof CType.Record type)) {
      all.add(outer);
      return;
    }
    boolean chooses = type.union() && outer.union == 0;
    int union = chooses ? all.size() + 1 : outer.union;
    int count = type.union() && !chooses ? Math.min(1, type.fields().size()) : type.fields().size();
    String path = outer.field.name();
    for (int i = 0; i < count; i++) {
      CType.Field each = type.fields().get(i);
      if (!PoolTypes.isPrivate(each)) {
        String name = path + (path.isEmpty() || each.name().isEmpty() ? "" : ".") + each.name();
        long offsetBits = outer.field.offsetBits() + each.offsetBits();
        collect(
            new StructMember(
                new CType.Field(name, each.type(), offsetBits, each.bitWidth(), each.constant()),
                union,
                chooses ? i : outer.alternative),
            all);
      }
    }
  }

  public boolean isArray() {
    return field.type() instanceof CType.Array;
  }

  boolean isCallback() {
    return field.type() instanceof CType.Pointer it && it.pointee() instanceof CType.Function;
  }

  public long widthBits() {
    return field.bitField() ? field.bitWidth() : Byte.SIZE * field.type().sizeBytes();
  }

  /** The last part of its path. */
  String simpleName() {
    return field.name().substring(field.name().lastIndexOf('.') + 1);
  }

  /** The type of a parameter that would take its value. */
  CType passedType() {
    return field.type() instanceof CType.Array it
            && PoolTypes.isPlainNumber(it.element())
            && !it.element().isBool()
            && it.count() > 0
            && it.sizeBytes() <= MAX_ARRAY_BYTES
        ? new CType.Pointer(it.element(), true, Long.BYTES, it.count(), "")
        : field.type();
  }
}
