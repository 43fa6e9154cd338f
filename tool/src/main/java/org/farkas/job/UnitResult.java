package org.farkas.job;

import java.util.List;
import org.farkas.job.output.OutputFile;
import org.farkas.report.Outline;
import org.farkas.report.Report;
import org.jspecify.annotations.NullMarked;

/** Everything that a finished unit has to write. */
@NullMarked
public record UnitResult(
    Report report, Outline outline, List<OutputFile> suite, List<OutputFile> certificates) {
  public UnitResult {
    suite = List.copyOf(suite);
    certificates = List.copyOf(certificates);
  }
}
