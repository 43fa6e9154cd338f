package org.farkas.testcase.fuzz;

import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.NullMarked;

/**
 * A number or a sequence of numbers in an {@link Image}: all that mutations know of an input.
 *
 * @param block the index of the block that it lies in
 * @param bitOffset of its first element in the image
 * @param strideBytes the distance between elements
 * @param capacity the most elements of a sequence; 0 for a single number
 * @param lengthOffset where the image holds the length of a sequence, in 32 bits
 * @param lengthOf the index of the sequence whose length this number probably is
 */
@NullMarked
public record Field(
    int block,
    long bitOffset,
    int strideBytes,
    Numbers numbers,
    int capacity,
    int lengthOffset,
    OptionalInt lengthOf) {

  /** How bits are read. */
  public enum Kind {
    UNSIGNED,
    SIGNED,
    FLOATING,
    /** Unsigned bytes, preferably printable. */
    TEXT
  }

  /**
   * The values of an element.
   *
   * @param low inclusive, as is {@code high}; for floats, the bits of a double
   * @param usual values that are preferred, such as enumerators
   */
  public record Numbers(Kind kind, int bits, long low, long high, List<Long> usual) {}

  /** A single number. */
  public static Field number(int block, long bitOffset, int sizeBytes, Numbers numbers) {
    return new Field(block, bitOffset, sizeBytes, numbers, 0, 0, OptionalInt.empty());
  }

  /** A sequence that begins with this number. */
  public Field repeated(int most, int lengthAt) {
    return new Field(block, bitOffset, strideBytes, numbers, most, lengthAt, lengthOf);
  }

  /** The same field, following the length of a sequence. */
  public Field asLengthOf(int sequence) {
    return new Field(
        block, bitOffset, strideBytes, numbers, capacity, lengthOffset, OptionalInt.of(sequence));
  }

  public boolean isSequence() {
    return capacity > 0;
  }

  public long bitOffset(int index) {
    return bitOffset + (long) index * strideBytes * Byte.SIZE;
  }
}
