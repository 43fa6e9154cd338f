package org.farkas.rows;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * An argument of a step.
 *
 * @param counted whether the value grows by one in each repetition
 * @param array whether the search has found that a pointer to one number needs an array
 * @param source where the object of a {@link Mode#MADE} argument comes from
 * @param value a number, the bits of a double, or the least number of elements of data
 * @param bytes its data, in hexadecimal digits
 * @param writable whether the library changes such a string
 * @param sample the index of the file that has its data, or {@link #NO_SAMPLE}
 */
@NullMarked
public record Argument(
    Mode mode,
    boolean counted,
    boolean array,
    Place source,
    long value,
    String bytes,
    boolean writable,
    int sample,
    List<Edit> edits) {
  public static final int NO_SAMPLE = -1;

  /** An argument has at most so many bytes of its own. */
  public static final int MAX_BYTES = 1200;

  public static final Argument NULL = of(Mode.NULL_VALUE, 0);

  /** How an argument is given. */
  public enum Mode {
    /** By its own value and bytes. */
    VALUE,
    NULL_VALUE,
    /** As an object that an earlier step has made. */
    MADE,
    /** As the opaque pointer whose number is the value. */
    ITEM,
    /** As the path or the descriptor of a file that holds its bytes. */
    IN_FILE,
    /** Not at all, so the search chooses it. */
    UNSET
  }

  /** It replaces some bytes of a sample. The added ones are in hexadecimal digits. */
  public record Edit(long at, long removed, String added) {}

  public static Argument of(Mode mode, long value) {
    return new Argument(mode, false, false, Place.NOWHERE, value, "", false, NO_SAMPLE, List.of());
  }

  public static Argument madeAt(Place source) {
    return new Argument(Mode.MADE, false, false, source, 0, "", false, NO_SAMPLE, List.of());
  }

  /** Encodes a text with one byte in each char. */
  public static String hexadecimal(String data) {
    return HexFormat.of().formatHex(data.getBytes(StandardCharsets.ISO_8859_1));
  }

  public static String decoded(String hexadecimal) {
    return new String(HexFormat.of().parseHex(hexadecimal), StandardCharsets.ISO_8859_1);
  }

  /** Its bytes, with one in each char. */
  public String data() {
    return decoded(bytes);
  }

  public boolean isMade() {
    return mode == Mode.MADE;
  }

  public boolean hasSample() {
    return sample != NO_SAMPLE;
  }

  public Argument withValue(long other) {
    return new Argument(mode, counted, array, source, other, bytes, writable, sample, edits);
  }

  public Argument repeatedUpwards() {
    return new Argument(mode, true, array, source, value, bytes, writable, sample, edits);
  }

  /** The same with other data of its own. A file stays a file. */
  public Argument withData(String data) {
    return new Argument(
        mode == Mode.IN_FILE ? mode : Mode.VALUE,
        false,
        array,
        Place.NOWHERE,
        value,
        hexadecimal(data),
        writable,
        NO_SAMPLE,
        List.of());
  }

  public Argument withSample(int index, List<Edit> changes) {
    return new Argument(mode, false, array, source, 0, "", writable, index, changes);
  }
}
