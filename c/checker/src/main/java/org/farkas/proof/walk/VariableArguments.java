package org.farkas.proof.walk;

import java.util.List;
import java.util.Optional;
import org.farkas.base.SourceSpan;
import org.farkas.ir.CodePoint;
import org.farkas.ir.Type;
import org.farkas.proof.value.Data;
import org.farkas.proof.value.Datum;
import org.farkas.proof.value.Datum.Number;
import org.farkas.proof.value.Datum.Pointer;
import org.farkas.proof.value.PathState;
import org.farkas.proof.value.Place;
import org.farkas.proof.value.Unrepresented;
import org.farkas.source.CType;

/**
 * What a call passes beyond a variadic function's parameters, laid out as the System V ABI for
 * x86-64 has it when no register is left: what the compiler made of {@code va_arg} finds it in
 * memory. That another type is read than was passed is not noticed, which allows more than the
 * program does.
 */
final class VariableArguments {
  private static final int WIDE_LIST_BYTES = 24;
  private static final int REGISTERS_USED_UP = 48;
  private static final int FLOAT_REGISTERS_USED_UP = 176;

  private VariableArguments() {}

  /** Size of a {@code va_list}. On 32-bit x86 it is a pointer to the next argument. */
  static int listBytes(Data data) {
    return narrow(data) ? data.pointerBytes() : WIDE_LIST_BYTES;
  }

  private static boolean narrow(Data data) {
    return data.pointerBytes() == Integer.BYTES;
  }

  /** The room that an argument takes: whole words. */
  private static int slotBytes(Data data, Type type) {
    return Math.ceilDiv(data.bits(type), data.pointerBits()) * data.pointerBytes();
  }

  /**
   * Makes memory of them in an activation that begins.
   *
   * @return empty if there is one that is no scalar of at most 8 bytes
   */
  static Optional<Place> passed(Data data, PathState state, List<Datum> values, List<Type> types) {
    for (Type type : types) {
      if (!Type.isScalar(type) || data.bits(type) > Long.SIZE) {
        return Optional.empty();
      }
    }
    int size = types.stream().mapToInt(type -> slotBytes(data, type)).sum();
    Place area = Place.object(Place.Kind.NEW, "variable arguments", size, false, false);
    state.memory.add(area);
    for (int i = 0, at = 0; i < values.size(); i++) {
      int bytes = (data.bits(types.get(i)) + 7) / 8;
      state.memory.store(area, at, bytes, values.get(i));
      at += slotBytes(data, types.get(i));
    }
    return Optional.of(area);
  }

  /** Of one that a unit gets; no value's where it can't be one. */
  static Type type(CType type) {
    return switch (type) {
      case CType.Int integer -> new Type.Int(integer.widthBits());
      case CType.Enumeration enumeration -> type(enumeration.underlying());
      case CType.Pointer _ -> Type.POINTER;
      case CType.Floating floating when floating.valueBits() == 64 ->
          new Type.Float(Type.Format.DOUBLE);
      case CType.Floating _,
          CType.Void _,
          CType.Array _,
          CType.Function _,
          CType.Record _,
          CType.Opaque _ ->
          Type.VOID;
    };
  }

  /** {@code va_start}. */
  static void start(
      Data data,
      Accesses accesses,
      PathState state,
      Pointer list,
      CodePoint here,
      SourceSpan where) {
    Place area = state.passed.orElseThrow(() -> new Unrepresented("unknown variable arguments"));
    if (narrow(data)) {
      accesses.store(state, list, data.pointerBytes(), data.start(area), here, where);
      return;
    }
    Datum used = new Number(data.terms().constant(32, REGISTERS_USED_UP));
    Datum floatsUsed = new Number(data.terms().constant(32, FLOAT_REGISTERS_USED_UP));
    accesses.store(state, list, 4, used, here, where);
    accesses.store(state, accesses.moved(list, data.offset(4)), 4, floatsUsed, here, where);
    accesses.store(state, accesses.moved(list, data.offset(8)), 8, data.start(area), here, where);
    accesses.store(
        state, accesses.moved(list, data.offset(16)), 8, data.start(Place.NULL), here, where);
  }
}
