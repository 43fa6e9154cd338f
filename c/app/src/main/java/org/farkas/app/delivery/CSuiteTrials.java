package org.farkas.app.delivery;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.farkas.base.Budget;
import org.farkas.base.Category;
import org.farkas.base.Deadline;
import org.farkas.base.DebugLog;
import org.farkas.base.Diagnostic;
import org.farkas.base.DiagnosticException;
import org.farkas.emit.PlainStyle;
import org.farkas.emit.SharedRuntimeStyle;
import org.farkas.emit.StyledEmitter;
import org.farkas.emit.request.ComparedValues;
import org.farkas.emit.request.EmissionRequest;
import org.farkas.emit.request.EmissionTest;
import org.farkas.emit.request.EmittedFile;
import org.farkas.emit.request.QuietWarnings;
import org.farkas.emit.request.SuiteCompilers;
import org.farkas.emit.request.SuiteParts;
import org.farkas.emit.request.Workarounds;
import org.farkas.job.Delivered;
import org.farkas.replay.trial.SuiteTrial;
import org.farkas.replay.trial.TrialSource;
import org.farkas.replay.trial.VariedTrial;
import org.jspecify.annotations.NullMarked;

/** Writes and tries the C files of one suite until they pass. */
@NullMarked
final class CSuiteTrials {
  private static final Pattern ASSEMBLER_ERROR = Pattern.compile("instruction|token in expression");

  private final TestStates tests;
  private final TrialSource source;
  private final Optional<FrameworkSuite> output;
  private final Set<String> definitions = new HashSet<>();
  private final Budget repairs;
  private EmissionRequest whole;

  /** Whether the files have numbers in place of the source's constants. */
  private boolean numbers;

  private boolean numbersTried;
  private boolean macrosKnown;
  private boolean untried = true;

  /** The definitions that the last plain program which has passed did without. */
  private Set<String> omittedInPassed = Set.of();

  /**
   * Prepares the trials.
   *
   * @param output in which form the tests are written, if not as a plain program
   */
  CSuiteTrials(
      EmissionRequest whole,
      TestStates tests,
      TrialSource source,
      Optional<FrameworkSuite> output,
      Budget repairs) {
    this.repairs = repairs;
    this.whole = whole;
    this.tests = tests;
    this.source = source;
    this.output = output;
    whole.stubs().forEach(name -> definitions.add(SuiteParts.stub(name)));
    whole.source().variables().forEach(each -> definitions.add(SuiteParts.variable(each.irName())));
  }

  /** The request with what the trials have shown of compilers and warnings. */
  EmissionRequest request() {
    return whole;
  }

  /**
   * The files of the tests that have expectations. A suite that builds only after repairs has its
   * varied trial after them.
   */
  SuiteReduction.Result ofTests() {
    boolean varied = vary(Set.of()).isPresent();
    SuiteReduction.Result result = reduced(regularTests(), this::inTheirForm);
    if (varied || result.files().isEmpty()) {
      return result;
    }
    result.leftOut().forEach(tests::lose);
    return vary(omittedInPassed).orElse(false)
        ? reduced(regularTests(), this::inTheirForm)
        : result;
  }

  private List<EmissionTest> regularTests() {
    return tests.matching(test -> test.finding().isEmpty());
  }

  /** Returns whether the varied trial has changed a test; empty if its program does not build. */
  private Optional<Boolean> vary(Set<String> omitted) {
    Function<List<EmissionTest>, EmittedFile> plain =
        some -> new StyledEmitter(new PlainStyle()).emit(request(some, omitted)).getFirst();
    List<EmissionTest> all = regularTests();
    if (all.isEmpty()) {
      return Optional.of(false);
    }
    try {
      EmittedFile sample = plain.apply(all.subList(0, 1));
      VariedTrial trial =
          source
              .suitedTo(whole.compilers())
              .varied((sample.standsAlone() ? plain.apply(all) : sample).content());
      if (all.stream().anyMatch(ComparedValues::mayHoldLeftovers)) {
        trial.fillVariables();
      }
      if (trial.isNeedless()) {
        return Optional.of(false);
      }
      List<EmissionTest> written = plain.apply(all).written(all);
      return new StableTests<EmissionTest>(
              trial,
              some ->
                  plain
                      .apply(
                          IntStream.range(0, some.size())
                              .mapToObj(i -> some.get(i).numbered(i + 1))
                              .toList())
                      .content(),
              (test, hidden) -> ComparedValues.without(test, hidden, whole.source()))
          .of(written)
          .map(verdicts -> tests.apply(written, verdicts));
    } catch (RuntimeException e) {
      Deadline.check();
      DebugLog.failure("the suite cannot be written for its varied trial", e);
      return Optional.empty();
    }
  }

  /** The program that shows the findings. */
  SuiteReduction.Result ofFindings() {
    return reduced(tests.matching(test -> test.finding().isPresent()), this::plain);
  }

  private SuiteReduction.Result reduced(
      List<EmissionTest> some, BiFunction<Set<String>, Set<String>, Attempt> trial) {
    Map<String, Set<String>> needs = new LinkedHashMap<>();
    some.forEach(test -> needs.put(SuiteParts.test(test), SuiteParts.usedBy(test)));
    numbersTried = false;
    DiagnosticException problem;
    try {
      SuiteReduction.Result result = new SuiteReduction(needs, definitions, trial).run(repairs);
      if (result.problem().isEmpty()) {
        return result;
      }
      problem = result.problem().get();
    } catch (DiagnosticException e) {
      if (e.diagnostic().category() != Category.UNSUPPORTED) {
        throw e;
      }
      problem = e;
    }
    Map<String, String> leftOut = new HashMap<>();
    for (String test : needs.keySet()) {
      leftOut.put(test, Delivered.notWritten(problem).reason());
    }
    return new SuiteReduction.Result(List.of(), leftOut, Optional.of(problem));
  }

  private Attempt inTheirForm(Set<String> chosen, Set<String> omitted) {
    if (untried && !chosen.isEmpty() && output.isPresent()) {
      untried = false;
      Optional<Attempt> passed =
          output
              .get()
              .atOnce(request(tests.among(chosen), omitted), source.suitedTo(whole.compilers()));
      if (passed.isPresent()) {
        return passed.get();
      }
    }
    Attempt plain = plain(chosen, omitted);
    if (plain instanceof Attempt.Passed) {
      omittedInPassed = omitted;
    }
    if (output.isEmpty() || plain instanceof Attempt.Failed) {
      return plain;
    }
    return output
        .get()
        .of(request(tests.among(chosen), omitted), source.suitedTo(whole.compilers()));
  }

  /** Tries tests of one kind as a plain program. */
  private Attempt plain(Set<String> chosen, Set<String> omitted) {
    macrosKnown = false;
    return RepairRound.repeat(
        () -> !tests.among(chosen).isEmpty(),
        () -> round(request(tests.among(chosen), omitted), omitted));
  }

  private RepairRound round(EmissionRequest request, Set<String> omitted) {
    EmittedFile file;
    try {
      file = emit(request);
    } catch (RuntimeException e) {
      return RepairRound.last(unwritable(request, e));
    }
    if (undefinesMacros(file)) {
      return RepairRound.again();
    }
    boolean large = request.tests().size() > TestStates.MANY_TESTS;
    SuiteTrial.Result result = tried(file, large);
    return new RepairRound(
        List.of(
            () -> changesCompilers(result),
            () -> silences(result.warnings()),
            () -> tests.givesUp(file.written(request.tests()), result.failedTests(), repairs),
            () -> large && repairsApart(file.written(request.tests()), result, omitted),
            () -> prefersNumbers(request, file, result),
            () -> result.problem().isEmpty() && weakens(request, file, result)),
        () ->
            result.problem().isPresent()
                ? Attempt.refused(file, result.problem().get())
                : new Attempt.Passed(List.of(file)));
  }

  private SuiteTrial.Result tried(EmittedFile file, boolean once) {
    SuiteTrial trial = new SuiteTrial(source.suitedTo(whole.compilers()));
    boolean run = file.kind() == EmittedFile.Kind.TESTS;
    return once
        ? trial.withFirstCompiler(file, run, whole.quiet())
        : trial.of(file, run, whole.quiet());
  }

  private boolean repairsApart(
      List<EmissionTest> numbered, SuiteTrial.Result result, Set<String> omitted) {
    boolean hadNumbers = numbers;
    return tests.repairsApart(numbered, result.failedTests(), failed -> plain(failed, omitted))
        || numbers != hadNumbers;
  }

  private boolean undefinesMacros(EmittedFile file) {
    SortedSet<String> macros = new TreeSet<>(whole.workarounds().macros());
    boolean more =
        !macrosKnown
            && macros.addAll(
                source.suitedTo(whole.compilers()).hiddenNames(file, whole.source(), List.of()));
    macrosKnown = true;
    whole = more ? whole.undefining(macros) : whole;
    return more;
  }

  private boolean changesCompilers(SuiteTrial.Result result) {
    if (result.refusal().isPresent()) {
      // Many of the warnings were about what gcc does not know.
      whole = whole.compiledBy(others(result.refusal().get()), QuietWarnings.NONE);
      macrosKnown = false;
    }
    return result.refusal().isPresent();
  }

  private boolean silences(QuietWarnings warnings) {
    whole = whole.compiledBy(whole.compilers(), whole.quiet().with(warnings));
    return !warnings.equals(QuietWarnings.NONE);
  }

  private boolean weakens(EmissionRequest request, EmittedFile file, SuiteTrial.Result result) {
    List<EmissionTest> numbered = file.written(request.tests());
    result.failedTests().forEach((number, why) -> tests.weaken(numbered.get(number - 1), why));
    return !result.failedTests().isEmpty();
  }

  private EmissionRequest request(List<EmissionTest> some, Set<String> omitted) {
    return numbers ? withNumbers(whole.of(some, omitted)) : whole.of(some, omitted);
  }

  private static EmissionRequest withNumbers(EmissionRequest request) {
    Set<String> omitted = new HashSet<>(request.workarounds().omitted());
    omitted.add(Workarounds.CONSTANTS);
    return request.of(request.tests(), omitted);
  }

  /** A constant may mean something else in the tests: a system header may define it anew. */
  private boolean prefersNumbers(
      EmissionRequest request, EmittedFile file, SuiteTrial.Result result) {
    if (numbers
        || numbersTried
        || failures(result) == 0
        || result.failedTests().containsValue(SuiteTrial.TIMED_OUT)) {
      return false;
    }
    numbersTried = true;
    EmittedFile plain = emit(withNumbers(request));
    if (plain.content().equals(file.content())) {
      return false;
    }
    SuiteTrial.Result other = tried(plain, request.tests().size() > TestStates.MANY_TESTS);
    boolean ran = other.refusal().isEmpty() && other.warnings().equals(QuietWarnings.NONE);
    numbers = ran && failures(other) < failures(result);
    return numbers;
  }

  private static int failures(SuiteTrial.Result result) {
    return result.problem().isPresent() ? Integer.MAX_VALUE : result.failedTests().size();
  }

  private EmittedFile emit(EmissionRequest request) {
    return new StyledEmitter(
            output.isEmpty() ? SharedRuntimeStyle.orPlain(request) : new PlainStyle())
        .emit(request)
        .getFirst();
  }

  /** Writes each test alone, with only the definitions that it needs, to find those that fail. */
  private Attempt unwritable(EmissionRequest request, RuntimeException failure) {
    Map<String, String> culprits = new HashMap<>();
    for (EmissionTest test : request.tests()) {
      Set<String> unused = new HashSet<>(definitions);
      unused.removeAll(SuiteParts.usedBy(test));
      try {
        emit(request.of(List.of(test), unused));
      } catch (RuntimeException e) {
        culprits.put(SuiteParts.test(test), Attempt.unwritable(e));
      }
    }
    String reason = Attempt.unwritable(failure);
    return new Attempt.Failed(
        reason,
        culprits,
        failure instanceof DiagnosticException known
            ? known
            : new DiagnosticException(
                Diagnostic.of(Category.INTERNAL, "internal-error", reason, ""), failure));
  }

  /** What is left when a compiler does not take the source: another one, or another library. */
  private SuiteCompilers others(SuiteTrial.Refusal refusal) {
    if (refusal.withoutAtomicLibrary()) {
      return whole.compilers().withAtomicLibrary();
    }
    if (refusal.byGcc()) {
      return whole.compilers().clangAlone(refusal.why());
    }
    throw DiagnosticException.unsupported(
        "source-not-compilable",
        "Farkas cannot build a test program for this file with gcc or clang: " + refusal.why(),
        "remove that cause, or leave the file out with --exclude"
            + (ASSEMBLER_ERROR.matcher(refusal.why()).find()
                ? ". If the file has assembly for a microcontroller, name it: --"
                    + " -mcpu=cortex-m4"
                : ""));
  }
}
