package org.farkas.jvm.agent;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The value of a static field and the state of the objects that it reaches: fields of the project's
 * classes, and {@link ContainerKind containers}. Objects of libraries, such as loggers, are left
 * alone.
 */
@NullMarked
final class SavedState {
  /** Bounds the time that a comparison adds to each run. The nearest values are saved. */
  private static final int MAX_VALUES = 20_000;

  private static final ClassValue<List<Field>> INSTANCE_FIELDS =
      new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
          try {
            return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                .filter(SubjectLoader::isOwn)
                .flatMap(each -> Stream.of(each.getDeclaredFields()))
                .filter(each -> !Modifier.isStatic(each.getModifiers()) && each.trySetAccessible())
                .toList();
          } catch (LinkageError _) {
            return List.of(); // the type of some field is not on the class path
          }
        }
      };

  /** The fields and kinds of containers through which a value is reached, from last to first. */
  private record Route(Object step, @Nullable Route before) {}

  private record Reached(Object object, Route route) {}

  /** A saved field or container. */
  interface Cell {
    boolean changed();

    void restore();
  }

  private record RoutedCell(Cell cell, Route route) {}

  private record FieldCell(Field field, @Nullable Object owner, @Nullable Object value)
      implements Cell {
    @Override
    public boolean changed() {
      return !same(value, valueOf(field, owner));
    }

    @Override
    public void restore() {
      try {
        field.set(owner, value);
      } catch (IllegalAccessException e) {
        throw new LinkageError(field.toString(), e);
      }
    }
  }

  private final List<RoutedCell> cells = new ArrayList<>();

  private SavedState() {}

  static SavedState of(Field root) {
    SavedState saved = new SavedState();
    Deque<Reached> pending = new ArrayDeque<>();
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    saved.field(root, null, null, pending);
    for (int room = MAX_VALUES; room > 0 && !pending.isEmpty(); ) {
      Reached next = pending.remove();
      if (seen.add(next.object())) {
        List<Field> fields = INSTANCE_FIELDS.get(next.object().getClass());
        fields.forEach(each -> saved.field(each, next.object(), next.route(), pending));
        room -= fields.size() + saved.contents(next, room, pending);
      }
    }
    return saved;
  }

  private void field(
      Field field, @Nullable Object owner, @Nullable Route before, Deque<Reached> pending) {
    Route route = new Route(field, before);
    Object value = valueOf(field, owner);
    if (!Modifier.isFinal(field.getModifiers())) {
      cells.add(new RoutedCell(new FieldCell(field, owner, value), route));
    }
    follow(value, route, pending);
  }

  /** Saves the contents of a container, if they fit. Returns the number of values saved. */
  private int contents(Reached holder, int room, Deque<Reached> pending) {
    ContainerKind kind = ContainerKind.of(holder.object());
    SavedContents saved = kind == null ? null : SavedContents.of(kind, holder.object(), room);
    if (kind == null || saved == null) {
      return 0;
    }
    Route route = new Route(kind, holder.route());
    if (saved.isMutable()) {
      cells.add(new RoutedCell(saved, route));
    }
    saved.elements().forEach(each -> follow(each, route, pending));
    return saved.size();
  }

  private static void follow(@Nullable Object value, Route route, Deque<Reached> pending) {
    if (value != null && !isValue(value)) {
      pending.add(new Reached(value, route));
    }
  }

  private static boolean isValue(Object value) {
    return value instanceof String || Snapshots.isBoxed(value);
  }

  @SuppressWarnings("ReferenceEquality") // equals() would run code of the subject
  static boolean same(@Nullable Object one, @Nullable Object other) {
    return one == other || (one != null && isValue(one) && one.equals(other));
  }

  static @Nullable Object valueOf(Field field, @Nullable Object owner) {
    try {
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new LinkageError(field.toString(), e);
    }
  }

  /** Whether nothing that the field reaches can change. */
  boolean isEmpty() {
    return cells.isEmpty();
  }

  /** From now on, only what has changed so far is restored. */
  void forgetUnchanged() {
    cells.removeIf(each -> !each.cell().changed());
  }

  /**
   * Restores elements before their containers, because their hash codes may have changed.
   *
   * @return what a suite must save to do the same: fields as {@code class#field}, and names of
   *     {@link ContainerKind}s
   */
  List<String> restore() {
    List<String> steps = new ArrayList<>();
    Set<Route> reported = null;
    for (RoutedCell each : cells.reversed()) {
      if (each.cell().changed()) {
        each.cell().restore();
        reported = reported != null ? reported : Collections.newSetFromMap(new IdentityHashMap<>());
        for (Route at = each.route(); at != null && reported.add(at); at = at.before()) {
          steps.add(
              at.step() instanceof Field field
                  ? field.getDeclaringClass().getName() + "#" + field.getName()
                  : at.step().toString());
        }
      }
    }
    return steps;
  }
}
