package org.farkas.jvm.agent;

import java.io.File;
import java.io.StringWriter;
import java.lang.reflect.Array;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.UUID;
import org.farkas.jvm.agent.Messages.Snapshot;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Describes values for assertions. */
@NullMarked
final class Snapshots {
  static final Snapshot NONE = new Snapshot(Snapshot.Form.NONE, null);

  private static final int MAX_TEXT_LENGTH = 200;
  private static final int MAX_ELEMENTS = 16;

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

  private Snapshots() {}

  static boolean isBoxed(Object value) {
    return BOXES.contains(value.getClass());
  }

  /**
   * Describes one result.
   *
   * @param results those of the run so far
   */
  @SuppressWarnings("ReferenceEquality") // for assertSame
  static Snapshot of(@Nullable Object[] results, int index) {
    Object value = results[index];
    if (value == null) {
      return new Snapshot(Snapshot.Form.NULL, null);
    }
    if (isLiteral(value)) {
      return new Snapshot(Snapshot.Form.LITERAL, value);
    }
    if (value instanceof Enum<?> constant) {
      return new Snapshot(
          Snapshot.Form.ENUM, List.of(constant.getDeclaringClass().getName(), constant.name()));
    }
    if (value.getClass().isArray()) {
      int length = Array.getLength(value);
      List<@Nullable Object> elements = new ArrayList<>();
      for (int i = 0; i < Math.min(length, MAX_ELEMENTS + 1); i++) {
        elements.add(Array.get(value, i));
      }
      return length > 0 && areLiterals(elements)
          ? new Snapshot(Snapshot.Form.ELEMENTS, elements)
          : new Snapshot(Snapshot.Form.SIZE, length);
    }
    Snapshot contents = value.getClass().getClassLoader() == null ? ofJdk(value) : null;
    for (int i = 0; i < index && contents == null; i++) {
      contents = results[i] == value ? new Snapshot(Snapshot.Form.SAME, i) : null;
    }
    return contents != null ? contents : new Snapshot(Snapshot.Form.NOT_NULL, null);
  }

  private static @Nullable Snapshot ofJdk(Object value) {
    try {
      if (hasStableText(value) && value.toString().length() <= MAX_TEXT_LENGTH) {
        return new Snapshot(Snapshot.Form.TEXT, value.toString());
      }
      return value instanceof Collection<?> all
          ? new Snapshot(Snapshot.Form.SIZE, all.size())
          : value instanceof Map<?, ?> map ? new Snapshot(Snapshot.Form.SIZE, map.size()) : null;
    } catch (RuntimeException _) {
      return null; // a view of a collection that has changed since
    }
  }

  /** Whether {@code toString()} is specified, so that other JDKs give the same. */
  private static boolean hasStableText(Object value) {
    return switch (value) {
      case List<?> list -> !list.isEmpty() && areLiterals(list);
      case Set<?> set ->
          (set.size() == 1 || (set instanceof SequencedSet && !set.isEmpty())) && areLiterals(set);
      case Map<?, ?> map -> hasStableText(map.keySet()) && areLiterals(map.values());

      case Number _,
          StringBuilder _,
          StringBuffer _,
          StringWriter _,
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

  private static boolean areLiterals(Collection<?> values) {
    return values.size() <= MAX_ELEMENTS
        && values.stream().allMatch(each -> each == null || isLiteral(each));
  }

  private static boolean isLiteral(Object value) {
    return value instanceof String text ? text.length() <= MAX_TEXT_LENGTH : isBoxed(value);
  }
}
