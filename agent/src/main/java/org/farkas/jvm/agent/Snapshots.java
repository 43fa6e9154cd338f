package org.farkas.jvm.agent;

import java.io.CharArrayWriter;
import java.io.File;
import java.io.StringWriter;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Currency;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.farkas.jvm.agent.Messages.Snapshot;
import org.farkas.jvm.agent.Messages.Snapshot.Form;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Describes values for assertions. It calls no method of an object of the subject. */
@NullMarked
@SuppressWarnings("ReferenceEquality") // for assertSame
public final class Snapshots {
  static final Snapshot NONE = new Snapshot(Form.NONE, null);
  private static final int MAX_TEXT_LENGTH = 400;
  private static final int MAX_ELEMENTS = 16;
  private static final int MAX_PRIMITIVE_ELEMENTS = 64;
  private static final int MAX_DEPTH = 3;
  private static final Set<Class<?>> BOXES =
      Set.of(
          Integer.class,
          Long.class,
          Boolean.class,
          Double.class,
          Character.class,
          Float.class,
          Short.class,
          Byte.class);

  /** How a value is made of parts. */
  public enum Shape {
    ARRAY,
    LIST,
    /** A deque. */
    ORDERED,
    SET,
    /** Another collection; its order is not specified. */
    BAG,
    /** Its parts are lists of a key and a value. */
    MAP,
    OPTIONAL,
    RECORD
  }

  private final @Nullable Object[] results;

  /** The number of results that a part can be identical with. */
  private final int known;

  private Snapshots(@Nullable Object[] results, int known) {
    this.results = results;
    this.known = known;
  }

  static boolean isBoxed(Object value) {
    return BOXES.contains(value.getClass());
  }

  /**
   * Describes one result.
   *
   * @param results those of the run so far
   */
  static Snapshot of(@Nullable Object[] results, int index) {
    try {
      return new Snapshots(results, index).describe(results[index], 0);
    } catch (ReflectiveOperationException | RuntimeException | Guards.Stop | StackOverflowError _) {
      // for example a view of a collection that has changed since
      return new Snapshot(Form.NOT_NULL, Object.class.getName());
    }
  }

  private Snapshot describe(@Nullable Object value, int depth) throws ReflectiveOperationException {
    if (value == null) {
      return new Snapshot(Form.NULL, null);
    }
    Class<?> type = value.getClass();
    if (value instanceof String text ? text.length() <= MAX_TEXT_LENGTH : isBoxed(value)) {
      return new Snapshot(Form.LITERAL, value);
    }
    if (value instanceof Enum<?> constant) {
      return new Snapshot(
          Form.ENUM, List.of(constant.getDeclaringClass().getName(), constant.name()));
    }
    Snapshot contents = depth <= MAX_DEPTH ? contents(value, depth) : null;
    boolean immutable = value instanceof Comparable && !(value instanceof Appendable);
    if (contents != null && !immutable) {
      return contents;
    }
    for (int i = 0; i < (depth == 0 ? known : results.length); i++) {
      if (results[i] == value && (contents == null || i < known)) {
        return new Snapshot(Form.SAME, i);
      }
    }
    if (contents != null) {
      return contents;
    }
    if (type.isRecord() && SubjectLoader.isOwn(type) && depth <= MAX_DEPTH) {
      List<@Nullable Object> components = new ArrayList<>();
      for (RecordComponent each : type.getRecordComponents()) {
        Field field = type.getDeclaredField(each.getName());
        field.setAccessible(true);
        components.add(field.get(value));
      }
      return parts(Shape.RECORD, type, components, depth);
    }
    return constantFor(value).orElse(new Snapshot(Form.NOT_NULL, type.getName()));
  }

  /** The public constant of its own class that holds an object, such as {@code Money.ZERO}. */
  private static Optional<Snapshot> constantFor(Object value) throws IllegalAccessException {
    Class<?> type = value.getClass();
    int constant = Modifier.PUBLIC | Modifier.STATIC | Modifier.FINAL;
    try {
      for (Field each : SubjectLoader.isOwn(type) ? type.getDeclaredFields() : new Field[0]) {
        if ((each.getModifiers() & constant) == constant
            && each.trySetAccessible()
            && each.get(null) == value) {
          return Optional.of(new Snapshot(Form.ENUM, List.of(type.getName(), each.getName())));
        }
      }
      return Optional.empty();
    } catch (LinkageError _) {
      return Optional.empty(); // the type of a field is missing
    }
  }

  /** Null unless it is an array, or a container or a value of the JDK. */
  private @Nullable Snapshot contents(Object value, int depth) throws ReflectiveOperationException {
    Class<?> type = value.getClass();
    if (type.isArray()) {
      int length = Array.getLength(value);
      return length
              > (type.getComponentType().isPrimitive() ? MAX_PRIMITIVE_ELEMENTS : MAX_ELEMENTS)
          ? size(Shape.ARRAY, type, length)
          : parts(
              Shape.ARRAY,
              type,
              IntStream.range(0, length).mapToObj(i -> Array.get(value, i)).toList(),
              depth);
    }
    if (!type.getModule().isNamed()) {
      return null;
    }
    return switch (value) {
      case List<?> all -> elements(Shape.LIST, all, depth);
      case Deque<?> all -> elements(Shape.ORDERED, all, depth);
      case Set<?> all -> elements(Shape.SET, all, depth);
      case Collection<?> all -> elements(Shape.BAG, all, depth);
      case Map<?, ?> map ->
          map.size() > MAX_ELEMENTS
              ? size(Shape.MAP, type, map.size())
              : parts(
                  Shape.MAP,
                  type,
                  map.entrySet().stream()
                      .map(each -> Arrays.asList(each.getKey(), each.getValue()))
                      .toList(),
                  depth - 1);
      case Optional<?> one -> parts(Shape.OPTIONAL, type, one.stream().toList(), depth);
      case OptionalInt one -> parts(Shape.OPTIONAL, type, one.stream().boxed().toList(), depth);
      case OptionalLong one -> parts(Shape.OPTIONAL, type, one.stream().boxed().toList(), depth);
      case OptionalDouble one -> parts(Shape.OPTIONAL, type, one.stream().boxed().toList(), depth);
      case Class<?> named -> new Snapshot(Form.TEXT, List.of(type.getName(), named.getName()));
      default ->
          hasStableText(value) && value.toString().length() <= MAX_TEXT_LENGTH
              ? new Snapshot(Form.TEXT, List.of(type.getName(), value.toString()))
              : null;
    };
  }

  private Snapshot elements(Shape shape, Collection<?> all, int depth)
      throws ReflectiveOperationException {
    return all.size() > MAX_ELEMENTS
        ? size(shape, all.getClass(), all.size())
        : parts(shape, all.getClass(), all, depth);
  }

  private static Snapshot size(Shape shape, Class<?> type, int size) {
    return new Snapshot(Form.SIZE, List.of(shape.name(), type.getName(), size));
  }

  private Snapshot parts(Shape shape, Class<?> type, Collection<?> values, int depth)
      throws ReflectiveOperationException {
    List<Snapshot> parts = new ArrayList<>();
    for (Object each : values) {
      parts.add(describe(each, depth + 1));
    }
    return new Snapshot(Form.ELEMENTS, List.of(shape.name(), type.getName(), parts));
  }

  /** Whether {@code toString()} is specified, so that other JDKs give the same. */
  private static boolean hasStableText(Object value) {
    return switch (value) {
      case Number _,
          StringBuilder _,
          StringBuffer _,
          StringWriter _,
          CharArrayWriter _,
          Charset _,
          Currency _,
          Pattern _,
          UUID _,
          Locale _,
          URI _,
          File _,
          Path _,
          BitSet _ ->
          true;
      default ->
          value.getClass().getPackageName().equals("java.time")
              && !(value instanceof java.time.Clock);
    };
  }
}
