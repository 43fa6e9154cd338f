package org.farkas.app.project.kept;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.farkas.app.committed.Ownership;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.app.run.CommittedSuite;
import org.farkas.app.run.ExtraSuite;
import org.farkas.base.Budget;
import org.farkas.job.output.OutputFolder;
import org.farkas.report.ModuleReport.Change;
import org.farkas.report.TestOutcome;
import org.farkas.trace.ExistingCoverage;
import org.jspecify.annotations.NullMarked;

/** What the tests of an {@link ExtraSuite} say about the code as it is now, and what they cover. */
@NullMarked
final class ExtraReview {
  /** By the name of a test, or of the suite's file if that has no test. */
  final Map<String, Change> problems = new LinkedHashMap<>();

  /** The tests whose removal the user has accepted. */
  final Set<String> dropped = new HashSet<>();

  final List<ExistingCoverage.Test> measured = new ArrayList<>();

  private final ExtraSuite suite;
  private final ModuleCode code;
  private final SuiteText text;
  private final Ownership team;

  ExtraReview(ExtraSuite suite, ModuleCode code) {
    this.suite = suite;
    this.code = code;
    this.text = suite.text();
    this.team = Ownership.of(text, suite.record());
  }

  String name() {
    return suite.name();
  }

  boolean isEdited(String test) {
    return text.tests().contains(test) ? team.tests().contains(test) : team.hasText();
  }

  /**
   * Takes the outcome of its run, and measures the tests that have passed.
   *
   * @param excused see {@link JudgedSuite#isExcused}
   */
  void review(CommittedSuite.Outcome outcome, boolean excused, Budget whole) {
    String function = suite.header().function();
    if (excused) {
      code.note("warning: %s %s".formatted(suite.file(), outcome.problem()));
      return;
    } else if (outcome.end() != CommittedSuite.End.RAN) {
      for (String test : text.tests().isEmpty() ? Set.of(suite.file()) : text.tests()) {
        problems.put(
            test, Change.notCompared(function, test, suite.file() + " " + outcome.problem()));
      }
      return;
    }
    for (TestOutcome each : outcome.failures()) {
      String test = outcome.testOf(each, text).orElse(each.title());
      problems.put(
          test,
          new Change(
              function,
              test,
              CommittedSuite.explanation(each),
              each.status() != TestOutcome.Status.NOT_RUN));
    }
    List<String> passed =
        outcome.tests().stream()
            .filter(TestOutcome::passed)
            .flatMap(it -> outcome.testOf(it, text).stream())
            .filter(it -> !problems.containsKey(it))
            .distinct()
            .toList();
    if (!passed.isEmpty()) {
      coverage(whole).ifPresent(coverage -> passed.forEach(it -> credit(it, coverage)));
    }
  }

  /** The instrumented source has the macros of the module, and may be other code without them. */
  private Optional<SuiteCoverage> coverage(Budget whole) {
    if (!ExtraSuite.macros(code.source().flags()).equals(suite.header().macros())) {
      return withoutCoverage("it is compiled with other macros than this run");
    }
    Draft draft = new Draft(text, suite.header().build(), List.of());
    return SuiteCoverage.of(draft, suite.folder(), code, whole)
        .or(() -> withoutCoverage("it cannot be instrumented"));
  }

  private Optional<SuiteCoverage> withoutCoverage(String cause) {
    code.note("warning: %s earns no coverage, because %s".formatted(suite.file(), cause));
    return Optional.empty();
  }

  private void credit(String test, SuiteCoverage coverage) {
    measured.add(
        new ExistingCoverage.Test(
            name() + "/" + test, coverage.of(test), ExistingCoverage.Origin.SUITE));
  }

  /** Removes the dropped tests, or the whole suite if nothing is left. It follows a moved file. */
  void write() {
    OutputFolder out = code.layout().out();
    Path source = code.layout().root().resolve(code.source().file()).normalize();
    if (dropped.isEmpty() && source.equals(suite.source())) {
      return;
    }
    out.claim(suite.paths());
    SuiteText left = text.without(dropped);
    if (!dropped.isEmpty()
        && left.tests().isEmpty()
        && (team.code().isEmpty() || !team.tests().isEmpty())) {
      out.deleteFolder(suite.path(""));
    } else {
      left.texts().forEach((file, each) -> out.store(suite.fileWith(file, each)));
      out.store(suite.testing(source).recordFile());
    }
  }
}
