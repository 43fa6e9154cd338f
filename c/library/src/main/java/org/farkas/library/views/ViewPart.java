package org.farkas.library.views;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.farkas.source.CType;
import org.jspecify.annotations.NullMarked;

/**
 * One statement of a view.
 *
 * @param label a value with a label is left out if it is zero, NULL or empty. For {@link
 *     Kind#EQUALS}, it is the name of the expected constant.
 * @param member what a part reads that is no getter
 * @param count the rounds of a loop, or the expected number
 * @param isKey whether later parts of its loop take its text
 * @param inputs the arguments of a getter
 * @param parts those of a loop or a condition; the first gives the number, if one is needed
 */
@NullMarked
public record ViewPart(
    Kind kind,
    String label,
    Optional<CType.Field> member,
    long count,
    boolean isKey,
    int operation,
    Form form,
    List<Input> inputs,
    List<ViewPart> parts) {
  /** The buffer that a getter fills has this size, as in {@code views.c}. */
  public static final int OUTPUT_BYTES = 256;

  /** {@code views.h} has the same names, in this order. */
  public enum Kind {
    MEMBER,
    /**
     * The element at the index of the loop, of an array that a member points to. With a label, the
     * first.
     */
    ELEMENT,
    /** The same of an array that is a member. */
    SLOT,
    GETTER,
    /** A loop with as many rounds as its first part says. */
    COUNTED,
    FIXED,
    /** A fixed loop that shows only its values that are not zero, with their indexes. */
    SPARSE,
    /** A loop that ends when its first part is NULL. */
    UNTIL_NULL,
    /** Its other parts are shown if the first is not zero. */
    IF,
    EQUALS
  }

  /** What a getter gets for a parameter. */
  public enum Source {
    SUBJECT,
    INDEX,
    /** The opaque pointer with the number of the round. */
    INDEXED_ITEM,
    KEY,
    CONSTANT,
    /** A variable or a buffer, which is then shown. */
    OUTPUT,
    /** The same with a new object, whose constructor is the value. */
    FRESH
  }

  /** An argument of a getter. */
  public record Input(Source kind, long value) {}

  private static final Form NO_FORM = Form.of(Form.Kind.PRESENCE, new CType.Void());

  static ViewPart ofMember(Kind kind, CType.Field member, Form form) {
    String label = kind == Kind.MEMBER ? member.name() : "";
    return new ViewPart(
        kind, label, Optional.of(member), 0, false, Form.NONE, form, List.of(), List.of());
  }

  static ViewPart ofGetter(String label, int operation, Form form, List<Input> inputs) {
    return new ViewPart(
        Kind.GETTER, label, Optional.empty(), 0, false, operation, form, inputs, List.of());
  }

  static ViewPart around(Kind kind, long count, List<ViewPart> parts) {
    return new ViewPart(
        kind, "", Optional.empty(), count, false, Form.NONE, NO_FORM, List.of(), parts);
  }

  ViewPart labelled(String other) {
    return new ViewPart(kind, other, member, count, isKey, operation, form, inputs, parts);
  }

  ViewPart asKey() {
    return new ViewPart(kind, "", member, count, true, operation, form, inputs, parts);
  }

  ViewPart with(List<ViewPart> others) {
    return new ViewPart(kind, label, member, count, isKey, operation, form, inputs, others);
  }

  public boolean isSingle() {
    return kind.compareTo(Kind.GETTER) <= 0;
  }

  /** How many of its first parts only steer it. */
  public int headSize() {
    return kind == Kind.COUNTED || kind == Kind.IF || kind == Kind.EQUALS ? 1 : 0;
  }

  /** Itself if it is single, or else all single parts in it. */
  public Stream<ViewPart> singles() {
    return isSingle() ? Stream.of(this) : parts.stream().flatMap(ViewPart::singles);
  }

  public boolean takes(Source source) {
    return inputs.stream().anyMatch(it -> it.kind == source);
  }
}
