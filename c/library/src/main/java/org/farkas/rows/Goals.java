package org.farkas.rows;

import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** The goals that a run has reached. The array of their numbers never changes. */
@NullMarked
public final class Goals {
  private final int[] numbers;

  public Goals(IntStream numbers) {
    this.numbers = numbers.toArray();
  }

  public IntStream stream() {
    return Arrays.stream(numbers);
  }

  int size() {
    return numbers.length;
  }

  int get(int index) {
    return numbers[index];
  }

  boolean containsAll(BitSet wanted) {
    int found = 0;
    for (int each : numbers) {
      found += wanted.get(each) ? 1 : 0;
    }
    return found == wanted.cardinality();
  }
}
