package org.farkas.jvm.oracle;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.Snapshots.Shape;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What a run shows of a value, and what an assertion expects of it. */
@NullMarked
public sealed interface Expected {
  /** A boxed primitive, a string or null. A floating number may be off by the tolerance. */
  record Literal(@Nullable Object value, double tolerance) implements Expected {}

  /** An enum constant, or an object in a public constant. */
  record Constant(String owner, String name) implements Expected {}

  /** The result of the step with this index. */
  record Same(int step) implements Expected {}

  /** An object of the JDK with a specified {@code toString()}; for a class, its name. */
  record Text(String type, String text) implements Expected {}

  /** The parts of an unordered shape are sorted. */
  record Parts(Shape shape, String type, List<Expected> parts) implements Expected {}

  record Size(Shape shape, String type, int size) implements Expected {}

  /** Any object; the run saw one of this class. */
  record Present(String type) implements Expected {}

  /** The step did not return. */
  record Missing() implements Expected {}

  /**
   * Reads a snapshot.
   *
   * @param regular the number of steps whose results an assertion can name
   */
  static Expected of(Messages.Snapshot snapshot, int regular) {
    Object value = snapshot.value();
    List<?> all = value instanceof List<?> list ? list : List.of();
    IntFunction<String> text = i -> String.valueOf(all.get(i));
    return switch (snapshot.form()) {
      case NULL, LITERAL -> new Literal(value, 0);
      case ENUM -> new Constant(text.apply(0), text.apply(1));
      case TEXT -> new Text(text.apply(0), text.apply(1));
      case SAME ->
          value instanceof Integer step && step < regular
              ? new Same(step)
              : new Present(Object.class.getName());
      case NOT_NULL -> new Present(String.valueOf(value));
      case NONE -> new Missing();
      case SIZE -> new Size(Shape.valueOf(text.apply(0)), text.apply(1), (Integer) all.get(2));
      case ELEMENTS ->
          parts(
              Shape.valueOf(text.apply(0)),
              text.apply(1),
              ((List<?>) all.get(2))
                  .stream().map(each -> of((Messages.Snapshot) each, regular)).toList());
    };
  }

  private static Parts parts(Shape shape, String type, List<Expected> parts) {
    boolean unordered = shape == Shape.SET || shape == Shape.BAG || shape == Shape.MAP;
    Comparator<Expected> order =
        Comparator.<Expected>comparingDouble(
                each ->
                    each instanceof Literal(Number number, double _)
                        ? number.doubleValue()
                        : Double.NaN)
            .thenComparing(Object::toString);
    return new Parts(shape, type, unordered ? parts.stream().sorted(order).toList() : parts);
  }

  /** Whether an assertion of this value passes for another. */
  default boolean accepts(Expected actual) {
    return switch (this) {
      case Literal(Number number, double tolerance) when tolerance > 0 ->
          actual instanceof Literal(Number other, double _)
              && Math.abs(number.doubleValue() - other.doubleValue()) <= tolerance;
      case Present _ -> !(actual instanceof Missing) && !actual.equals(new Literal(null, 0));
      case Size own -> actual.asSize().filter(each -> each.size == own.size).isPresent();
      case Text own -> actual instanceof Text other && other.text.equals(own.text);
      case Parts own -> actual instanceof Parts other && accepts(own, other);
      case Literal _, Constant _, Same _, Missing _ -> equals(actual);
    };
  }

  private static boolean accepts(Parts own, Parts actual) {
    Parts other = own.shape == Shape.BAG ? parts(Shape.BAG, actual.type, actual.parts) : actual;
    return own.shape == other.shape
        && (own.shape != Shape.RECORD || own.type.equals(other.type))
        && own.parts.size() == other.parts.size()
        && IntStream.range(0, own.parts.size())
            .allMatch(i -> own.parts.get(i).accepts(other.parts.get(i)));
  }

  /** This or a weaker value that also accepts another: the elements in any order, or the size. */
  default Optional<Expected> weakenedFor(Expected actual) {
    Stream<Expected> anyOrder =
        this instanceof Parts own && own.shape == Shape.LIST
            ? Stream.of(parts(Shape.BAG, own.type, own.parts))
            : Stream.empty();
    return Stream.concat(Stream.concat(Stream.of(this), anyOrder), asSize().stream())
        .filter(each -> each.accepts(actual))
        .findFirst();
  }

  /** The size of an array, a container or an optional. */
  default Optional<Size> asSize() {
    return switch (this) {
      case Size size -> Optional.of(size);
      case Parts own when own.shape != Shape.RECORD ->
          Optional.of(new Size(own.shape, own.type, own.parts.size()));
      default -> Optional.empty();
    };
  }

  /** Itself and all values inside it. */
  default Stream<Expected> all() {
    return this instanceof Parts own
        ? Stream.concat(Stream.of(this), own.parts.stream().flatMap(Expected::all))
        : Stream.of(this);
  }

  /** Whether it is null, false, zero or empty. */
  default boolean isDefault() {
    return this instanceof Literal literal
        ? String.valueOf(literal.value).matches("null|false|0|0\\.0|")
        : asSize().filter(each -> each.size == 0).isPresent();
  }
}
