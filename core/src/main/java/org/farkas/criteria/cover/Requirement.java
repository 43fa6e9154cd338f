package org.farkas.criteria.cover;

import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Something that a suite must show. It is met if one of its options is met.
 *
 * <p>Tests are bit numbers. Nobody changes the bit sets.
 */
@NullMarked
public record Requirement(List<Option> options) {
  public Requirement {
    options = List.copyOf(options);
  }

  /** Met by a suite with a test of each set, such as the tests of the two rows of a pair. */
  public record Option(BitSet first, BitSet second) {
    boolean metBy(BitSet suite) {
      return first.intersects(suite) && second.intersects(suite);
    }
  }

  /** Met by any one of these tests. */
  public static Requirement anyOf(BitSet tests) {
    return new Requirement(List.of(new Option(tests, tests)));
  }

  public boolean metBy(BitSet suite) {
    return options.stream().anyMatch(option -> option.metBy(suite));
  }
}
