package org.farkas.jvm.suite;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.farkas.jvm.search.Goals;
import org.farkas.jvm.sequence.Catalog;
import org.jspecify.annotations.NullMarked;

/** Drops the tests that assert nothing, and those of members that the compiler has generated. */
@NullMarked
final class TellingTests {
  private TellingTests() {}

  /** The telling tests, and those of the others that alone cover a target. */
  static List<TestCase> of(Catalog catalog, Goals goals, List<TestCase> tests) {
    Function<TestCase, BitSet> covered =
        test -> goals.coveredBy(Objects.requireNonNull(test.run().result()));
    List<TestCase> kept = new ArrayList<>(tests);
    for (TestCase test : tests) {
      if (!test.fault()
          && (test.assertsNothing() || catalog.generated().contains(test.last().operation()))) {
        BitSet own = covered.apply(test);
        own.and(goals.targets());
        kept.stream()
            .filter(each -> !each.fault() && !each.equals(test))
            .forEach(each -> own.andNot(covered.apply(each)));
        if (own.isEmpty()) {
          kept.remove(test);
        }
      }
    }
    return kept;
  }
}
