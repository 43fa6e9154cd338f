package org.farkas.app.jvm.existing;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.farkas.app.existing.ExistingTests;
import org.farkas.app.jvm.builds.JavaBuild;
import org.farkas.base.Budget;
import org.farkas.criteria.Criterion;
import org.farkas.job.UserInterface;
import org.farkas.job.existing.Measurement;
import org.farkas.job.project.ProjectOptions;
import org.farkas.jvm.classes.ClassUnit;
import org.farkas.trace.ExistingCoverage;
import org.jspecify.annotations.NullMarked;

/** A project's own tests: what they cover. Several threads may use it. */
@NullMarked
public final class ProjectTests {
  private final Measurement measurement;
  private final Map<String, MeasuredClass> classes = new HashMap<>();

  /**
   * Measures some classes of a build.
   *
   * @throws org.farkas.base.DiagnosticException if no test has a result
   */
  public ProjectTests(
      JavaBuild build,
      List<MeasuredClass> chosen,
      ProjectOptions project,
      Criterion criterion,
      UserInterface user,
      Budget whole) {
    chosen.forEach(each -> classes.put(each.name(), each));
    JavaMeter meter = new JavaMeter(build, chosen, project.out());
    this.measurement =
        ExistingTests.measure(build.tests().root(), project, criterion, meter, user, whole);
  }

  public Measurement measurement() {
    return measurement;
  }

  public ExistingCoverage coverageOf(ClassUnit unit) {
    return measurement.of(Objects.requireNonNull(classes.get(unit.name())).model(unit));
  }
}
