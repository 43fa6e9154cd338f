package org.farkas.exec.machine;

import java.util.BitSet;
import java.util.TreeMap;
import org.farkas.source.CType;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerTarget;

/**
 * Reads raw contents as values of a type, as native runs do: padding becomes zero, a pointer's
 * place holds a pointer even where its bytes were stored as a number. In a union all bytes count,
 * and only what memory knows to be a pointer is one. A pointer that lies among numbers is known as
 * such to the machine alone, and its bytes to native runs alone: they say nothing.
 */
final class TypedSnapshot {
  private final int pointerBytes;
  private final Snapshot raw;
  private final byte[] memory;
  private final byte[] bytes;
  private final BitSet unknown;
  private final BitSet rawUnknown; // each call of the getter makes a copy
  private final TreeMap<Long, PointerTarget> pointers = new TreeMap<>();

  /** The bytes of the pointers that memory holds, whatever the type has there. */
  private final BitSet addresses = new BitSet();

  /** The bytes that are unknown or belong to such a pointer. */
  private final BitSet special = new BitSet();

  private TypedSnapshot(Snapshot raw, int pointerBytes) {
    this.pointerBytes = pointerBytes;
    this.raw = raw;
    this.memory = raw.value().bytes();
    this.bytes = new byte[memory.length];
    this.unknown = new BitSet(memory.length);
    this.rawUnknown = raw.unknownBytes();
    raw.value()
        .pointers()
        .forEach(
            (at, target) -> {
              if (!(target instanceof PointerTarget.Null)) {
                addresses.set(at.intValue(), at.intValue() + pointerBytes);
              }
            });
    special.or(addresses);
    special.or(rawUnknown);
  }

  /** The contents as {@code count} elements of a type. */
  static Snapshot of(Snapshot raw, CType type, long count, int pointerBytes) {
    TypedSnapshot typed = new TypedSnapshot(raw, pointerBytes);
    if (type.sizeBytes() <= 0) {
      return raw;
    }
    typed.readAll(type, 0, Math.min(count, typed.memory.length / type.sizeBytes()));
    return new Snapshot(new ObjectValue(typed.bytes, typed.pointers), typed.unknown);
  }

  private void readAll(CType element, long offset, long count) {
    if (element instanceof CType.Int && count > 0) {
      keep(offset, count * element.sizeBytes(), false);
      return;
    }
    for (long i = 0; i < count; i++) {
      read(element, offset + i * element.sizeBytes());
    }
  }

  private void read(CType type, long offset) {
    switch (type) {
      case CType.Int _, CType.Enumeration _, CType.Opaque _ ->
          keep(offset, type.sizeBytes(), false);
      case CType.Floating floating -> keep(offset, floating.valueBits() / 8, false);
      case CType.Pointer pointer -> pointer(offset, (int) pointer.sizeBytes());
      case CType.Array array -> readAll(array.element(), offset, array.count());
      case CType.Record record when record.union() -> keep(offset, record.sizeBytes(), true);
      case CType.Record record -> {
        for (CType.Field field : record.fields()) {
          if (field.bitField()) {
            keepBits(offset * 8 + field.offsetBits(), field.bitWidth());
          } else {
            read(field.type(), offset + field.offsetBits() / 8);
          }
        }
      }
      case CType.Void _, CType.Function _ -> {}
    }
  }

  private void keep(long offset, long size, boolean union) {
    if (size > 0) {
      System.arraycopy(memory, (int) offset, bytes, (int) offset, (int) size);
    }
    for (int i = special.nextSetBit((int) offset);
        i >= 0 && i < offset + size;
        i = special.nextSetBit(i + 1)) {
      if (rawUnknown.get(i) || !union && addresses.get(i)) {
        unknown.set(i);
      }
      PointerTarget target = addresses.get(i) ? raw.value().pointers().get((long) i) : null;
      if (target != null && !(target instanceof PointerTarget.Null)) {
        pointers.put((long) i, target);
        if (!union || target instanceof PointerTarget.Elsewhere) {
          unknown.set(i, Math.min(i + pointerBytes, memory.length));
        }
      }
    }
  }

  private void keepBits(long bitOffset, int width) {
    ObjectValue.putNumber(bytes, bitOffset, width, raw.value().number(bitOffset, width));
    for (long bit = bitOffset; bit < bitOffset + width; bit++) {
      if (rawUnknown.get((int) (bit / 8)) || addresses.get((int) (bit / 8))) {
        unknown.set((int) (bit / 8));
      }
    }
  }

  private void pointer(long offset, int size) {
    PointerTarget target = raw.value().pointers().get(offset);
    int firstUnknown = rawUnknown.nextSetBit((int) offset);
    boolean partOfAnother =
        target == null && !addresses.get((int) offset, (int) offset + size).isEmpty();
    if (partOfAnother || firstUnknown >= 0 && firstUnknown < offset + size) {
      unknown.set((int) offset, (int) offset + size);
      return;
    }
    if (target == null) {
      long number = raw.value().bits(offset * 8, size * 8);
      target = number == 0 ? new PointerTarget.Null() : new PointerTarget.Raw(number);
    }
    pointers.put(offset, target);
  }
}
