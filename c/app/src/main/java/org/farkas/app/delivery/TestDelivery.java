package org.farkas.app.delivery;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.farkas.base.text.Include;
import org.farkas.emit.board.DeviceMemory;
import org.farkas.emit.frameworks.TestFramework;
import org.farkas.emit.request.AccessHooks;
import org.farkas.emit.request.EmissionRequest;
import org.farkas.emit.request.EmissionTest;
import org.farkas.emit.request.EmittedFile;
import org.farkas.emit.request.OtherFile;
import org.farkas.emit.request.PinnedValues;
import org.farkas.emit.request.QuietWarnings;
import org.farkas.emit.request.SuiteCompilers;
import org.farkas.emit.request.SuiteParts;
import org.farkas.emit.request.Workarounds;
import org.farkas.emit.stubs.ReplacedFunctions;
import org.farkas.exec.observe.AssertedCalls;
import org.farkas.exec.observe.Observation;
import org.farkas.frontend.clang.Program;
import org.farkas.job.Delivered;
import org.farkas.job.output.OutputFile;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.replay.trial.TrialSource;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceWords;
import org.farkas.source.stubs.StubSummary;
import org.farkas.testcase.InputVector;

/**
 * Turns a planned suite into test programs.
 *
 * @param output in which form the suite is written, if not as a plain program
 * @param endingStubs functions without source that never return
 * @param observer tells what the machine sees of a run
 * @param compilers which take the file, as far as is known: all its suites are for the same
 * @param warnings about the file, as earlier suites met them: knowing them saves a trial
 */
public record TestDelivery(
    Program program,
    Optional<FrameworkSuite> output,
    Set<String> endingStubs,
    Function<InputVector, Observation> observer,
    AtomicReference<SuiteCompilers> compilers,
    AtomicReference<QuietWarnings> warnings,
    Path scratch) {

  /**
   * The files, under {@code tests/}, each tried with the compilers at hand. A test that does not
   * pass is first written without comparisons, then left out; both are told. That is found out with
   * plain programs, whatever framework the suite is for. A file that does not build is {@linkplain
   * SuiteReduction reduced} to the tests that do.
   *
   * @param stubs functions without source that the unit may call
   * @param releasesMemory whether the unit may call {@code free} or {@code realloc}
   * @param seesAddresses whether it turns pointers into numbers
   */
  public TriedSuite programs(
      SuiteOrder order,
      Set<String> stubs,
      boolean releasesMemory,
      boolean seesAddresses,
      AssertedCalls assertedCalls,
      PinnedValues pinned) {
    Path folder = order.folder();
    Path source = program.originalFile().toAbsolutePath().normalize();
    List<EmissionTest> suite =
        order.tests().stream().map(test -> TestStates.observing(test, observer)).toList();
    List<String> flags =
        suite.stream().anyMatch(AccessHooks::areNeededBy)
            ? AccessHooks.added(flags(order))
            : flags(order);
    Set<String> replaced = StreamStubs.needed(stubs, suite);
    // Other files are compiled alike for tests and findings, so both replace what either needs.
    boolean allocations =
        releasesMemory
            || suite.stream()
                .flatMap(test -> test.inputs().layout().stubs().byName().values().stream())
                .anyMatch(StubSummary::allocatesOrReleases)
            || suite.stream()
                .flatMap(test -> test.skipped().observed().stream())
                .anyMatch(end -> end.allocations() > 0)
            || !program.companions().isEmpty()
                && suite.stream().anyMatch(test -> !test.inputs().failingAllocations().isEmpty());
    ReplacedFunctions renamed =
        ReplacedFunctions.of(program.source(), program.words(), replaced, allocations);
    boolean renames =
        !renamed.definitions().isEmpty()
            || suite.stream().anyMatch(test -> !test.inputs().failingAllocations().isEmpty());
    ForcedHeaders forced =
        renames
            ? ForcedHeaders.of(
                flags,
                name -> program.copies().nameOf(folder.resolve(name).normalize()).orElse(name))
            : ForcedHeaders.leftAmong(flags);
    SuiteSources sources = SuiteSources.delivered(program.copies(), order);
    SuiteSources trialSources = sources.writtenTo(scratch);
    TrialSource tried =
        new TrialSource(
            program.toolchain(),
            compilers.get(),
            folder,
            folder.resolve(trialSources.pathOf(source)).normalize(),
            otherFiles(trialSources, renamed, forced),
            inline(),
            trialSources.flags(forced.otherFlags()),
            scratch);
    EmissionRequest whole =
        new EmissionRequest(
            program.source(),
            order.unit(),
            suite,
            program.copies().nameOf(source).orElseGet(() -> includePath(folder, source)),
            forced.headers(),
            otherFiles(sources, renamed, forced),
            tried.suited(),
            sources.flags(forced.otherFlags()),
            replaced,
            endingStubs,
            allocations,
            seesAddresses,
            program.words(),
            warnings.get(),
            Workarounds.NONE,
            assertedCalls,
            pinned);
    TestStates tests = new TestStates(suite);
    CSuiteTrials trials = new CSuiteTrials(whole, tests, tried, output, order.repairs());
    SuiteReduction.Result regular = trials.ofTests();
    SuiteReduction.Result findings = trials.ofFindings();
    compilers.set(trials.request().compilers());
    warnings.set(trials.request().quiet().ofEverySuite());

    List<EmissionTest> passed =
        tests.matching(test -> !regular.leftOut().containsKey(SuiteParts.test(test)));
    List<OutputFile> files = new ArrayList<>();
    for (SuiteReduction.Result part : List.of(regular, findings)) {
      part.leftOut().forEach(tests::lose);
      for (EmittedFile file : part.files()) {
        files.add(OutputFile.text("tests/" + file.name(), file.content(), true));
        file.leftOut().forEach(each -> tests.leaveOut(SuiteParts.test(each.id()), each.reason()));
      }
    }
    if (!files.isEmpty()) {
      files.addAll(sources.files(sources.texts()));
    }
    EmissionRequest request = trials.request();
    Optional<SuiteBuild.Redirected> redirected = Optional.empty();
    for (EmittedFile file : regular.files()) {
      if (file.content().contains("/" + DeviceMemory.SOURCE + "\"\n")) {
        List<EmissionTest> kept = tests.matching(test -> test.finding().isEmpty());
        RedirectedSuite.Result board =
            new RedirectedSuite(program, request.of(kept, Set.of()), folder, flags)
                .tried(file, tried, (copies, headers) -> otherFiles(copies, renamed, headers));
        files.addAll(board.files());
        redirected =
            Optional.of(
                new SuiteBuild.Redirected(board.flags(), SuiteBuild.partsOf(board.others())));
      }
    }
    Optional<SuiteBuild.Redirected> onBoards = redirected;
    Optional<TestFramework> framework = output.map(FrameworkSuite::framework);
    return TriedSuite.of(
            new Delivered(files, tests.remarks(order.plan()), regular.problem()),
            names ->
                SuiteBuild.of(request, onBoards, names, framework, folder)
                    .with(program.toolchain()))
        .with(request.of(passed, Set.of()));
  }

  /** Functions that others see, but that need not be defined for them (C11 6.7.4p7). */
  private Set<String> inline() {
    return program.source().functions().stream()
        .filter(each -> each.inline() && each.defined() && !each.fileLocal())
        .map(FunctionInfo::name)
        .collect(Collectors.toSet());
  }

  private List<OtherFile> otherFiles(
      SuiteSources sources, ReplacedFunctions replaced, ForcedHeaders forced) {
    List<OtherFile> others = new ArrayList<>();
    SourceWords words = program.words();
    for (Program.Companion each : program.companions()) {
      List<String> renamings = new ArrayList<>(replaced.flags(each.undefined(), words));
      renamings.addAll(forced.asFlags());
      if (each.definesMain()) {
        renamings.add(OtherFile.RENAMES_MAIN);
      }
      Path file = each.originalFile().toAbsolutePath().normalize();
      others.add(OtherFile.behind(others, sources.pathOf(file).toString(), renamings));
    }
    return others;
  }

  /** As short as may be; a file that includes itself by the name of its inclusion needs all. */
  private static String includePath(Path tests, Path source) {
    try {
      String text = Files.readString(source, StandardCharsets.ISO_8859_1);
      if (Include.in(text).stream().anyMatch(each -> each.name().equals("__FILE__"))) {
        return source.toString();
      }
    } catch (IOException _) {
      // Whoever compiles the suite says it better.
    }
    return tests.relativize(source).toString();
  }

  private List<String> flags(SuiteOrder order) {
    return order.flagsWith(Program.semanticsFlags(program.source()));
  }
}
