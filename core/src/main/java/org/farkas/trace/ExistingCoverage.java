package org.farkas.trace;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.farkas.model.DecisionModel;
import org.jspecify.annotations.NullMarked;

/**
 * What the project's own passing tests showed of one source file.
 *
 * @param tests together they show every row and selection that any test showed
 */
@NullMarked
public record ExistingCoverage(List<Test> tests) {
  /** Where a test stands. */
  public enum Origin {
    PROJECT,
    /** In the suite of this file; it is known only by its text. */
    SUITE,
    /** In a suite that Farkas has written for a whole library. */
    LIBRARY
  }

  /** A test, by the name that its runner gives it. */
  public record Test(String name, Observations observations, Origin origin) {
    public Test(String name, Observations observations) {
      this(name, observations, Origin.PROJECT);
    }

    /** Whether it stands in a suite of Farkas. */
    public boolean inSuite() {
      return origin != Origin.PROJECT;
    }
  }

  /** The functions in which the tests showed a row. */
  public Set<String> functions(DecisionModel model) {
    return tests.stream()
        .flatMap(test -> test.observations().rows().stream())
        .map(row -> model.decisions().get(row.decision()).function())
        .collect(Collectors.toSet());
  }

  /** What all tests showed in some functions. */
  public Observations in(DecisionModel model, Set<String> functions) {
    return in(model, functions, Set.of());
  }

  /** The same without what library tests showed in the {@code direct} ones. */
  public Observations in(DecisionModel model, Set<String> functions, Set<String> direct) {
    Observations all = new Observations(new LinkedHashSet<>(), new LinkedHashSet<>());
    for (Test test : tests) {
      Predicate<String> counts =
          it -> functions.contains(it) && !(test.origin == Origin.LIBRARY && direct.contains(it));
      test.observations().rows().stream()
          .filter(row -> counts.test(model.decisions().get(row.decision()).function()))
          .forEach(all.rows()::add);
      test.observations().selections().stream()
          .filter(each -> counts.test(model.switches().get(each.switchId()).function()))
          .forEach(all.selections()::add);
    }
    return all;
  }
}
