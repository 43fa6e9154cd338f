package org.farkas.jvm.existing;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/** One run of a named test. */
@NullMarked
final class TestRun {
  final String name;
  final long startMillis;
  final Hits hits = new Hits();

  /** Empty if its JVM ended first. */
  OptionalLong endMillis = OptionalLong.empty();

  /** Why it failed; an empty text if it was skipped. */
  Optional<String> problem = Optional.empty();

  TestRun(String name, long startMillis) {
    this.name = name;
    this.startMillis = startMillis;
  }

  boolean passed() {
    return endMillis.isPresent() && problem.isEmpty();
  }

  /** Gives hits that any of some runs may have caused to the first, if they all passed. */
  static void share(Hits hits, List<TestRun> runs) {
    if (runs.stream().allMatch(TestRun::passed)) {
      runs.getFirst().hits.add(hits);
    }
  }
}
