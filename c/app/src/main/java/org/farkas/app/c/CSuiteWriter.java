package org.farkas.app.c;

import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.farkas.app.GenerateOptions;
import org.farkas.app.delivery.FrameworkSuite;
import org.farkas.app.delivery.SuiteOrder;
import org.farkas.app.delivery.TestDelivery;
import org.farkas.app.delivery.TriedSuite;
import org.farkas.app.search.PreparedUnits;
import org.farkas.cfg.PointerNumbers;
import org.farkas.emit.frameworks.TestFramework;
import org.farkas.emit.request.QuietWarnings;
import org.farkas.emit.request.SuiteCompilers;
import org.farkas.frontend.clang.Program;
import org.farkas.replay.trial.FrameworkLibrary;
import org.farkas.source.FunctionInfo;
import org.farkas.testcase.Played;
import org.jspecify.annotations.NullMarked;

/** The suites of a C file. What a trial shows about the file is kept for its later suites. */
@NullMarked
final class CSuiteWriter implements SuiteWriter {
  private static final long MAX_OBSERVED_INSTRUCTIONS = 2_000_000;

  private final ClangEngine engine;
  private final Program program;
  private final Path scratch;
  private final Map<TestFramework, FrameworkSuite> suites = new ConcurrentHashMap<>();
  private final AtomicReference<SuiteCompilers> compilers =
      new AtomicReference<>(SuiteCompilers.BOTH);
  private final AtomicReference<QuietWarnings> warnings = new AtomicReference<>(QuietWarnings.NONE);

  CSuiteWriter(ClangEngine engine, Path scratch) {
    this.engine = engine;
    this.program = engine.program();

    this.scratch = scratch;
    warnings.set(QuietWarnings.expected(program.clangWarnings()));
    program.clangRefusal().map(SuiteCompilers.BOTH::gccAlone).ifPresent(compilers::set);
    compilers.set(
        compilers
            .get()
            .overriding(
                program.source().functions().stream()
                    .filter(FunctionInfo::defined)
                    .filter(_ -> !program.source().weakDefinitions().names().isEmpty())
                    .flatMap(it -> engine.calls().directCallees(it.name()).stream())
                    .filter(it -> Played.isWeak(it, program.source()))
                    .distinct()
                    .sorted()
                    .toList()));
  }

  @Override
  public TriedSuite write(SuiteOrder order, GenerateOptions options) {
    Set<String> reached =
        engine
            .calls()
            .reachableFrom(
                Stream.concat(
                        order.functions().stream(),
                        order.functions().stream()
                            .flatMap(each -> PreparedUnits.of(each, program.source()).stream())
                            .map(each -> each.entry().name()))
                    .toList());
    Set<String> stubs = new LinkedHashSet<>(engine.built().stubs());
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
            output(options),
            engine.replaySource().endingStubs(),
            inputs -> engine.observe(inputs, MAX_OBSERVED_INSTRUCTIONS),
            compilers,
            warnings,
            scratch)
        .programs(
            order,
            stubs,
            releasesMemory,
            PointerNumbers.areMadeBy(program.module(), reached),
            options.assertedCalls(program.module(), program.source()),
            LiteralValues.of(engine, options));
  }

  @Override
  public Optional<String> projectRemark(GenerateOptions options, String file) {
    return output(options).flatMap(FrameworkSuite::remark);
  }

  private Optional<FrameworkSuite> output(GenerateOptions options) {
    return options
        .format()
        .filter(TestFramework.class::isInstance)
        .map(it -> suite((TestFramework) it));
  }

  private FrameworkSuite suite(TestFramework framework) {
    return suites.computeIfAbsent(
        framework,
        _ ->
            new FrameworkSuite(
                framework,
                FrameworkLibrary.find(framework, program.clangFlags(), Path.of(""), scratch)));
  }
}
