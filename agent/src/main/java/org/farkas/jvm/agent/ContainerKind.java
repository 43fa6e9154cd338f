package org.farkas.jvm.agent;

import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The mutable objects of the JDK that are restored after a run, through their public methods. */
@NullMarked
public enum ContainerKind {
  ARRAY,
  COLLECTION,
  MAP,
  ATOMIC_BOOLEAN,
  ATOMIC_INTEGER,
  ATOMIC_LONG,
  ATOMIC_REFERENCE,
  BIT_SET,
  STRING_BUILDER;

  /** Null for other objects. A collection that the subject implements is restored by its fields. */
  static @Nullable ContainerKind of(Object object) {
    boolean jdk = object.getClass().getClassLoader() == null;
    return switch (object) {
      case Collection<?> _ when jdk || object instanceof ArrayList -> COLLECTION;
      case Map<?, ?> _ when jdk || object instanceof HashMap -> MAP;
      case AtomicBoolean _ -> ATOMIC_BOOLEAN;
      case AtomicInteger _ -> ATOMIC_INTEGER;
      case AtomicLong _ -> ATOMIC_LONG;
      case AtomicReference<?> _ -> ATOMIC_REFERENCE;
      case BitSet _ -> BIT_SET;
      case StringBuilder _ -> STRING_BUILDER;
      default -> object.getClass().isArray() ? ARRAY : null;
    };
  }

  /** The cost of a comparison, in values. Arrays of primitives are compared in blocks. */
  int size(Object holder) {
    return switch (this) {
      case ARRAY -> Array.getLength(holder) / (holder instanceof Object[] ? 1 : 16);
      case COLLECTION -> ((Collection<?>) holder).size();
      case MAP -> 2 * ((Map<?, ?>) holder).size();
      default -> 1;
    };
  }

  /** The contents as an array, which for an array is itself. Keys and values alternate. */
  Object read(Object holder) {
    return switch (this) {
      case ARRAY -> holder;
      case COLLECTION -> ((Collection<?>) holder).toArray();
      case MAP -> {
        List<@Nullable Object> all = new ArrayList<>(size(holder));
        ((Map<?, ?>) holder).forEach((key, value) -> Collections.addAll(all, key, value));
        yield all.toArray();
      }
      case ATOMIC_BOOLEAN -> new boolean[] {((AtomicBoolean) holder).get()};
      case ATOMIC_INTEGER, ATOMIC_LONG -> new long[] {((Number) holder).longValue()};
      case ATOMIC_REFERENCE -> new Object[] {((AtomicReference<?>) holder).get()};
      case BIT_SET -> ((BitSet) holder).toLongArray();
      case STRING_BUILDER -> holder.toString().toCharArray();
    };
  }

  /** Puts back what {@link #read} returned. */
  @SuppressWarnings("unchecked") // the elements came from the same container
  void write(Object holder, Object contents) {
    switch (this) {
      case ARRAY -> System.arraycopy(contents, 0, holder, 0, Array.getLength(holder));
      case COLLECTION -> refill((Collection<Object>) holder, (Object[]) contents);
      case MAP -> refill((Map<Object, Object>) holder, (Object[]) contents);
      case ATOMIC_BOOLEAN -> ((AtomicBoolean) holder).set(Array.getBoolean(contents, 0));
      case ATOMIC_INTEGER -> ((AtomicInteger) holder).set((int) Array.getLong(contents, 0));
      case ATOMIC_LONG -> ((AtomicLong) holder).set(Array.getLong(contents, 0));
      case ATOMIC_REFERENCE -> ((AtomicReference<Object>) holder).set(Array.get(contents, 0));
      case BIT_SET -> {
        ((BitSet) holder).clear();
        ((BitSet) holder).or(BitSet.valueOf((long[]) contents));
      }
      case STRING_BUILDER ->
          ((StringBuilder) holder).delete(0, Integer.MAX_VALUE).append((char[]) contents);
    }
  }

  private static void refill(Collection<Object> all, Object[] elements) {
    if (all instanceof List<Object> list && list.size() == elements.length) {
      for (int i = 0; i < elements.length; i++) {
        list.set(i, elements[i]); // Arrays.asList allows nothing else
      }
    } else {
      all.clear();
      Collections.addAll(all, elements);
    }
  }

  private static void refill(Map<Object, Object> map, Object[] entries) {
    map.clear();
    for (int i = 0; i < entries.length; i += 2) {
      map.put(entries[i], entries[i + 1]);
    }
  }
}
