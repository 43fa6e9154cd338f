package org.farkas.app;

import java.util.Optional;
import org.farkas.job.Delivered;
import org.jspecify.annotations.NullMarked;

/** Writes the suites of single functions of an open file. */
@NullMarked
public interface UnitWriter {
  /** What the user should know about the format of the suites before a run. */
  Optional<String> remark(GenerateOptions options);

  /** Writes and tries the tests, and stores their inputs as data. */
  Delivered deliver(UnitEngine.Delivery delivery);

  /** See {@link org.farkas.job.UnitOutcome#draft}. */
  Optional<Delivered> draft(UnitEngine.Delivery delivery);
}
