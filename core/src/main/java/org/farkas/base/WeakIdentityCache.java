package org.farkas.base;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Caches a function of immutable objects that are too large to compare by value. An entry lives as
 * long as its key, so a value must not refer to its key. Safe for several threads, which may each
 * compute the same value.
 */
@NullMarked
public final class WeakIdentityCache<K, V> {
  private final Function<K, V> function;
  private final Map<Key, V> values = new ConcurrentHashMap<>();
  private final ReferenceQueue<Object> collected = new ReferenceQueue<>();

  public WeakIdentityCache(Function<K, V> function) {
    this.function = function;
  }

  public V get(K key) {
    for (Reference<?> gone = collected.poll(); gone != null; gone = collected.poll()) {
      values.remove((Key) gone);
    }
    V value = values.get(new Key(key, null));
    if (value == null) {
      value = function.apply(key);
      values.put(new Key(key, collected), value);
    }
    return value;
  }

  private static final class Key extends WeakReference<Object> {
    private final int hash;

    Key(Object referent, @Nullable ReferenceQueue<Object> queue) {
      super(referent, queue);
      this.hash = System.identityHashCode(referent);
    }

    @Override
    public boolean equals(@Nullable Object other) {
      Object referent = get();
      return this == other
          || (referent != null && other instanceof Key key && key.refersTo(referent));
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }
}
