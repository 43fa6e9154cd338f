package org.farkas.app.c;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.farkas.app.GenerateOptions;
import org.farkas.app.delivery.CppDelivery;
import org.farkas.app.delivery.CppRecordings;
import org.farkas.app.delivery.SuiteOrder;
import org.farkas.app.delivery.TriedSuite;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.emit.frameworks.CatchStyle;
import org.farkas.emit.frameworks.PlainCpp;
import org.farkas.emit.frameworks.SuiteFormat;
import org.farkas.exec.observe.Observation;
import org.farkas.job.Delivered;
import org.farkas.replay.trial.CppTrial;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/** The suites of a C++ file: for GoogleTest, or plain programs. */
@NullMarked
final class CppSuiteWriter implements SuiteWriter {
  private static final long MAX_OBSERVED_INSTRUCTIONS = 2_000_000;

  /** Every {@code std::shared_ptr} reads this variable of the C library. */
  private static final Set<String> NEVER_WRITTEN = Set.of("__libc_single_threaded");

  private final ClangEngine engine;
  private final CppTrial.Builds builds;
  private final CppRecordings recordings;

  /** Most tests are part of several drafts. */
  private final Map<InputVector, Observation> observed = new ConcurrentHashMap<>();

  CppSuiteWriter(ClangEngine engine, Path scratch) {
    this.engine = engine;
    this.recordings = new CppRecordings(engine::runner);
    this.builds = new CppTrial.Builds(scratch);
  }

  @Override
  public TriedSuite write(SuiteOrder order, GenerateOptions options) {
    return delivery(order, options).deliver();
  }

  /** A failure shows again when the suite is written. */
  @Override
  public Optional<Delivered> draft(Supplier<SuiteOrder> order, GenerateOptions options) {
    try {
      return Optional.of(delivery(order.get(), options).draft());
    } catch (DiagnosticException e) {
      DebugLog.failure("drafting the suite", e);
      return Optional.empty();
    }
  }

  private CppDelivery delivery(SuiteOrder order, GenerateOptions options) {
    Set<String> stateful =
        order.functions().stream()
            .filter(
                each -> !NEVER_WRITTEN.containsAll(engine.unit(each, options.shapes()).variables()))
            .collect(Collectors.toSet());
    Optional<SuiteFormat> format = options.format().filter(CppSuiteWriter::supports);
    CppDelivery.Form form =
        new CppDelivery.Form(
            format,
            stateful,
            options.assertedCalls(engine.program().module(), engine.source()),
            LiteralValues.of(engine, options));
    return new CppDelivery(
        engine.program(),
        order,
        form,
        inputs -> observed.computeIfAbsent(inputs, this::observe),
        recordings,
        builds);
  }

  private Observation observe(InputVector inputs) {
    return engine.observe(inputs, MAX_OBSERVED_INSTRUCTIONS);
  }

  @Override
  public Optional<String> projectRemark(GenerateOptions options, String file) {
    return options
        .format()
        .filter(each -> !supports(each))
        .map(each -> "%s is C++, so its suite does not use %s".formatted(file, each.name()));
  }

  private static boolean supports(SuiteFormat format) {
    return format instanceof PlainCpp
        || format instanceof CatchStyle
        || format.name().equals("googletest");
  }
}
