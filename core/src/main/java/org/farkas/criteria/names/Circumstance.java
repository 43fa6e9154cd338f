package org.farkas.criteria.names;

import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * One input of a test, in words from the test's body or from a public declaration.
 *
 * @param key names the same input in all tests of a function
 * @param subject may be empty for the only argument of a call
 * @param value from {@link Wording}, or the name of a constant
 * @param text all of an input that is a text, whose value has only its first words; else empty
 */
@NullMarked
public record Circumstance(Kind kind, String key, String subject, String value, String text) {
  public static final String NULL = "NULL";
  public static final String EMPTY = "empty";

  /** How a test supplies an input. */
  public enum Kind {
    /** An allocation, stub or fake that fails. It may have no value. */
    FAILURE,
    ARGUMENT,
    /** The result of a stub or fake. */
    ANSWER,
    /** A member or variable, or an argument of the set-up. */
    STATE,
    EARLIER_CALL
  }

  public Circumstance(Kind kind, String key, String subject, String value) {
    this(kind, key, subject, value, "");
  }

  public static Circumstance earlierCall(String function) {
    return new Circumstance(Kind.EARLIER_CALL, "after " + function, function, "");
  }

  /** The word that introduces it in a name. */
  String connective() {
    return switch (kind) {
      case ARGUMENT -> "for";
      case FAILURE, ANSWER, STATE -> "when";
      case EARLIER_CALL -> "after";
    };
  }

  String phrase() {
    return (switch (kind) {
          case FAILURE, ANSWER -> subject + (value.isEmpty() ? " fails" : " returns " + value);
          case STATE -> subject + " is " + value;
          case EARLIER_CALL -> subject + " " + value;
          case ARGUMENT ->
              Wording.isQuality(value)
                  ? value + " " + subject
                  : Wording.isConstant(value) ? value : subject + " " + value;
        })
        .strip();
  }

  /** The same with the first word of its subject left out, if another word follows it. */
  Circumstance shorter() {
    return new Circumstance(kind, key, Wording.withoutFirstWord(subject), value, text);
  }

  /** Other ways to describe a text: by a part of it, by its size, or by one position. */
  Stream<Circumstance> details() {
    String noun = kind == Kind.ARGUMENT && !subject.isEmpty() ? "" : "text ";
    return text.isEmpty()
        ? Stream.empty()
        : Stream.of(
                Wording.parts(text).map(it -> "with " + it),
                Stream.of("of size " + text.length()),
                Wording.places(text).map(it -> "with " + it))
            .flatMap(it -> it)
            .map(it -> new Circumstance(kind, key, subject, noun + it));
  }

  /** The same as a name has it. */
  Circumstance worded() {
    return new Circumstance(kind, key, subject, value);
  }
}
