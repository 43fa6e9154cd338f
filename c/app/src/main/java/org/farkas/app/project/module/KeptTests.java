package org.farkas.app.project.module;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.replay.store.StoredTest;
import org.farkas.report.ModuleReport;
import org.farkas.search.Candidate;
import org.farkas.source.SourceModel;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.SeedFit;
import org.jspecify.annotations.NullMarked;

/** Follows the tests of one function from the committed suite into the next one. */
@NullMarked
final class KeptTests {
  static final KeptTests NONE = new KeptTests(List.of());

  /**
   * A test of the committed suite.
   *
   * @param inputs with which it runs on the current source; empty if it cannot
   * @param reason why the next suite would not have it
   */
  private record Test(String name, Optional<InputVector> inputs, String reason) {}

  private final List<Test> tests;

  private KeptTests(List<Test> tests) {
    this.tests = tests;
  }

  /**
   * Finds the committed tests among the runs of all stored ones.
   *
   * @param seeds the inputs that were run
   * @param runs in the order of the seeds
   * @param superseded the inputs of tests whose targets the project's own tests now cover
   */
  static KeptTests of(
      List<StoredTest> committed,
      SourceModel source,
      List<InputVector> seeds,
      List<Candidate> runs,
      Set<InputVector> superseded) {
    Set<InputVector> given = new HashSet<>(seeds);
    List<InputVector> clean =
        runs.stream().filter(Candidate::clean).map(Candidate::inputs).toList();
    // A run adapts the plans of stubs to the calls that the code makes now.
    Iterator<InputVector> adapted = clean.stream().filter(it -> !given.contains(it)).iterator();
    List<Test> tests = new ArrayList<>();
    for (StoredTest test : committed) {
      SeedFit.Fitted fitted = test.fitted(source);
      if (fitted.inputs().isEmpty()) {
        tests.add(new Test(test.id(), Optional.empty(), fitted.reason()));
      } else if (superseded.contains(fitted.inputs().get())) {
        tests.add(new Test(test.id(), Optional.empty(), "existing tests cover its targets"));
      } else if (clean.contains(fitted.inputs().get()) || adapted.hasNext()) {
        InputVector inputs = fitted.inputs().filter(clean::contains).orElseGet(adapted::next);
        tests.add(new Test(test.id(), Optional.of(inputs), "the new suite does not hold it"));
      } else {
        tests.add(new Test(test.id(), Optional.empty(), "its inputs now fault, or are not valid"));
      }
    }
    return new KeptTests(tests);
  }

  /** Tests whose stored inputs are gone, or have no meaning any more. */
  static KeptTests lost(Stream<String> names, String reason) {
    return new KeptTests(names.map(name -> new Test(name, Optional.empty(), reason)).toList());
  }

  List<InputVector> inputs() {
    return tests.stream().flatMap(test -> test.inputs().stream()).toList();
  }

  boolean losesAny() {
    return tests.stream().anyMatch(test -> test.inputs().isEmpty());
  }

  /** The tests that the next suite has neither by their inputs nor by their names. */
  List<ModuleReport.Change> dropped(
      String function, Predicate<InputVector> hasInputs, Predicate<String> hasName) {
    return tests.stream()
        .filter(test -> test.inputs().filter(hasInputs).isEmpty() && !hasName.test(test.name()))
        .map(test -> ModuleReport.Change.dropped(function, test.name(), test.reason()))
        .toList();
  }
}
