package org.farkas.source.observers;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** The observers of a file that do not compile. */
@NullMarked
public final class RefusedObservers {
  /** Each round costs a compilation, so the file does without observers after this many. */
  private static final int MOST_ROUNDS = 4;

  private final Set<String> parts = new HashSet<>();
  private int rounds;

  /**
   * Adds what one compilation has refused. Returns whether the text changes.
   *
   * @param names what follows {@link ObserverText#MARKER} in the places of its errors
   */
  public boolean add(Set<String> names) {
    if (names.isEmpty() || hasAll()) {
      return false;
    }
    rounds =
        parts.addAll(names) && !names.contains(ObserverText.TEMPLATES) ? rounds + 1 : MOST_ROUNDS;
    return true;
  }

  public boolean hasAll() {
    return rounds >= MOST_ROUNDS;
  }

  boolean has(String name) {
    return parts.contains(name);
  }
}
