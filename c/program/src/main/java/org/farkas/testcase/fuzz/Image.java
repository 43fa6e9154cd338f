package org.farkas.testcase.fuzz;

import java.util.Arrays;
import org.farkas.testcase.ObjectValue;
import org.jspecify.annotations.NullMarked;

/** The bytes of one input of the fuzzer, which an {@link ImageFormat} explains. Mutable. */
@NullMarked
public final class Image {
  private byte[] bytes;

  public Image(byte[] bytes) {
    this.bytes = bytes.clone();
  }

  public byte[] bytes() {
    return bytes.clone();
  }

  public byte[] bytes(int offset, int size) {
    return Arrays.copyOfRange(bytes, offset, offset + size);
  }

  public int sizeBytes() {
    return bytes.length;
  }

  /** Adds bytes at the end, and returns their offset. */
  public int append(byte[] more) {
    int offset = bytes.length;
    bytes = Arrays.copyOf(bytes, offset + more.length);
    System.arraycopy(more, 0, bytes, offset, more.length);
    return offset;
  }

  /** The bits of an element of a field, zero-extended. */
  public long get(Field field, int index) {
    return get(field.bitOffset(index), field.numbers().bits());
  }

  private long get(long bitOffset, int bits) {
    long value = 0;
    for (int i = 0; i < bits; i++) {
      long bit = bitOffset + i;
      value |= (long) ((bytes[(int) (bit >>> 3)] >>> (bit & 7)) & 1) << i;
    }
    return value;
  }

  public void set(Field field, int index, long value) {
    ObjectValue.putBits(bytes, field.bitOffset(index), field.numbers().bits(), value);
  }

  /** How many elements of a sequence are in use. */
  public int length(Field field) {
    long stored = get((long) field.lengthOffset() * Byte.SIZE, Integer.SIZE);
    return (int) Math.min(stored, field.capacity());
  }

  public void setLength(Field field, int length) {
    ObjectValue.putBits(bytes, (long) field.lengthOffset() * Byte.SIZE, Integer.SIZE, length);
  }
}
