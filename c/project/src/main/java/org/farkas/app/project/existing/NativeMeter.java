package org.farkas.app.project.existing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.farkas.app.existing.ExistingTests;
import org.farkas.app.existing.TestWorkspace;
import org.farkas.app.project.sources.RecordedFlags;
import org.farkas.criteria.Criterion;
import org.farkas.job.existing.Measurement;
import org.farkas.model.Decision;
import org.farkas.replay.build.NativeBuild;
import org.farkas.report.coverage.Printable;
import org.farkas.testcase.recorded.RecordedCalls;
import org.farkas.trace.Observations;
import org.jspecify.annotations.NullMarked;

/** Builds a C or C++ project with instrumentation, runs its tests, and reads what they covered. */
@NullMarked
public final class NativeMeter implements ExistingTests.Meter {
  private static final String UNMARKED =
      "existing tests earn no coverage for this decision: it has too many conditions, or calls"
          + " setjmp";

  private final Predicate<Path> inScope;
  private final Set<Decision.Kind> marks;
  private final RecordedFlags flags;
  private final HeaderHosts headers;
  private final RecordedCalls calls = new RecordedCalls();
  private SupportCode.Recording recording = SupportCode.Recording.OFF;

  /**
   * Prepares a measurement.
   *
   * @param inScope whether a file, named from the root, is measured
   * @param flags gets the flags with which the build compiles each file
   * @param headers is told which files each of them includes
   */
  public NativeMeter(
      Predicate<Path> inScope, Criterion criterion, RecordedFlags flags, HeaderHosts headers) {
    this.headers = headers;
    this.inScope = inScope;
    this.marks = criterion.onRequest();
    this.flags = flags;
  }

  /**
   * Lets the runs from now on record calls.
   *
   * @param deterministic whether the choice of calls must not depend on time
   */
  public void recordCalls(boolean deterministic) {
    recording = deterministic ? SupportCode.Recording.COUNTED : SupportCode.Recording.TIMED;
  }

  /** The calls that passing tests have made. */
  public RecordedCalls calls() {
    return calls;
  }

  @Override
  public void run(TestWorkspace workspace, Optional<String> command, Measurement into) {
    TestCommands commands =
        command
            .map(each -> new TestCommands(List.of(), each))
            .orElseGet(() -> TestCommands.usual(workspace.copy()));
    try {
      run(workspace, commands, into);
    } catch (IOException e) {
      throw NativeBuild.scratchFailure(workspace.scratch(), e);
    }
  }

  private void run(TestWorkspace workspace, TestCommands commands, Measurement into)
      throws IOException {
    Path scratch = workspace.scratch();
    Path records = scratch.resolve("records");
    SupportCode support = new SupportCode(scratch.resolve("support"), records, recording);
    InstrumentedBuild build =
        new InstrumentedBuild(into.root(), workspace, support, inScope, marks);
    // Before the build, which may write a Makefile.
    String example = TestCommands.example(workspace.copy());
    CompilerLog.outdateObjects(workspace.copy());
    Path programs = Files.createDirectories(scratch.resolve("bin"));
    CtestResults ctest = new CtestResults(workspace.copy(), scratch, programs);
    int exitCode;
    try (CompilerWrapper wrapper = new CompilerWrapper(support, programs, build::rewrite)) {
      commands.build().forEach(step -> workspace.build(step, wrapper.environment()));
      // Until the folder exists, no process leaves a record.
      Files.createDirectory(records);
      exitCode = workspace.run(commands.test(), wrapper.environment());
    }
    TestResults results =
        new TestResults(ProcessRecord.readAll(records), ctest, workspace.copy(), exitCode == 0);
    if (exitCode == 0 && build.units.isEmpty() && build.skipped.isEmpty()) {
      throw workspace.error(
          "nothing-measured",
          "'%s' compiled none of the chosen files with a compiler from the PATH"
              .formatted(Printable.line(commands.test())),
          "let the command also build the tests, and name the compiler without its folder");
    }
    if (results.isEmpty() && (exitCode != 0 || build.skipped.isEmpty())) {
      throw workspace.noResults(commands.test(), exitCode, example);
    }
    results.failed.forEach(into::fail);
    results.skipped.forEach(into::skipTest);
    results.disabled.forEach(into::disableTest);
    if (exitCode != 0 && results.failed.isEmpty()) {
      into.fail(commands.test(), "it exits with " + exitCode);
    }
    build.skipped.forEach((file, reason) -> into.skip(file.toString(), reason));
    build.units.stream()
        .flatMap(unit -> unit.marks().unmarked())
        .map(Decision::where)
        .distinct()
        .forEach(where -> workspace.warn(where, UNMARKED));
    credit(results, build.units, workspace.copy(), into);
    RecordedCallFile.read(records, results, build.units, calls);
    if (recording != SupportCode.Recording.OFF) {
      calls.removeIf(new IgnoredData(into.root())::occursIn);
    }
    flags.add(build.flags, workspace.copy());
    headers.add(build.definitions);
  }

  private static void credit(
      TestResults results, List<InstrumentedBuild.Unit> units, Path copy, Measurement into)
      throws IOException {
    List<BiConsumer<String, Observations>> recorders =
        units.stream().map(unit -> into.recorder(unit.model(), copy)).toList();
    for (Map.Entry<String, List<ProcessRecord>> test : results.passed.entrySet()) {
      into.pass(test.getKey());
      BitSet hits = new BitSet();
      for (ProcessRecord each : test.getValue()) {
        each.addHitsTo(hits);
      }
      for (int i = 0; i < units.size(); i++) {
        InstrumentedBuild.Unit unit = units.get(i);
        BitSet own = hits.get(unit.offsetBytes(), unit.offsetBytes() + unit.marks().sizeBytes());
        if (!own.isEmpty()) {
          recorders.get(i).accept(test.getKey(), unit.marks().read(own));
        }
      }
    }
  }
}
