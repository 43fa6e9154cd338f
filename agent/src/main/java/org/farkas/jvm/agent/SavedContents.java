package org.farkas.jvm.agent;

import java.lang.reflect.Array;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A copy of the contents of one container. A view may throw when it is read or written. It is then
 * left alone, and is restored only with the container that it shows.
 */
@NullMarked
final class SavedContents implements SavedState.Cell {
  private final ContainerKind kind;
  private final Object holder;
  private final int size;
  private Object copy;

  private SavedContents(ContainerKind kind, Object holder, int size) {
    this.kind = kind;
    this.holder = holder;
    this.size = size;
    this.copy = copyOf(kind.read(holder));
  }

  /** Null if the container has more than {@code room} values, or cannot be read. */
  static @Nullable SavedContents of(ContainerKind kind, Object holder, int room) {
    try {
      int size = kind.size(holder);
      return size > room ? null : new SavedContents(kind, holder, size);
    } catch (RuntimeException _) {
      return null;
    }
  }

  private static Object copyOf(Object array) {
    int length = Array.getLength(array);
    Object copy = Array.newInstance(array.getClass().getComponentType(), length);
    System.arraycopy(array, 0, copy, 0, length);
    return copy;
  }

  int size() {
    return size;
  }

  /** False for the JDK's unmodifiable collections, which need no comparison. */
  boolean isMutable() {
    String name = holder.getClass().getName();
    return !name.startsWith("java.util.ImmutableCollections$")
        && !name.startsWith("java.util.Collections$Unmodifiable");
  }

  /** The objects that the container held. */
  List<@Nullable Object> elements() {
    return copy instanceof Object[] all ? Arrays.asList(all) : List.of();
  }

  @Override
  public boolean changed() {
    try {
      Object now = kind.read(holder);
      return now instanceof Object[] all
          ? !Arrays.equals((Object[]) copy, all, (a, b) -> SavedState.same(a, b) ? 0 : 1)
          : !Objects.deepEquals(copy, now);
    } catch (RuntimeException _) {
      return false;
    }
  }

  @Override
  public void restore() {
    try {
      kind.write(holder, copy);
      copy = copyOf(kind.read(holder)); // a hash table that has grown has another order
    } catch (RuntimeException _) {
      // See the comment of this class.
    }
  }
}
