package org.farkas.jvm.agent.fakes;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The argument by which a call looks something up, as in {@code getHeader("Accept")} or {@code
 * find(User.class, id)}.
 *
 * @param type the name of {@code String}, of {@code Class} or of an enum
 * @param text the string, the name of the class, or that of the constant
 */
@NullMarked
public record AnswerKey(int position, String type, String text) {
  private static final int MAX_LENGTH = 80;

  /** The key of a call: its first class, or else its first string or enum constant. */
  static Optional<AnswerKey> of(List<@Nullable Object> arguments) {
    return IntStream.range(0, arguments.size())
        .mapToObj(i -> of(i, arguments.get(i)))
        .flatMap(Optional::stream)
        .min(Comparator.comparing(each -> !each.isClass()));
  }

  private static Optional<AnswerKey> of(int position, @Nullable Object argument) {
    return switch (argument) {
      case String text when text.length() <= MAX_LENGTH && text.chars().allMatch(it -> it >= ' ') ->
          Optional.of(new AnswerKey(position, String.class.getName(), text));
      case Class<?> type ->
          Optional.of(new AnswerKey(position, Class.class.getName(), type.getName()));
      case Enum<?> constant ->
          Optional.of(
              new AnswerKey(position, constant.getDeclaringClass().getName(), constant.name()));
      case null, default -> Optional.empty();
    };
  }

  boolean matches(@Nullable Object[] arguments) {
    return arguments[position] instanceof String given
        ? given.equals(text) && isString()
        : of(position, arguments[position]).filter(this::equals).isPresent();
  }

  public boolean isString() {
    return type.equals(String.class.getName());
  }

  public boolean isClass() {
    return type.equals(Class.class.getName());
  }

  /** The class that a test names when it writes this key. */
  public String namedClass() {
    return isClass() ? text : type;
  }
}
