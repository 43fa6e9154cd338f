package org.farkas.app.diff.c;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.delivery.SuiteOrder;
import org.farkas.app.delivery.TriedSuite;
import org.farkas.app.diff.DiffJob;
import org.farkas.app.diff.runs.Example;
import org.farkas.app.project.ProjectModules.Open;
import org.farkas.app.project.build.Makefile;
import org.farkas.app.project.kept.Draft;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.app.run.CommittedSuite;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.criteria.SuitePlan;
import org.farkas.emit.SharedRuntimeStyle;
import org.farkas.emit.confine.Confinement;
import org.farkas.emit.request.EmissionTest;
import org.farkas.emit.request.SuiteParts;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.report.DiffReport.Difference;
import org.farkas.report.DiffReport.Kind;
import org.farkas.report.Remark;
import org.jspecify.annotations.NullMarked;

/** Writes the examples as suites, with a Makefile that builds them with the work tree. */
@NullMarked
final class DifferenceTests {
  private static final String FOLDER = DiffJob.EVIDENCE + "/" + ProjectLayout.TESTS + "/";

  private final DiffJob job;
  private final Path root;
  private final List<SuiteBuild> builds = new ArrayList<>();
  private final Map<String, Integer> names = new HashMap<>();

  DifferenceTests(DiffJob job, Path root) {
    this.job = job;
    this.root = root;
  }

  /**
   * By its id, each example that is confirmed. Its test expects what the old version does, unless
   * only a test of the new one can show the difference.
   */
  Map<String, Difference> write(List<Example> examples, Open before, Open after) {
    Map<String, Difference> confirmed = new HashMap<>();
    try {
      confirmed.putAll(
          suite(
              examples.stream().filter(it -> !it.onlyNewShows() && !it.privateData()).toList(),
              before,
              true));
      confirmed.putAll(
          suite(
              examples.stream()
                  .filter(
                      it ->
                          !confirmed.containsKey(it.id())
                              && it.difference().kind() != Kind.NEW_FAULT)
                  .toList(),
              after,
              false));
      confirmed.putAll(
          suite(
              examples.stream()
                  .filter(it -> it.difference().kind() == Kind.NEW_FAULT && it.privateData())
                  .toList(),
              before,
              true));
    } catch (DiagnosticException e) {
      job.user.note(
          "warning: %s gets no tests: %s"
              .formatted(after.source().file(), job.shown(e).diagnostic().message()));
    }
    examples.stream()
        .filter(it -> !it.predicted())
        .forEach(it -> confirmed.putIfAbsent(it.id(), it.difference()));
    return confirmed;
  }

  /** Writes a suite that is confirmed already, and returns its file. */
  String add(Draft suite) {
    suite.text().texts().forEach((name, text) -> store(Draft.file(name, text)));
    suite.others().forEach(this::store);
    addToMakefile(suite.build());
    return FOLDER + suite.build().parts().getFirst().source();
  }

  private void addToMakefile(SuiteBuild build) {
    builds.add(build);
    job.store(FOLDER + Makefile.FILE_NAME, Makefile.of(builds, true));
    job.store(FOLDER + Confinement.SOURCE, Confinement.text());
  }

  private Path in(boolean old, Path path) {
    return old ? job.versions.old(path) : path;
  }

  private void store(OutputFile file) {
    Stream.of(true, false)
        .forEach(
            old ->
                new OutputFolder(in(old, job.out.path().resolve(DiffJob.EVIDENCE)), "", true)
                    .store(file));
  }

  private Map<String, Difference> suite(List<Example> examples, Open module, boolean old) {
    if (examples.isEmpty() || job.whole.cancelled()) {
      return Map.of();
    }
    TriedSuite suite =
        tried(examples.stream().map(it -> old ? it.before() : it.after()).toList(), module, old);
    if (suite.build().isEmpty()) {
      return Map.of();
    }
    suite.delivered().files().forEach(this::store);
    CommittedSuite other =
        new CommittedSuite(
            in(!old, job.out.path().resolve(FOLDER)), suite.build().get().withoutUnusedCode());
    CommittedSuite.Outcome run =
        examples.stream().anyMatch(it -> it.predicted() || (old && it.privateData()))
            ? other.run(job.whole)
            : CommittedSuite.Outcome.of(CommittedSuite.End.RAN, "");
    DebugLog.log("%s on the other version: %s", other.name(), run);
    if (old && run.end() == CommittedSuite.End.NOT_BUILT) {
      job.user.note(FOLDER + other.name() + " builds only with the old version");
    } else {
      addToMakefile(other.build());
    }
    return examples.stream()
        .filter(
            it ->
                !(suite.delivered().remarks().get(SuiteParts.test(it.after()))
                    instanceof Remark.LeftOut))
        .filter(
            it ->
                !it.predicted()
                    || run.failures().stream()
                        .anyMatch(
                            failed ->
                                failed
                                    .title()
                                    .matches("(.*\\W)?(test_)?" + Pattern.quote(it.id()))))
        .collect(Collectors.toMap(Example::id, it -> it.difference().in(FOLDER + other.name())));
  }

  private TriedSuite tried(List<EmissionTest> tests, Open module, boolean old) {
    store(
        OutputFile.text(
            ProjectLayout.TESTS + "/" + SharedRuntimeStyle.HEADER,
            SharedRuntimeStyle.header(),
            false));
    String name = module.source().name() + (old ? "_before" : "_after");
    int uses = names.merge(name, 1, Integer::sum);
    SuitePlan plan =
        new SuitePlan(
            tests.stream()
                .map(
                    it ->
                        new SuitePlan.PlannedTest(
                            tests.indexOf(it),
                            SuiteParts.test(it),
                            List.of(),
                            true,
                            it.title(),
                            Optional.empty()))
                .toList(),
            List.of(),
            false);
    return module
        .engine()
        .suite(
            SuiteOrder.ofModule(
                uses > 1 ? name + uses : name,
                in(old, job.out.path().resolve(FOLDER)),
                tests,
                plan,
                module.engine().program(),
                in(old, root)),
            module.options().general());
  }
}
