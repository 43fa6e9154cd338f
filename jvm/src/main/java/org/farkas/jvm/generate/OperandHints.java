package org.farkas.jvm.generate;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Changes a literal so that a comparison comes out differently, on the guess that the literal flows
 * into one of its operands.
 */
@NullMarked
final class OperandHints {
  private OperandHints() {}

  /**
   * The changed literal, if it has a visible relation to the comparison.
   *
   * @param from the operand that is taken to come from the test
   * @param to the other operand
   * @param offset added to a number, to get past a strict comparison
   */
  static Optional<Object> matching(
      Object literal, Object from, Object to, int offset, Choices choices) {
    if (literal instanceof String text) {
      boolean letters =
          !(from instanceof String)
              && Numbers.of(to)
                  .filter(code -> code.longValue() > 0 && code.longValue() < Character.MAX_VALUE)
                  .isPresent();
      if (letters
          && Numbers.of(from).filter(code -> text.indexOf(code.intValue()) >= 0).isPresent()) {
        return replaced(
            text,
            String.valueOf(Numbers.as(char.class, Numbers.of(from).orElseThrow())),
            String.valueOf(
                Numbers.plus(Numbers.as(char.class, Numbers.of(to).orElseThrow()), offset)),
            choices);
      }
      if (from instanceof Long length
          && to instanceof Long wanted
          && length == text.length()
          && wanted >= 0
          && wanted < 300
          && choices.chance(0.8)) {
        int size = Math.max(0, wanted.intValue() + offset);
        return Optional.of(
            (text + (text.isEmpty() ? "1" : text.substring(text.length() - 1)).repeat(size))
                .substring(0, size));
      }
      return replaced(
          text,
          from.toString(),
          to instanceof Long number ? Long.toString(number + offset) : to.toString(),
          choices);
    }
    Optional<Number> wanted = Numbers.of(to);
    boolean equal =
        Numbers.of(literal)
            .flatMap(
                own -> Numbers.of(from).filter(seen -> seen.doubleValue() == own.doubleValue()))
            .isPresent();
    return wanted
        .filter(_ -> equal)
        .map(number -> Numbers.plus(Numbers.as(literal.getClass(), number), offset));
  }

  private static Optional<Object> replaced(String text, String part, String by, Choices choices) {
    List<Integer> places =
        IntStream.rangeClosed(0, text.length())
            .filter(at -> text.regionMatches(true, at, part, 0, part.length()))
            .boxed()
            .toList();
    if (places.isEmpty() || (part.isEmpty() && !text.isEmpty() && choices.chance(0.7))) {
      return Optional.empty();
    }
    int at = choices.any(places);
    return Optional.of(text.substring(0, at) + by + text.substring(at + part.length()));
  }

  /** The literal moved by the difference of the operands, as if it were a term of one of them. */
  static Optional<Object> shifted(Object literal, Object from, Object to, int offset) {
    if (literal instanceof String && to instanceof String) {
      return Optional.of(to);
    }
    if (Numbers.of(literal).isEmpty()
        || !(from instanceof Number seen)
        || !(to instanceof Number wanted)) {
      return Optional.empty();
    }
    return Optional.of(
        Numbers.isFloating(seen)
            ? Numbers.plus(literal, wanted.doubleValue() - seen.doubleValue() + offset)
            : Numbers.plus(literal, wanted.longValue() - seen.longValue() + offset));
  }
}
