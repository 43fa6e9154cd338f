package org.farkas.app.delivery;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.farkas.app.FlagPaths;
import org.farkas.base.Category;
import org.farkas.base.Diagnostic;
import org.farkas.base.DiagnosticException;
import org.farkas.criteria.SuitePlan;
import org.farkas.emit.PlainStyle;
import org.farkas.emit.SharedRuntimeStyle;
import org.farkas.emit.StyledEmitter;
import org.farkas.emit.request.EmissionRequest;
import org.farkas.emit.request.EmissionTest;
import org.farkas.emit.request.EmittedFile;
import org.farkas.emit.request.OtherFile;
import org.farkas.emit.request.QuietWarnings;
import org.farkas.emit.request.SuiteCompilers;
import org.farkas.emit.stubs.ReplacedFunctions;
import org.farkas.frontend.clang.Program;
import org.farkas.job.Delivered;
import org.farkas.job.output.OutputFile;
import org.farkas.replay.trial.SuiteTrial;
import org.farkas.replay.trial.TrialSource;
import org.farkas.report.Remark;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceWords;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObservedCall;

/** Turns a planned suite into test programs. */
public final class TestDelivery {
  private static final Pattern ASSEMBLER_ERROR = Pattern.compile("instruction|token in expression");
  private static final Pattern INCLUDES_ITSELF = Pattern.compile("#\\s*include\\s+__FILE__");

  private final Program program;
  private final Optional<SuiteOutput> output;
  private final Set<String> endingStubs;
  private final Function<InputVector, List<ObservedCall>> observer;
  private final AtomicReference<SuiteCompilers> compilers;
  private final AtomicReference<QuietWarnings> warnings;
  private final Path scratch;

  /**
   * @param output in which form the suite is written, if not as a plain program
   * @param endingStubs functions without source that never return
   * @param observer tells the calls of functions without source in a run
   * @param compilers which take the file, as far as is known: all its suites are for the same
   * @param warnings about the file, as earlier suites met them: knowing them saves a trial
   */
  public TestDelivery(
      Program program,
      Optional<SuiteOutput> output,
      Set<String> endingStubs,
      Function<InputVector, List<ObservedCall>> observer,
      AtomicReference<SuiteCompilers> compilers,
      AtomicReference<QuietWarnings> warnings,
      Path scratch) {
    this.program = program;
    this.output = output;
    this.endingStubs = endingStubs;
    this.observer = observer;
    this.compilers = compilers;
    this.warnings = warnings;
    this.scratch = scratch;
  }

  /**
   * A suite that was tried.
   *
   * @param request from which its files were written
   */
  public record Result(Delivered delivered, EmissionRequest request) {}

  /**
   * The files, under {@code tests/}, each tried with the compilers at hand. A test that does not
   * pass is first written without comparisons, then left out; both are told. That is found out with
   * plain programs, whatever framework the suite is for.
   *
   * @param stubs functions without source that the unit may call
   * @param releasesMemory whether the unit may call {@code free} or {@code realloc}
   * @param seesAddresses whether it turns pointers into numbers
   */
  public Result programs(
      SuiteOrder order, Set<String> stubs, boolean releasesMemory, boolean seesAddresses) {
    Path tests = order.folder();
    Path source = program.originalFile().toAbsolutePath().normalize();
    List<EmissionTest> suite = order.tests().stream().map(this::observing).toList();
    Set<String> replaced = StreamStubs.needed(stubs, suite);
    // Other files are compiled alike for tests and findings, so both replace what either needs.
    boolean allocations =
        releasesMemory
            || !program.companions().isEmpty()
                && suite.stream().anyMatch(test -> !test.inputs().failingAllocations().isEmpty());
    SuiteSources sources = SuiteSources.delivered(program.copies(), order);
    SuiteSources trialSources = sources.writtenTo(scratch);
    List<OtherFile> others = otherFiles(sources, replaced, allocations);
    TrialSource tried =
        new TrialSource(
            program.clangExecutable(),
            compilers.get(),
            tests,
            tests.resolve(trialSources.pathOf(source)).normalize(),
            otherFiles(trialSources, replaced, allocations),
            inline(),
            trialSources.flags(flags(order)),
            scratch);

    Map<String, Remark> remarks = new HashMap<>(); // by the tests' ids
    QuietWarnings quiet = warnings.get();
    while (true) {
      EmissionRequest request =
          new EmissionRequest(
              program.source(),
              order.function(),
              order.unit(),
              suite,
              program.copies().nameOf(source).orElseGet(() -> includePath(tests, source)),
              others,
              tried.suited(),
              sources.flags(flags(order)),
              replaced,
              endingStubs,
              allocations,
              seesAddresses,
              program.words(),
              quiet);
      boolean shared = request.ofModule() && output.isEmpty();
      List<EmittedFile> emitted =
          new StyledEmitter(shared ? SharedRuntimeStyle.orPlain(request) : new PlainStyle())
              .emit(request);
      Trial trial = trial(new SuiteTrial(tried), emitted, quiet);
      if (trial.refusal().isPresent()) {
        compilers.set(others(trial.refusal().get())); // once for a file
        tried = tried.suitedTo(compilers.get());
        quiet = QuietWarnings.NONE; // much of it was about what gcc does not know
        continue;
      }
      if (!trial.warnings().equals(QuietWarnings.NONE)) {
        quiet = quiet.with(trial.warnings()); // each round silences some, so these rounds end
        continue;
      }
      if (trial.failedTests().isEmpty()) {
        warnings.set(quiet.ofEverySuite());
        return new Result(
            delivered(
                order.plan(), suite, outcome(request, tried, emitted, trial), remarks, sources),
            request);
      }
      // Each round makes a test weaker or leaves one out, so these rounds end, too.
      suite = mended(suite, emitted, trial.failedTests(), remarks);
    }
  }

  /** What is left when a compiler does not take the source: another one, or another library. */
  private SuiteCompilers others(SuiteTrial.Refusal refusal) {
    if (refusal.withoutAtomicLibrary()) {
      return compilers.get().withAtomicLibrary();
    }
    if (refusal.byGcc()) {
      return compilers.get().clangAlone(refusal.why());
    }
    throw new DiagnosticException(
        Diagnostic.of(
            Category.UNSUPPORTED,
            "source-not-compilable",
            "no test program can be written: neither gcc nor clang can build the unchanged file: "
                + refusal.why(),
            "the tests are stored as data; run them with 'farkas replay'"
                + (ASSEMBLER_ERROR.matcher(refusal.why()).find()
                    ? ". If the file has assembly for a microcontroller, name it: --"
                        + " -mcpu=cortex-m4"
                    : "")));
  }

  /** Functions that others see, but that need not be defined for them (C11 6.7.4p7). */
  private Set<String> inline() {
    return program.source().functions().stream()
        .filter(each -> each.inline() && each.defined() && !each.fileLocal())
        .map(FunctionInfo::name)
        .collect(Collectors.toSet());
  }

  private List<OtherFile> otherFiles(SuiteSources sources, Set<String> stubs, boolean allocations) {
    List<OtherFile> others = new ArrayList<>();
    SourceWords words = program.words();
    ReplacedFunctions replaced = ReplacedFunctions.of(program.source(), words, stubs, allocations);
    for (Program.Companion each : program.companions()) {
      List<String> renamings = new ArrayList<>(replaced.flags(each.undefined(), words));
      if (each.definesMain()) {
        renamings.add(OtherFile.RENAMES_MAIN);
      }
      Path file = each.originalFile().toAbsolutePath().normalize();
      others.add(OtherFile.behind(others, sources.pathOf(file).toString(), renamings));
    }
    return others;
  }

  /** The files that passed; of a framework, if the suite is for one. */
  private SuiteOutput.Suite outcome(
      EmissionRequest request, TrialSource tried, List<EmittedFile> emitted, Trial trial) {
    if (output.isPresent() && trial.problem().isEmpty()) {
      return output.get().of(request, tried);
    }
    List<EmittedFile> passed = new ArrayList<>(emitted);
    passed.removeAll(trial.refused());
    return new SuiteOutput.Suite(passed, trial.problem());
  }

  private static Delivered delivered(
      SuitePlan plan,
      List<EmissionTest> suite,
      SuiteOutput.Suite outcome,
      Map<String, Remark> remarks,
      SuiteSources sources) {
    List<OutputFile> files = new ArrayList<>();
    Set<EmittedFile.Kind> kinds = EnumSet.noneOf(EmittedFile.Kind.class);
    for (EmittedFile file : outcome.files()) {
      kinds.add(file.kind());
      files.add(OutputFile.text("tests/" + file.name(), file.content(), true));
      file.leftOut().forEach(each -> remarks.put(each.id(), new Remark.LeftOut(each.reason())));
    }
    if (!files.isEmpty()) {
      files.addAll(sources.files());
    }
    for (EmissionTest test : suite) {
      boolean shown = test.finding().isPresent();
      EmittedFile.Kind kind = shown ? EmittedFile.Kind.FINDINGS : EmittedFile.Kind.TESTS;
      if (outcome.problem().isPresent() && !kinds.contains(kind)) {
        remarks.putIfAbsent(test.id(), Delivered.notWritten(outcome.problem().get()));
      }
    }
    Map<String, Remark> named = new HashMap<>();
    for (SuitePlan.PlannedTest planned : plan.tests()) {
      Optional.ofNullable(remarks.get(EmissionTests.id(planned.name())))
          .ifPresent(remark -> named.put(planned.name(), remark));
    }
    for (String name : plan.findings()) {
      Optional.ofNullable(remarks.get(EmissionTests.id(name)))
          .ifPresent(remark -> named.put(name, remark));
    }
    return new Delivered(files, named, outcome.problem());
  }

  /** What is done about tests that do not pass under both compilers. */
  private static List<EmissionTest> mended(
      List<EmissionTest> suite,
      List<EmittedFile> emitted,
      Map<Integer, String> failed,
      Map<String, Remark> remarks) {
    Set<String> unwritten = new HashSet<>();
    emitted.forEach(file -> file.leftOut().forEach(each -> unwritten.add(each.id())));
    List<EmissionTest> result = new ArrayList<>();
    int number = 0;
    for (EmissionTest test : suite) {
      boolean numbered = test.finding().isEmpty() && !unwritten.contains(test.id());
      number += numbered ? 1 : 0;
      if (!numbered || !failed.containsKey(number)) {
        result.add(test);
      } else if (!test.calls().isEmpty()) {
        result.add(test.observing(List.of())); // perhaps only what stubs are given differs
      } else if (remarks.get(test.id()) instanceof Remark.NotCompared) {
        remarks.put(test.id(), new Remark.LeftOut(failed.get(number))); // it stays among the data
      } else {
        remarks.put(test.id(), new Remark.NotCompared(failed.get(number)));
        result.add(withoutComparison(test));
      }
    }
    return result;
  }

  static EmissionTest withoutComparison(EmissionTest test) {
    List<String> comments = new ArrayList<>(test.comments());
    comments.add("results differ between compilers or runs, and are not compared");
    return new EmissionTest(
        test.id(),
        test.title(),
        test.inputs(),
        test.run(),
        Masks.everything(test.inputs(), test.run()),
        comments,
        Optional.empty(),
        test.finding(),
        List.of());
  }

  /**
   * What came out of trying all files.
   *
   * @param failedTests the tests that did not pass, by their numbers
   * @param warnings that are to be kept quiet first; then nothing else is known
   * @param refusal a compiler that does not take the source; then nothing else is known, either
   * @param refused files that can't be delivered
   * @param problem what is wrong with those
   */
  private record Trial(
      SortedMap<Integer, String> failedTests,
      QuietWarnings warnings,
      Optional<SuiteTrial.Refusal> refusal,
      List<EmittedFile> refused,
      Optional<DiagnosticException> problem) {}

  private static Trial trial(SuiteTrial trial, List<EmittedFile> files, QuietWarnings quiet) {
    SortedMap<Integer, String> failed = new TreeMap<>();
    List<EmittedFile> refused = new ArrayList<>();
    List<DiagnosticException> problems = new ArrayList<>();
    for (EmittedFile file : files) {
      boolean suite = file.kind() == EmittedFile.Kind.TESTS;
      SuiteTrial.Result result = trial.of(file, suite, quiet);
      if (!result.warnings().equals(QuietWarnings.NONE) || result.refusal().isPresent()) {
        return new Trial(
            new TreeMap<>(), result.warnings(), result.refusal(), List.of(), Optional.empty());
      }
      if (result.problem().isPresent()) {
        refused.add(file);
        problems.add(
            DiagnosticException.internal(
                "emitted-file-refused",
                "the generated file "
                    + file.name()
                    + " was not written: "
                    + result.problem().get()));
      } else {
        failed.putAll(result.failedTests());
      }
    }
    return new Trial(
        failed, QuietWarnings.NONE, Optional.empty(), refused, problems.stream().findFirst());
  }

  private EmissionTest observing(EmissionTest test) {
    boolean called = test.run().stubCalls().values().stream().anyMatch(count -> count > 0);
    return called ? test.observing(observer.apply(test.inputs())) : test;
  }

  /** As short as may be; a file that includes itself by the name of its inclusion needs all. */
  private static String includePath(Path tests, Path source) {
    try {
      String text = Files.readString(source, StandardCharsets.ISO_8859_1);
      if (INCLUDES_ITSELF.matcher(text).find()) {
        return source.toString();
      }
    } catch (IOException _) {
      // Whoever compiles the suite says it better.
    }
    return tests.relativize(source).toString();
  }

  private List<String> flags(SuiteOrder order) {
    List<String> flags =
        new ArrayList<>(FlagPaths.rebased(order.flags(), order.flagsFrom(), order.folder()));
    flags.addAll(Program.semanticsFlags(program.source()));
    return flags;
  }
}
