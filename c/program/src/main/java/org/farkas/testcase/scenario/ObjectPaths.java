package org.farkas.testcase.scenario;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.source.CType;
import org.farkas.testcase.SeedFit.Misfit;

/** Converts between an offset in an object and its path, such as {@code [2].next}. */
final class ObjectPaths {
  private static final Pattern STEP =
      Pattern.compile("\\[(\\d{1,9})]|\\.([^.\\[+-]+)|([+-]\\d{1,18})");

  private ObjectPaths() {}

  /** The place of an offset in a type, down to the type that the pointer has. */
  static String of(CType type, long offset, CType pointee) {
    if (type instanceof CType.Array(CType element, long _)
        && element.sizeBytes() > 0
        && offset >= 0) {
      long size = element.sizeBytes();
      String inside = of(element, offset % size, pointee);
      return offset == 0 && inside.isEmpty() ? "" : "[" + offset / size + "]" + inside;
    } else if (type instanceof CType.Record record
        && (offset > 0 || !(pointee.equals(record.declared()) || pointee instanceof CType.Void))) {
      for (CType.Field field : record.fields()) {
        long inside = offset - field.offsetBits() / Byte.SIZE;
        if (!field.bitField() && inside >= 0 && inside < field.type().sizeBytes()) {
          return (field.name().isEmpty() ? "" : "." + field.name())
              + of(field.type(), inside, pointee);
        }
      }
    }
    return offset == 0 ? "" : (offset > 0 ? "+" : "") + offset;
  }

  /** The offset of a path in a type, in bytes. */
  static long offset(CType type, String path) throws Misfit {
    Matcher step = STEP.matcher(path);
    if (path.isEmpty()) {
      return 0;
    } else if (step.lookingAt()) {
      String rest = path.substring(step.end());
      if (step.group(3) != null) {
        return Long.parseLong(step.group(3));
      } else if (step.group(2) != null) {
        CType.Field field = member(type, step.group(2));
        return field.offsetBits() / Byte.SIZE + offset(field.type(), rest);
      } else if (type instanceof CType.Array(CType element, long count)
          && (count < 0 || Long.parseLong(step.group(1)) <= count)) {
        return Long.parseLong(step.group(1)) * element.sizeBytes() + offset(element, rest);
      }
    }
    throw new Misfit("'%s' has no part '%s'".formatted(ElementTypes.name(type), path));
  }

  /** A member of a structure or of its anonymous members, with its offset in the whole. */
  static CType.Field member(CType type, String name) throws Misfit {
    return find(type, name, 0)
        .orElseThrow(
            () -> new Misfit("'%s' has no member '%s'".formatted(ElementTypes.name(type), name)));
  }

  private static Optional<CType.Field> find(CType type, String name, long bits) {
    List<CType.Field> fields = type instanceof CType.Record record ? record.fields() : List.of();
    for (CType.Field each : fields) {
      long offset = bits + each.offsetBits();
      if (each.name().isEmpty()) {
        Optional<CType.Field> inner = find(each.type(), name, offset);
        if (inner.isPresent()) {
          return inner;
        }
      } else if (each.name().equals(name)) {
        return Optional.of(new CType.Field(name, each.type(), offset, each.bitWidth()));
      }
    }
    return Optional.empty();
  }
}
