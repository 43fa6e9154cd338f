package org.farkas.rows;

import org.jspecify.annotations.NullMarked;

/**
 * One piece of the text of a row.
 *
 * @param after the index of the step that it follows; the number of calls if it follows them all
 * @param number see its kind
 * @param detail the name of a file or a stream
 */
@NullMarked
public record Show(int after, Place place, Kind kind, int number, String detail) {
  /** What is shown. {@code observations.h} has the same names. */
  public enum Kind {
    /** A number, a text, or the view of an object. */
    VALUE,
    /** A number or a buffer of the row, which the library has changed. */
    CONTENTS,
    /** Returned bytes. The parameter with the index {@code number} has received their size. */
    SIZED,
    /** Only whether a pointer is NULL. */
    PRESENCE,
    /** A pointer that is NULL. */
    ABSENT,
    THROWS,
    /** The calls of fakes. */
    CALLS,
    /** The memory of a fake device. */
    DEVICE,
    /** Printed text. Unless {@code number} is 0, only so many bytes of it. */
    PRINTS,
    FILE,
    /** An output that a failed call has not filled. If {@code number} is 1, zero means failure. */
    REFUSED;

    /** Whether a body can show this for every row. */
    boolean isAlwaysSafe() {
      return this == CONTENTS || this == CALLS || this == DEVICE || this == FILE;
    }
  }
}
