package org.farkas.base;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** What can be reached by a relation. */
@NullMarked
public final class Reachable {
  private Reachable() {}

  /** The start and all that follows from it, each once, the nearest first. */
  public static <T> List<T> from(T start, Function<T, ? extends Collection<T>> next) {
    return List.copyOf(fromAll(List.of(start), each -> next.apply(each).stream()));
  }

  /** The same for several starts. The set may be changed. */
  public static <T> SequencedSet<T> fromAll(
      Collection<? extends T> starts, Function<T, Stream<? extends T>> next) {
    SequencedSet<T> found = new LinkedHashSet<>(starts);
    Deque<T> pending = new ArrayDeque<>(found);
    while (!pending.isEmpty()) {
      next.apply(pending.remove()).filter(found::add).forEach(pending::add);
    }
    return found;
  }
}
