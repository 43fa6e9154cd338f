package org.farkas.evolve;

import org.jspecify.annotations.NullMarked;

/** Makes and changes tests. The goal says what the new test is for. */
@NullMarked
public interface Variation<T> {
  T create(int goal);

  T mutate(T test, int goal);

  T cross(T first, T second);
}
