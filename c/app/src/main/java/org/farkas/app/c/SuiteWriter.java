package org.farkas.app.c;

import java.util.Optional;
import java.util.function.Supplier;
import org.farkas.app.GenerateOptions;
import org.farkas.app.delivery.SuiteOrder;
import org.farkas.app.delivery.TriedSuite;
import org.farkas.job.Delivered;
import org.jspecify.annotations.NullMarked;

/** Writes and tries the suites of one file, in its language. */
@NullMarked
interface SuiteWriter {
  TriedSuite write(SuiteOrder order, GenerateOptions options);

  /** See {@link org.farkas.job.UnitOutcome#draft}. */
  default Optional<Delivered> draft(Supplier<SuiteOrder> order, GenerateOptions options) {
    return Optional.empty();
  }

  /**
   * What the user should know about the format of the suites before a run.
   *
   * @throws org.farkas.base.DiagnosticException if the language has no suites in that format
   */
  Optional<String> remark(GenerateOptions options);

  /** The same for a file of a project, where the format may be meant for the other language. */
  default Optional<String> projectRemark(GenerateOptions options, String file) {
    return remark(options);
  }
}
