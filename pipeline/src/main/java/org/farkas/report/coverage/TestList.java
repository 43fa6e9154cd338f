package org.farkas.report.coverage;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The tests that show something, those of the suite first. Reports name only the first few. */
@NullMarked
public record TestList(List<TestCase> all) {
  private static final int MAX_SHOWN = 6;

  public static TestList of(Stream<TestCase> tests) {
    Set<Integer> seen = new HashSet<>();
    return new TestList(
        tests
            .filter(each -> seen.add(each.number()))
            .sorted(Comparator.comparing((TestCase each) -> !each.inSuite()))
            .toList());
  }

  public List<TestCase> shown() {
    return all.subList(0, Math.min(MAX_SHOWN, all.size()));
  }

  /** How many are not shown. */
  public int more() {
    return all.size() - shown().size();
  }

  public Stream<TestCase> inSuite() {
    return all.stream().filter(TestCase::inSuite);
  }
}
