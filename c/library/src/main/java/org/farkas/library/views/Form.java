package org.farkas.library.views;

import java.util.List;
import java.util.Optional;
import org.farkas.library.api.ApiParameter;
import org.farkas.source.CType;
import org.jspecify.annotations.NullMarked;

/**
 * How a value is shown.
 *
 * @param type as its expression has it
 * @param size the bytes that the search reads
 * @param view the index of the view of an object
 * @param byValue whether the expression is the object itself, and no pointer
 * @param release the operation that frees it, or {@link #NONE}
 * @param other the member with the length or the end of its data
 * @param names the constants by which a number is shown
 */
@NullMarked
public record Form(
    Kind kind,
    CType type,
    long size,
    int view,
    boolean byValue,
    int release,
    Optional<CType.Field> other,
    List<CType.EnumConstant> names) {
  public static final int NONE = -1;

  /** {@code views.h} has the same names. */
  public enum Kind {
    NUMBER,
    REAL,
    /** A pointer to characters, up to a NUL. */
    TEXT,
    /** An array of bytes, without the zeros at its end. One of characters ends at its first NUL. */
    CHARS,
    /** A pointer to as many bytes as another member says. */
    BYTES,
    /** A pointer to the bytes before the one that another member points to. */
    RANGE,
    /** An opaque pointer, by its number. */
    ITEM,
    OBJECT,
    /** A structure that lies in an array, or that a getter has filled. */
    INLINE,
    /** Only whether a pointer is NULL. */
    PRESENCE
  }

  public static Form of(Kind kind, CType type) {
    return new Form(kind, type, type.sizeBytes(), NONE, false, NONE, Optional.empty(), List.of());
  }

  /** A number, with the names of its enumerators or else with some other names. */
  public static Form ofNumber(CType type, List<CType.EnumConstant> others) {
    List<CType.EnumConstant> names =
        type instanceof CType.Enumeration it
            ? it.constants()
            : type instanceof CType.Int it && it.signed() ? others : List.of();
    return new Form(
        type.isInteger() ? Kind.NUMBER : Kind.REAL,
        type,
        type.sizeBytes(),
        NONE,
        false,
        NONE,
        Optional.empty(),
        names);
  }

  public static Form ofObject(CType type, int view, boolean byValue) {
    return new Form(
        Kind.OBJECT, type, Long.BYTES, view, byValue, NONE, Optional.empty(), List.of());
  }

  static Form inline(CType type, int view) {
    return new Form(
        Kind.INLINE, type, type.sizeBytes(), view, true, NONE, Optional.empty(), List.of());
  }

  /** The search holds a result in a word, whatever its type is. */
  Form asResult() {
    return new Form(kind, type, Long.BYTES, view, byValue, release, other, names);
  }

  Form releasedBy(int operation) {
    return new Form(kind, type, size, view, byValue, operation, other, names);
  }

  Form with(CType.Field member) {
    return new Form(kind, type, size, view, byValue, release, Optional.of(member), names);
  }

  /** Of a number, whether it has a sign. Of an array, whether it holds characters. */
  public boolean isSigned() {
    return type instanceof CType.Array it
        ? it.element().isChar()
        : ApiParameter.integer(type).filter(CType.Int::signed).isPresent();
  }
}
