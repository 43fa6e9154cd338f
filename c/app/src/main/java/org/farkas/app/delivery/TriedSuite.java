package org.farkas.app.delivery;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.farkas.emit.request.EmissionRequest;
import org.farkas.job.Delivered;
import org.farkas.job.output.OutputFile;
import org.farkas.replay.trial.SuiteBuild;
import org.jspecify.annotations.NullMarked;

/**
 * A suite that was written and tried with the compilers.
 *
 * @param build empty if no test program was written
 * @param tried for C, the tests that the trials have left, also those that fault or do not end
 */
@NullMarked
public record TriedSuite(
    Delivered delivered, Optional<SuiteBuild> build, Optional<EmissionRequest> tried) {
  public TriedSuite(Delivered delivered, Optional<SuiteBuild> build) {
    this(delivered, build, Optional.empty());
  }

  TriedSuite with(EmissionRequest request) {
    return new TriedSuite(delivered, build, Optional.of(request));
  }

  /**
   * Adds the build of the suite's files, if it has any.
   *
   * @param build gets their names, without the program that shows findings
   */
  public static TriedSuite of(Delivered delivered, Function<List<String>, SuiteBuild> build) {
    List<String> files =
        delivered.files().stream()
            .filter(OutputFile::forUser)
            .map(file -> Path.of(file.path()).getFileName().toString())
            .filter(file -> !file.startsWith("findings_"))
            .toList();
    return new TriedSuite(delivered, Optional.of(files).filter(each -> !each.isEmpty()).map(build));
  }
}
