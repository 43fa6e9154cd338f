package org.farkas.app.questions;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.committed.OutputCopy;
import org.farkas.app.committed.text.GivenTest;
import org.farkas.base.DiagnosticException;
import org.farkas.job.options.Options;
import org.farkas.report.ModuleReport;
import org.farkas.report.coverage.Status;
import org.farkas.report.coverage.TargetResult;
import org.jspecify.annotations.NullMarked;

/** Runs the suite of a file with and without a test that the caller has written. */
@NullMarked
record TestJudge(OpenProject project, Path file, Jobs jobs) {
  /** A suite with the test, and what has become of it. */
  private record Attempt(
      Suite suite,
      GivenTest test,
      Suite with,
      FileResults results,
      Optional<ModuleReport.Change> failure) {
    boolean builds() {
      return failure.filter(it -> !it.compared()).isEmpty();
    }
  }

  /** The test goes into the suite that has its name, or else into the first in which it builds. */
  Answers.Judgement judgement(String code) {
    List<Suite> suites =
        project.checked(file, "", jobs).suites().stream()
            .filter(it -> GivenTest.fits(it.text(), code))
            .sorted(
                Comparator.comparing(
                    it -> !it.text().tests().contains(new GivenTest(it.text(), code).name())))
            .toList();
    if (suites.isEmpty()) {
      throw DiagnosticException.user(
          "no-suite-for-test",
          file.getFileName() + " has no suite that could hold the test",
          "run farkas generate first");
    }
    Attempt first = attempt(suites.getFirst(), code);
    Attempt chosen =
        first.builds()
            ? first
            : suites.stream()
                .skip(1)
                .map(it -> attempt(it, code))
                .filter(Attempt::builds)
                .findFirst()
                .orElse(first);
    return chosen
        .failure
        .map(
            it ->
                new Answers.Judgement(
                    chosen.test.name(),
                    false,
                    it.cause(),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    "",
                    ""))
        .orElseGet(() -> effects(chosen));
  }

  private Attempt attempt(Suite suite, String code) {
    GivenTest test = new GivenTest(suite.text(), code);
    Suite given = suite.with(test.inSuite());
    FileResults results = run(given, "");
    // That run fills in the results of rows that have none.
    Suite with =
        project.isJava
            ? given
            : results.suites().stream()
                .filter(it -> it.path().equals(suite.path()))
                .findFirst()
                .orElse(given);
    // The file may lack a suite of its own, which is no fault of a test of its library.
    List<ModuleReport.Change> known =
        project.checked(file, "", jobs).changes().getOrDefault("", List.of());
    return new Attempt(
        suite,
        test,
        with,
        results,
        Stream.of(suite.path(), "")
            .flatMap(it -> results.changes().getOrDefault(it, List.of()).stream())
            .filter(it -> !known.contains(it))
            .filter(it -> !it.compared() || with.test(it.test()).equals(Optional.of(test.name())))
            .findFirst());
  }

  /** Mutants take most of the time, so only a passing test meets them. */
  private Answers.Judgement effects(Attempt passed) {
    Suite suite = passed.suite;
    Suite with = passed.with;
    GivenTest test = passed.test;
    String criterion = project.isJava ? "mutation" : "";
    FileResults after = project.isJava ? run(with, criterion) : passed.results;
    // A test that the suite holds already is compared with its absence.
    boolean isThere = with.text().hasCodeOf(suite.text());
    Suite without = isThere ? suite.with(suite.text().without(Set.of(test.name()))) : suite;
    FileResults before = isThere ? run(without, criterion) : project.checked(file, criterion, jobs);
    TestKills.Difference kills =
        new TestKills.Difference(onlyIn(after, before, true), onlyIn(before, after, true));
    String note = "";
    try {
      if (!project.isJava) {
        kills = new TestKills(project, file, jobs).of(test.name(), without, with, after);
      }
    } catch (DiagnosticException e) {
      note = "a suite cannot run on mutants: " + e.diagnostic().message();
    }
    List<String> gains = onlyIn(after, before, false);
    if (note.isEmpty() && gains.isEmpty() && kills.gained().isEmpty()) {
      note = "it gains no target and no mutant";
    }
    return new Answers.Judgement(
        test.name(),
        true,
        "",
        gains,
        onlyIn(before, after, false),
        kills.gained(),
        kills.lost(),
        note,
        isThere ? "" : with.patchOf(suite, project));
  }

  private FileResults run(Suite suite, String criterion) {
    try (OutputCopy copy = new OutputCopy(project.out, true, jobs::read)) {
      suite.writeTo(copy.path());
      return project.run(
          copy,
          file,
          criterion,
          Map.of(Options.ONLY_CHECK, "true", Options.ONLY_OWN_SUITES, "true"),
          jobs);
    }
  }

  /** The targets that only one run covers, or the mutants that only it kills. */
  private static List<String> onlyIn(FileResults one, FileResults other, boolean mutants) {
    Set<String> shared = covered(other).map(TargetResult::key).collect(Collectors.toSet());
    return Answers.cut(
        covered(one)
            .filter(it -> it.mutant() == mutants && !shared.contains(it.key()))
            .map(it -> it.line() + ": " + it.title())
            .toList());
  }

  private static Stream<TargetResult> covered(FileResults results) {
    return results.file().targets().filter(it -> it.status() == Status.COVERED);
  }
}
