package org.farkas.app.existing;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.farkas.app.requirements.TestLink;
import org.farkas.base.Budget;
import org.farkas.base.json.RecordJson;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.catalog.ExceptionsCriterion;
import org.farkas.job.UserInterface;
import org.farkas.job.existing.ExistingOptions;
import org.farkas.job.existing.Measurement;
import org.farkas.job.existing.MeasurementFile;
import org.farkas.job.options.Values;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.job.project.ProjectOptions;
import org.farkas.model.Decision;
import org.jspecify.annotations.NullMarked;

/** Measures the project's own tests: runs each command, and merges earlier results. */
@NullMarked
public final class ExistingTests {
  private static final Set<Decision.Kind> MEASURABLE =
      Set.of(Decision.Kind.ENTRY, Decision.Kind.STATEMENT, Decision.Kind.VALUE);

  /** One language's side of a measurement. */
  @FunctionalInterface
  public interface Meter {
    /**
     * Builds and runs the tests in a fresh copy of the project, and adds what they showed.
     *
     * @param command empty for the usual one of the project's build system
     * @throws DiagnosticException if no test has run
     */
    void run(TestWorkspace workspace, Optional<String> command, Measurement into);
  }

  private ExistingTests() {}

  /** Refuses criteria whose targets a run of the whole program cannot show. */
  public static void requireMeasurable(Criterion criterion) {
    for (Criterion part : criterion.parts()) {
      if (!MEASURABLE.containsAll(part.onRequest()) || part instanceof ExceptionsCriterion) {
        throw Values.bad(
            "existing tests cannot be measured for the criterion " + part.name(),
            "use a criterion about control flow, such as branch");
      }
    }
  }

  /**
   * Measures the project in a folder, and stores the result in the output folder.
   *
   * @param project has {@link ProjectOptions#existing}
   */
  public static Measurement measure(
      Path root,
      ProjectOptions project,
      Criterion criterion,
      Meter meter,
      UserInterface user,
      Budget whole) {
    requireMeasurable(criterion);
    ExistingOptions options = project.existing().orElseThrow();
    Measurement measurement = new Measurement(root);
    options
        .merged()
        .forEach(folder -> MeasurementFile.merge(folder, criterion.onRequest(), measurement));
    List<Optional<String>> commands =
        options.runs() && options.commands().isEmpty()
            ? List.of(Optional.empty())
            : options.commands().stream().map(Optional::of).toList();
    OutputFolder out = new OutputFolder(project.out(), "", true);
    if (options.runs()) {
      out.store(OutputFile.text(TestWorkspace.LOG, "", false));
    }
    for (Optional<String> command : commands) {
      try (TestWorkspace workspace = new TestWorkspace(measurement.root(), project, user, whole)) {
        meter.run(workspace, command, measurement);
      } finally {
        user.finished("");
      }
      measurement.dropOutdated();
      // After each command, so that a later one that fails loses nothing.
      store(measurement, criterion, out);
    }
    if (commands.isEmpty()) {
      store(measurement, criterion, out);
    }
    if (options.runs() && !measurement.run(false).failed().isEmpty()) {
      user.note("the output of the failing tests is in " + out.path().resolve(TestWorkspace.LOG));
    }
    measurement.alwaysName(
        names -> TestLink.below(root).stream().flatMap(it -> it.among(names).stream()));
    return measurement;
  }

  private static void store(Measurement measurement, Criterion criterion, OutputFolder out) {
    String text = RecordJson.write(MeasurementFile.of(measurement, criterion.onRequest()));
    out.store(OutputFile.text(MeasurementFile.PATH, text, false));
  }
}
