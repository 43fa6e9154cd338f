package org.farkas.emit.syntax;

import java.util.HashSet;
import java.util.Set;
import org.farkas.source.CType;
import org.farkas.source.Imports;

/** Definitions in C of the structures and unions that only the program's other files have. */
public final class RecordDefinitions {
  private final Set<CType.Record> undefined;
  private final CodeText out = new CodeText();

  private RecordDefinitions(Imports imports) {
    this.undefined = new HashSet<>(imports.records());
  }

  /** The definitions, with the layouts that those files give them; empty text if there are none. */
  public static String of(Imports imports) {
    if (imports.records().isEmpty()) {
      return "";
    }
    RecordDefinitions all = new RecordDefinitions(imports);
    all.out.line("/* Types of the program's other files. */");
    imports.records().forEach(each -> all.out.line(each.spelling() + ";"));
    imports.records().forEach(all::define);
    return all.out.blank().toString();
  }

  /** Defines a type behind those that must be complete for it. */
  private void define(CType type) {
    if (type instanceof CType.Array array) {
      define(array.element());
    } else if (type instanceof CType.Pointer pointer
        && pointer.pointee() instanceof CType.Array rows) {
      define(rows);
    } else if (type instanceof CType.Opaque opaque) {
      undefined.stream()
          .filter(each -> each.spelling().equals(opaque.spelling()))
          .findAny()
          .ifPresent(this::define);
    } else if (type instanceof CType.Record record && record.complete()) {
      boolean due = undefined.remove(record);
      if (due || record.spelling().isEmpty()) {
        record.fields().forEach(field -> define(field.type()));
      }
      if (due) {
        write(record.spelling(), record);
      }
    }
  }

  private void write(String head, CType.Record record) {
    boolean natural = natural(record);
    out.open(head + " {");
    long endBits = 0;
    for (CType.Field field : record.fields()) {
      String aligned = natural ? "" : gap(record, field, endBits);
      if (field.name().isEmpty() && field.type() instanceof CType.Record inner) {
        write(inner.union() ? "__extension__ union" : "__extension__ struct", inner);
      } else {
        String width = field.bitField() ? " : " + field.bitWidth() : "";
        out.line(
            Declarators.declare(field.type(), field.name()).orElseThrow() + width + aligned + ";");
      }
      endBits =
          field.offsetBits()
              + (field.bitField() ? field.bitWidth() : Byte.SIZE * field.type().sizeBytes());
    }
    if (!record.union()
        && rounded(Math.ceilDiv(endBits, Byte.SIZE), record.alignBytes()) < record.sizeBytes()) {
      pad(Byte.SIZE * record.sizeBytes() - endBits);
    }
    out.close(
        natural ? "};" : "} __attribute__((packed, aligned(%d)));".formatted(record.alignBytes()));
  }

  /** Keeps the gap before a member: by the attribute that is returned, or else by padding. */
  private String gap(CType.Record record, CType.Field field, long endBits) {
    long gapBits = field.offsetBits() - endBits;
    long alignBytes =
        Math.min(record.alignBytes(), Long.lowestOneBit(field.offsetBits()) / Byte.SIZE);
    if (gapBits > 0
        && gapBits < Byte.SIZE * alignBytes
        && !field.bitField()
        && !field.name().isEmpty()) {
      return " __attribute__((aligned(%d)))".formatted(alignBytes);
    }
    pad(gapBits);
    return "";
  }

  private void pad(long bits) {
    for (long left = bits; left > 0; left -= Integer.SIZE) {
      out.line("unsigned : " + Math.min(left, Integer.SIZE) + ";");
    }
  }

  /**
   * Whether the members alone give the layout. Padding that is spelled out could change in which
   * registers a value is passed.
   */
  private static boolean natural(CType.Record record) {
    long endBytes = 0;
    int alignBytes = 1;
    for (CType.Field field : record.fields()) {
      long offsetBytes = record.union() ? 0 : rounded(endBytes, field.type().alignBytes());
      if (field.bitField()
          || field.offsetBits() != Byte.SIZE * offsetBytes
          || realigned(field.type())) {
        return false;
      }
      endBytes = Math.max(endBytes, offsetBytes + field.type().sizeBytes());
      alignBytes = Math.max(alignBytes, field.type().alignBytes());
    }
    return alignBytes == record.alignBytes() && rounded(endBytes, alignBytes) == record.sizeBytes();
  }

  /** Whether a number may have its alignment from a typedef, which is not repeated here. */
  private static boolean realigned(CType type) {
    return type instanceof CType.Array array
        ? realigned(array.element())
        : (type instanceof CType.Int || type instanceof CType.Floating)
            && type.alignBytes() != type.sizeBytes();
  }

  private static long rounded(long bytes, int alignBytes) {
    return Math.ceilDiv(bytes, alignBytes) * alignBytes;
  }
}
