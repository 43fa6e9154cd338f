package org.farkas.app.questions;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
  Answers.Judgement judgement(String code) {
    Suite suite =
        project
            .checked(file, "", jobs)
            .suite()
            .orElseThrow(
                () ->
                    DiagnosticException.user(
                        "no-suite-for-test",
                        file.getFileName() + " has no suite that could hold the test",
                        "run farkas generate first"));
    GivenTest test = new GivenTest(suite.text(), code);
    Suite with = suite.with(test.inSuite());
    String criterion = suite.meetsMutants() ? "mutation" : "";
    FileResults after = run(with, criterion);
    Optional<String> failure =
        Stream.of(suite.path(), "")
            .flatMap(it -> after.changes().getOrDefault(it, List.of()).stream())
            .filter(it -> !it.compared() || with.test(it.test()).equals(Optional.of(test.name())))
            .map(ModuleReport.Change::cause)
            .findFirst();
    if (failure.isPresent()) {
      return new Answers.Judgement(
          test.name(), false, failure.get(), List.of(), List.of(), List.of(), List.of(), "", "");
    }
    // A test that the suite holds already is compared with its absence.
    boolean isThere = with.text().hasCodeOf(suite.text());
    FileResults before =
        isThere
            ? run(suite.with(suite.text().without(Set.of(test.name()))), criterion)
            : project.checked(file, criterion, jobs);
    return new Answers.Judgement(
        test.name(),
        true,
        "",
        onlyIn(after, before, false),
        onlyIn(before, after, false),
        suite.meetsMutants() ? onlyIn(after, before, true) : List.of(),
        suite.meetsMutants() ? onlyIn(before, after, true) : List.of(),
        suite.meetsMutants() ? "" : "mutants are not run for edited tests of this kind of suite",
        isThere ? "" : with.patchOf(suite, project));
  }

  private FileResults run(Suite suite, String criterion) {
    try (OutputCopy copy = new OutputCopy(project.out, true)) {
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
