package org.farkas.app.diff.c;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.farkas.app.delivery.SuiteOrder;
import org.farkas.app.delivery.TriedSuite;
import org.farkas.app.diff.DiffJob;
import org.farkas.app.diff.runs.Example;
import org.farkas.app.project.ProjectModules;
import org.farkas.app.project.build.Makefile;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.app.run.CommittedSuite;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.criteria.SuitePlan;
import org.farkas.emit.SharedRuntimeStyle;
import org.farkas.emit.request.SuiteParts;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.report.DiffReport.Difference;
import org.farkas.report.Remark;
import org.farkas.report.TestOutcome;
import org.jspecify.annotations.NullMarked;

/** Writes the examples as suites, with a Makefile that builds them with the work tree. */
@NullMarked
final class DifferenceTests {
  private static final String FOLDER = DiffJob.EVIDENCE + "/" + ProjectLayout.TESTS + "/";

  private final DiffJob job;
  private final List<SuiteBuild> builds = new ArrayList<>();
  private final Map<String, Integer> names = new HashMap<>();

  DifferenceTests(DiffJob job) {
    this.job = job;
  }

  /** By the id of its test, each example that is confirmed. */
  Map<String, Difference> write(
      List<Example> examples, ProjectModules.Open module, Path root, boolean old) {
    Map<String, Difference> confirmed = new HashMap<>();
    examples.stream()
        .filter(it -> !it.predicted())
        .forEach(it -> confirmed.put(it.test().id(), it.difference()));
    if (examples.isEmpty() || job.whole.cancelled()) {
      return confirmed;
    }
    Path folder = job.out.path().resolve(FOLDER);
    try {
      TriedSuite suite =
          tried(
              examples,
              module,
              root,
              old ? job.versions.old(folder) : folder,
              module.source().name() + (old ? "_before" : "_fixed"));
      if (suite.build().isEmpty()) {
        return confirmed;
      }
      for (OutputFile each : suite.delivered().files()) {
        job.out.store(new OutputFile(DiffJob.EVIDENCE + "/" + each.path(), each.content(), true));
      }
      CommittedSuite written = new CommittedSuite(folder, suite.build().get());
      CommittedSuite.Outcome run =
          old && examples.stream().anyMatch(it -> it.predicted() || it.privateData())
              ? written.run(job.whole)
              : CommittedSuite.Outcome.of(CommittedSuite.End.RAN, "");
      DebugLog.log("the old tests on the new version: %s", run);
      for (Example each : examples) {
        if (!(suite.delivered().remarks().get(SuiteParts.test(each.test()))
                instanceof Remark.LeftOut)
            && (!each.predicted() || run.failures().stream().anyMatch(it -> isOf(it, each)))) {
          confirmed.put(each.test().id(), each.difference().in(FOLDER + written.name()));
        }
      }
      if (run.end() == CommittedSuite.End.NOT_BUILT) {
        job.user.note(FOLDER + written.name() + " builds only with the old version");
      } else {
        builds.add(written.build());
        job.store(FOLDER + Makefile.FILE_NAME, Makefile.of(builds, true));
      }
    } catch (DiagnosticException e) {
      job.user.note(
          "warning: %s gets no tests: %s"
              .formatted(module.source().file(), job.shown(e).diagnostic().message()));
    }
    return confirmed;
  }

  private static boolean isOf(TestOutcome outcome, Example example) {
    return outcome.title().endsWith(example.test().title())
        || outcome.title().endsWith(example.test().id());
  }

  private TriedSuite tried(
      List<Example> examples, ProjectModules.Open module, Path root, Path folder, String wanted) {
    OutputFile header =
        OutputFile.text(SharedRuntimeStyle.HEADER, SharedRuntimeStyle.header(), false);
    Stream.of(folder, job.versions.current(folder))
        .forEach(it -> new OutputFolder(it, "", true).store(header));
    int uses = names.merge(wanted, 1, Integer::sum);
    SuitePlan plan =
        new SuitePlan(
            examples.stream()
                .map(
                    it ->
                        new SuitePlan.PlannedTest(
                            examples.indexOf(it),
                            SuiteParts.test(it.test()),
                            List.of(),
                            true,
                            false,
                            it.test().title(),
                            Optional.empty()))
                .toList(),
            List.of(),
            false);
    return module
        .engine()
        .suite(
            SuiteOrder.ofModule(
                uses > 1 ? wanted + uses : wanted,
                folder,
                examples.stream().map(Example::test).toList(),
                plan,
                module.engine().program(),
                root),
            module.options().general());
  }
}
