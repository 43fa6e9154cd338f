package org.farkas.base;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** What can be reached by a relation. */
@NullMarked
public final class Reachable {
  private Reachable() {}

  /** The start and all that follows from it, each once, the nearest first. */
  public static <T> List<T> from(T start, Function<T, ? extends Collection<T>> next) {
    List<T> found = new ArrayList<>(List.of(start));
    Set<T> seen = new HashSet<>(found);
    for (int i = 0; i < found.size(); i++) {
      next.apply(found.get(i)).stream().filter(seen::add).forEach(found::add);
    }
    return found;
  }
}
