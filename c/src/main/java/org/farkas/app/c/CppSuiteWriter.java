package org.farkas.app.c;

import java.nio.file.Path;
import java.util.Optional;
import org.farkas.app.GenerateOptions;
import org.farkas.app.delivery.CppDelivery;
import org.farkas.app.delivery.SuiteOrder;
import org.farkas.app.delivery.TriedSuite;
import org.farkas.emit.frameworks.PlainCpp;
import org.farkas.emit.frameworks.SuiteFormat;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.machine.MachineOptions;
import org.farkas.exec.observe.Observation;
import org.farkas.expr.simplify.Simplifications;
import org.farkas.frontend.clang.Program;
import org.farkas.frontend.clang.driver.ClangFlags;
import org.farkas.replay.trial.CppTrial;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/** The suites of a C++ file: for GoogleTest, or plain programs. */
@NullMarked
record CppSuiteWriter(ClangEngine engine, CppTrial.Builds builds) implements SuiteWriter {
  private static final long MAX_OBSERVED_INSTRUCTIONS = 2_000_000;

  CppSuiteWriter(ClangEngine engine, Path scratch) {
    this(engine, new CppTrial.Builds(scratch));
  }

  @Override
  public TriedSuite write(SuiteOrder order, GenerateOptions options) {
    boolean stateful =
        order.functions().stream()
            .anyMatch(each -> !engine.unit(each, options.shapes()).variables().isEmpty());
    Optional<SuiteFormat> format = options.format().filter(CppSuiteWriter::supports);
    CppDelivery.Form form = new CppDelivery.Form(format, stateful, options.assertsAllCalls());
    return new CppDelivery(
            engine.program(), order, form, inputs -> observe(inputs, options), builds)
        .deliver();
  }

  private Observation observe(InputVector inputs, GenerateOptions options) {
    Program program = engine.program();
    MachineOptions machine = MachineOptions.DEFAULT.withWrap(options.source().wrap());
    return new Machine(program.module(), program.source(), Simplifications.newContext(), machine)
        .observe(inputs, MAX_OBSERVED_INSTRUCTIONS);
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
