package org.farkas.app.c;

import java.nio.file.Path;
import java.util.Optional;
import org.farkas.app.GenerateOptions;
import org.farkas.app.delivery.CppDelivery;
import org.farkas.app.delivery.SuiteOrder;
import org.farkas.app.delivery.TriedSuite;
import org.farkas.emit.frameworks.PlainCpp;
import org.farkas.emit.frameworks.SuiteFormat;
import org.farkas.frontend.clang.driver.ClangFlags;
import org.jspecify.annotations.NullMarked;

/** The suites of a C++ file: for GoogleTest, or plain programs. */
@NullMarked
record CppSuiteWriter(ClangEngine engine, Path scratch) implements SuiteWriter {
  @Override
  public TriedSuite write(SuiteOrder order, GenerateOptions options) {
    boolean stateful =
        order.functions().stream()
            .anyMatch(each -> !engine.unit(each, options.shapes()).variables().isEmpty());
    Optional<SuiteFormat> format = options.format().filter(CppSuiteWriter::supports);
    return new CppDelivery(engine.program(), order, stateful, format, options.assertsAllCalls(), engine::calls, scratch)
        .deliver();
  }

  @Override
  public Optional<String> remark(GenerateOptions options) {
    Optional<SuiteFormat> unsupported = options.format().filter(each -> !supports(each));
    if (unsupported.isPresent()) {
      throw ClangFlags.notForCpp(
          "suites for %s are not supported for C++".formatted(unsupported.get().name()),
          "use --framework googletest or --framework plain");
    }
    return Optional.empty();
  }

  @Override
  public Optional<String> projectRemark(GenerateOptions options, String file) {
    return options
        .format()
        .filter(each -> !supports(each))
        .map(each -> "%s is C++, so its suite does not use %s".formatted(file, each.name()));
  }

  private static boolean supports(SuiteFormat format) {
    return format instanceof PlainCpp || format.name().equals("googletest");
  }
}
