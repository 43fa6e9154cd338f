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

  /** What the user should know about the chosen format, which may be for the other language. */
  Optional<String> projectRemark(GenerateOptions options, String file);
}
