package org.farkas.emit.request;

import java.util.AbstractList;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** The tests of a suite, with what the writer of each test asks about all of them. Immutable. */
@NullMarked
final class TestList extends AbstractList<EmissionTest> implements RandomAccess {
  private final List<EmissionTest> tests;
  private final Map<String, List<EmissionTest>> byUnit;
  private final boolean failAllocations;

  private TestList(List<EmissionTest> tests) {
    this.tests = List.copyOf(tests);
    this.byUnit =
        tests.stream()
            .collect(Collectors.groupingBy(TestList::unitOf, Collectors.toUnmodifiableList()));
    this.failAllocations =
        tests.stream().anyMatch(test -> !test.inputs().failingAllocations().isEmpty());
  }

  static TestList of(List<EmissionTest> tests) {
    return tests instanceof TestList indexed ? indexed : new TestList(tests);
  }

  private static String unitOf(EmissionTest test) {
    return test.inputs().kind().unit();
  }

  List<EmissionTest> ofSameUnit(EmissionTest test) {
    return byUnit.getOrDefault(unitOf(test), List.of());
  }

  /** Whether some test lets an allocation fail. */
  boolean failAllocations() {
    return failAllocations;
  }

  @Override
  public EmissionTest get(int index) {
    return tests.get(index);
  }

  @Override
  public int size() {
    return tests.size();
  }
}
