package org.farkas.job;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.farkas.job.project.ProjectOptions;
import org.farkas.job.project.SuitePolicy;

/** The default options of a run of named units. */
public final class UnitRuns {
  private UnitRuns() {}

  public static ProjectOptions options(Path out, int jobs) {
    return new ProjectOptions(
        out,
        "",
        OptionalLong.empty(),
        0,
        jobs,
        true,
        SuitePolicy.KEEP,
        false,
        List.of(),
        List.of(),
        Optional.empty(),
        Optional.empty());
  }
}
