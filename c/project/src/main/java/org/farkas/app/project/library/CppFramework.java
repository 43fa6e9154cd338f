package org.farkas.app.project.library;

import java.util.List;
import java.util.Optional;
import org.farkas.app.GenerateOptions;
import org.farkas.emit.frameworks.CatchStyle;
import org.farkas.emit.frameworks.PlainCpp;
import org.farkas.emit.frameworks.TestFramework;
import org.farkas.replay.trial.FrameworkLibrary;
import org.jspecify.annotations.NullMarked;

/**
 * The test framework of a C++ suite.
 *
 * @param kind empty for a plain program
 * @param millis how long its header takes to compile
 */
@NullMarked
record CppFramework(Optional<TestFramework> kind, long millis) {
  /** For a framework that this run has not compiled. */
  private static final long FRAMEWORK_MILLIS = 3_500;

  /** GoogleTest is the default where it is installed. */
  static CppFramework of(Optional<String> stored, GenerateOptions options, LibraryContext context) {
    if (options.format().filter(CatchStyle.class::isInstance).isPresent()) {
      return new CppFramework(options.format().map(TestFramework.class::cast), FRAMEWORK_MILLIS);
    } else if (options.format().filter(PlainCpp.class::isInstance).isPresent()) {
      return new CppFramework(Optional.empty(), 0);
    } else if (stored.isPresent() && options.format().isEmpty()) {
      return new CppFramework(TestFramework.named(stored.get()), FRAMEWORK_MILLIS);
    }
    long startMillis = context.whole().nowMillis();
    Optional<TestFramework> installed =
        TestFramework.named("googletest")
            .filter(
                it ->
                    FrameworkLibrary.find(it, List.of(), context.tests(), context.scratch())
                        .isPresent());
    return new CppFramework(installed, context.whole().nowMillis() - startMillis);
  }
}
