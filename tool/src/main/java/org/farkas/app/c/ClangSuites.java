package org.farkas.app.c;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.farkas.app.GenerateOptions;
import org.farkas.app.SourceRequest;
import org.farkas.app.StoredPaths;
import org.farkas.app.UnitEngine;
import org.farkas.app.UnitEngine.Delivery;
import org.farkas.app.delivery.CppDelivery;
import org.farkas.app.delivery.FrameworkSuite;
import org.farkas.app.delivery.InputsFile;
import org.farkas.app.delivery.SuiteOrder;
import org.farkas.app.delivery.SuiteOutput;
import org.farkas.app.delivery.TestCompArchive;
import org.farkas.app.delivery.TestCompSuite;
import org.farkas.app.delivery.TestDelivery;
import org.farkas.app.search.PreparedUnits;
import org.farkas.app.search.RunUnits;
import org.farkas.base.DiagnosticException;
import org.farkas.cfg.CallGraph;
import org.farkas.cfg.PointerNumbers;
import org.farkas.criteria.Criterion;
import org.farkas.emit.frameworks.PlainCpp;
import org.farkas.emit.frameworks.SuiteFormat;
import org.farkas.emit.frameworks.TestComp;
import org.farkas.emit.frameworks.TestFramework;
import org.farkas.emit.request.QuietWarnings;
import org.farkas.emit.request.SuiteCompilers;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.machine.MachineOptions;
import org.farkas.expr.simplify.Simplifications;
import org.farkas.frontend.clang.Program;
import org.farkas.job.Delivered;
import org.farkas.job.output.OutputFile;
import org.farkas.replay.build.NativeProgram;
import org.farkas.replay.build.ReplaySource;
import org.farkas.replay.trial.FrameworkLibrary;
import org.farkas.report.Remark;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObservedCall;
import org.farkas.testcase.ShapeOptions;
import org.jspecify.annotations.NullMarked;

/** Writes and tries the suites of the file that a {@link ClangEngine} has opened. */
@NullMarked
final class ClangSuites {
  private static final long MAX_OBSERVED_INSTRUCTIONS = 20_000_000;

  private final SourceRequest request;
  private final Program program;
  private final CallGraph calls;
  private final ReplaySource replaySource;
  private final BiFunction<String, ShapeOptions, RunUnits.RunUnit> unit;
  private final Supplier<NativeProgram> built;
  private final Path scratch;
  private final Map<TestFramework, FrameworkSuite> suites = new ConcurrentHashMap<>();
  private final AtomicReference<SuiteCompilers> compilers =
      new AtomicReference<>(SuiteCompilers.BOTH);
  private final AtomicReference<QuietWarnings> warnings = new AtomicReference<>(QuietWarnings.NONE);

  /**
   * @param unit what a function's runs execute and use
   * @param built the native program, which is built at its first use
   */
  ClangSuites(
      SourceRequest request,
      Program program,
      CallGraph calls,
      ReplaySource replaySource,
      BiFunction<String, ShapeOptions, RunUnits.RunUnit> unit,
      Supplier<NativeProgram> built,
      Path scratch) {
    this.request = request;
    this.program = program;
    this.calls = calls;
    this.replaySource = replaySource;
    this.unit = unit;
    this.built = built;
    this.scratch = scratch;
    program.clangRefusal().map(SuiteCompilers.BOTH::gccAlone).ifPresent(compilers::set);
  }

  /** Writes the files of a suite and tries them. */
  TestDelivery.Result programs(SuiteOrder order, GenerateOptions options) {
    Set<String> reached =
        calls.reachableFrom(
            Stream.concat(
                    order.functions().stream(),
                    order.functions().stream()
                        .flatMap(each -> PreparedUnits.of(each, program.source()).stream())
                        .map(each -> each.entry().name()))
                .toList());
    Set<String> stubs = new LinkedHashSet<>(built.get().stubs());
    // Emitted files include the whole source, so they need what its other functions call, too.
    stubs.removeIf(name -> program.source().function(name).isEmpty());
    // A program without a C library may have a free() of its own, with other parameters.
    boolean releasesMemory =
        reached.contains("realloc")
            || (reached.contains("free")
                && program
                    .source()
                    .function("free")
                    .filter(each -> each.parameters().size() > 1)
                    .isEmpty());
    return new TestDelivery(
            program,
            options.format().map(format -> output(format, options.criterion())),
            replaySource.endingStubs(),
            this::calls,
            compilers,
            warnings,
            scratch)
        .programs(
            order, stubs, releasesMemory, PointerNumbers.areMadeBy(program.module(), reached));
  }

  /** The suite of one function, and the file with its inputs. */
  Delivered deliver(Delivery delivery, UnitEngine engine) {
    List<OutputFile> files = new ArrayList<>();
    try {
      SuiteOrder order = SuiteOrder.of(delivery, program);
      Delivered programs =
          program.source().isCpp()
              ? cppProgram(order, delivery.options()).delivered()
              : programs(order, delivery.options()).delivered();
      files.add(inputs(delivery, engine, programs.remarks()));
      files.addAll(programs.files());
      if (delivery.options().format().filter(TestComp.class::isInstance).isPresent()) {
        TestCompArchive.of(programs.files()).ifPresent(files::add);
      }
      return new Delivered(files, programs.remarks(), programs.problem());
    } catch (DiagnosticException e) {
      return Delivered.withoutPrograms(
          delivery.plan(), List.of(inputs(delivery, engine, Map.of())), e); // the inputs stay
    }
  }

  /** The same as {@link #programs} for C++. */
  CppDelivery.Result cppProgram(SuiteOrder order, GenerateOptions options) {
    boolean stateful =
        order.functions().stream()
            .anyMatch(each -> !unit.apply(each, options.shapes()).variables().isEmpty());
    Optional<SuiteFormat> format = options.format().filter(CppDelivery::supports);
    return new CppDelivery(program, order, stateful, format, this::calls, scratch).deliver();
  }

  Optional<String> remark(GenerateOptions options) {
    if (program.source().isCpp()) {
      CppDelivery.requireSupported(options.format());
      return Optional.empty();
    }
    return options.format().flatMap(each -> output(each, options.criterion()).remark());
  }

  private SuiteOutput output(SuiteFormat format, Criterion criterion) {
    return switch (format) {
      case TestFramework framework -> suite(framework);
      case PlainCpp _ -> throw new IllegalArgumentException("not a format of C");
      case TestComp testComp -> new TestCompSuite(testComp, criterion.name());
    };
  }

  /** What functions without source are given in a run, which the machine follows once more. */
  List<ObservedCall> calls(InputVector inputs) {
    return new Machine(
            program.module(),
            program.source(),
            Simplifications.newContext(),
            MachineOptions.DEFAULT.withWrap(request.wrap()))
        .calls(inputs, MAX_OBSERVED_INSTRUCTIONS);
  }

  private FrameworkSuite suite(TestFramework framework) {
    return suites.computeIfAbsent(
        framework,
        _ ->
            new FrameworkSuite(
                framework,
                FrameworkLibrary.find(framework, program.clangFlags(), Path.of(""), scratch)));
  }

  private OutputFile inputs(Delivery delivery, UnitEngine engine, Map<String, Remark> remarks) {
    return InputsFile.of(delivery, engine, remarks, StoredPaths.asGiven(request));
  }
}
