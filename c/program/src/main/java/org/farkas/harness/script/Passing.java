package org.farkas.harness.script;

import org.farkas.ir.Type;
import org.farkas.source.AbiTypes;
import org.farkas.source.CType;
import org.jspecify.annotations.NullMarked;

/**
 * How a value is passed to a thunk or a routine.
 *
 * @param spelling its type in C
 * @param bytes of an input that is passed as a value; 0 if its address is passed
 */
@NullMarked
public record Passing(String spelling, Type type, int bytes) {
  public static final Passing ADDRESS = new Passing("void *", Type.POINTER, 0);
  public static final Passing INT = new Passing("signed int", Type.I32, Integer.BYTES);

  /** Structures, and numbers that are wider than 64 bits, are passed by their address. */
  public static Passing of(CType type) {
    int bytes = (int) type.sizeBytes();
    Type passed =
        switch (type) {
          case CType.Enumeration it when bytes <= Long.BYTES -> of(it.underlying()).type();
          case CType.Int it when it.kind() == CType.IntKind.BOOL -> Type.BOOL;
          case CType.Int it when bytes <= Long.BYTES -> new Type.Int(it.widthBits());
          case CType.Floating _ when bytes == Float.BYTES -> new Type.Float(Type.Format.SINGLE);
          case CType.Floating _ when bytes == Double.BYTES -> new Type.Float(Type.Format.DOUBLE);
          case CType.Pointer _ -> Type.POINTER;
          default -> null;
        };
    return passed == null
        ? ADDRESS
        : new Passing(AbiTypes.spell(type).orElseThrow(), passed, bytes);
  }
}
