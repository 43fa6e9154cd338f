package org.farkas.app.delivery;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.DebugLog;
import org.farkas.emit.cpp.CppProgram;
import org.farkas.emit.cpp.CppSuite;
import org.farkas.emit.cpp.CppTestBody;
import org.farkas.emit.cpp.values.CppRecording;
import org.farkas.emit.frameworks.CatchStyle;
import org.farkas.emit.frameworks.PlainCpp;
import org.farkas.emit.frameworks.SuiteFormat;
import org.farkas.emit.request.AccessHooks;
import org.farkas.emit.request.ComparedValues;
import org.farkas.emit.request.EmissionTest;
import org.farkas.emit.request.EmittedFile;
import org.farkas.emit.request.PinnedValues;
import org.farkas.emit.request.SuiteParts;
import org.farkas.emit.request.Workarounds;
import org.farkas.exec.observe.AssertedCalls;
import org.farkas.exec.observe.Observation;
import org.farkas.frontend.clang.Program;
import org.farkas.job.Delivered;
import org.farkas.job.output.OutputFile;
import org.farkas.replay.trial.CppTrial;
import org.farkas.replay.trial.RefusedCall;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.replay.trial.SuiteTrial;
import org.farkas.replay.trial.VariedTrial;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/** Turns the planned suite of a C++ function or file into a test program that has been tried. */
@NullMarked
public final class CppDelivery {
  /**
   * With more tests, one is likely to fail, and the plain program shows that in a fifth of the
   * time.
   */
  private static final int TESTS_FOR_PLAIN_TRIAL = 150;

  /** A larger suite nearly always needs a repair. */
  private static final int TESTS_FOR_SURE_REPAIR = 500;

  private final Program program;
  private final SuiteOrder order;
  private final Form form;
  private final CppBodies bodies;
  private final CppTrial trial;
  private final TestStates tests;
  // What the trials have shown so far.
  private final SortedSet<String> quiet = new TreeSet<>();
  private SortedSet<String> hidden = new TreeSet<>();
  private Optional<String> gcc;
  private Optional<String> gccRefusal = Optional.empty();
  private List<String> renamed = List.of();
  private boolean sourceChecked;
  private boolean mocks = true;

  /** Whether failing tests have had one repair, which usually saves them. */
  private boolean repaired;

  /**
   * Whether the plain program has failed. It compiles several times faster, so it then goes first.
   */
  private boolean repairing;

  /** Those of the last program that has passed. */
  private List<String> libraries = List.of();

  /**
   * What kind of suite is wanted.
   *
   * @param format empty for GoogleTest if that works here, else plain C++
   * @param stateful the functions that use variables which outlive a test
   */
  public record Form(
      Optional<SuiteFormat> format,
      Set<String> stateful,
      AssertedCalls calls,
      PinnedValues pinned) {}

  /**
   * Prepares the delivery of one suite.
   *
   * @param observer tells what the machine sees of a run
   */
  public CppDelivery(
      Program program,
      SuiteOrder order,
      Form form,
      Function<InputVector, Observation> observer,
      CppRecordings recordings,
      CppTrial.Builds builds) {
    this.program = program;
    this.order = order;
    this.gcc = program.toolchain().gcc().map(Path::toString);
    this.form = form;
    this.bodies = new CppBodies(program, form.calls(), recordings);

    this.tests =
        new TestStates(
            order.tests().stream()
                .map(test -> test.finding().isEmpty() ? TestStates.observing(test, observer) : test)
                .toList());
    SuiteBuild build = order.cppBuild(program);
    this.trial =
        new CppTrial(
            program.toolchain(),
            order.folder(),
            tests.matching(AccessHooks::areNeededBy).isEmpty() ? build : build.withAccessHooks(),
            builds);
  }

  /** The tests that cannot be written, or in which the recording finds undefined behaviour. */
  public Delivered draft() {
    bodies.writable(tests);
    return new Delivered(List.of(), tests.remarks(order.plan()), Optional.empty());
  }

  /** The tests that can be written, with what they need. */
  private Map<String, Set<String>> prepared() {
    Map<String, Set<String>> needs = bodies.writable(tests);
    if (!needs.isEmpty()) {
      EmittedFile draft = suite(needs.keySet(), Set.of(), false).plain().file();
      hidden = trial.hiddenNames(draft, bodies.macros);
      bodies.hide(hidden);
    }
    return needs;
  }

  /** The program. Tests that do not build or pass are left out. */
  public TriedSuite deliver() {
    Map<String, Set<String>> needs = prepared();
    boolean varied = vary(needs.keySet()).isPresent();
    SuiteReduction.Result reduced = reduced(needs);
    // Only the first trial shows what the source calls, and it may have repaired the build.
    if (!varied && !reduced.files().isEmpty() && vary(needs.keySet()).orElse(false)) {
      reduced = reduced(needs);
    }

    List<OutputFile> files =
        reduced.files().stream()
            .map(each -> OutputFile.text("tests/" + each.name(), each.content(), true))
            .toList();
    return TriedSuite.of(
        new Delivered(files, tests.remarks(order.plan()), reduced.problem()),
        names ->
            SuiteBuild.ofCpp(
                    names.getFirst(),
                    Stream.concat(flags().stream(), catchStyle().map(CatchStyle::flag).stream())
                        .toList(),
                    trial.build().otherParts(),
                    libraries,
                    gccRefusal.isPresent())
                .with(program.toolchain()));
  }

  private SuiteReduction.Result reduced(Map<String, Set<String>> needs) {
    // No stub is optional: the constructors of static objects may call it before any test.
    SuiteReduction.Result reduced =
        new SuiteReduction(needs, Set.of(), this::attempt).run(order.repairs());
    reduced.leftOut().forEach(tests::lose);
    return reduced;
  }

  /** A test with the recording that supplies most of its expected values. */
  private record RecordedTest(EmissionTest test, CppRecording recording) {}

  /** Returns whether the varied trial has changed a test; empty if it has not taken place. */
  private Optional<Boolean> vary(Set<String> chosen) {
    List<EmissionTest> all = tests.among(chosen);
    if (all.isEmpty()) {
      return Optional.of(false);
    }
    VariedTrial varied =
        trial.varied(
            compiler(), () -> suiteOf(List.of(bodies.of(all.getFirst())), Set.of(), false).plain());
    if (varied.isNeedless()) {
      return Optional.empty();
    }
    Optional<List<StableTests.Verdict<RecordedTest>>> verdicts =
        new StableTests<>(varied, this::plainText, this::without)
            .of(all.stream().map(it -> new RecordedTest(it, bodies.recordingOf(it))).toList());
    List<StableTests.Verdict<EmissionTest>> ofTests = new ArrayList<>();
    for (StableTests.Verdict<RecordedTest> each : verdicts.orElse(List.of())) {
      each.test().ifPresent(it -> bodies.replaceRecording(it.test(), it.recording()));
      ofTests.add(
          new StableTests.Verdict<>(
              each.test().map(RecordedTest::test), each.causes(), each.sampled()));
    }
    return verdicts.map(_ -> tests.apply(all, ofTests));
  }

  private RecordedTest without(RecordedTest whole, Predicate<Object> hidden) {
    return new RecordedTest(
        ComparedValues.without(whole.test(), hidden, program.source()),
        whole.recording().without(hidden));
  }

  private String plainText(List<RecordedTest> some) {
    List<CppTestBody> numbered =
        IntStream.range(0, some.size())
            .mapToObj(i -> bodies.body(some.get(i).test().numbered(i + 1), some.get(i).recording()))
            .toList();
    return suiteOf(numbered, Set.of(), false).plain().file().content();
  }

  private Attempt attempt(Set<String> chosen, Set<String> omitted) {
    // A file that had no time for mutants has none to compile a large suite for GoogleTest twice.
    repairing |= chosen.size() > TESTS_FOR_PLAIN_TRIAL && !program.mutated().isBuilt();
    repairing |= chosen.size() > TESTS_FOR_SURE_REPAIR;
    return RepairRound.repeat(() -> !tests.among(chosen).isEmpty(), () -> round(chosen, omitted));
  }

  /**
   * Tries the program that is to be delivered, with the project's compiler. Only after a failure
   * does the plain program tell which tests fail, or take its place.
   */
  private RepairRound round(Set<String> chosen, Set<String> omitted) {

    CppSuite suite = suite(chosen, omitted, false);
    if (!triesFramework() || (repairing && !trial.of(compiler(), suite.plain()).passed())) {
      return plainRound(suite, chosen, omitted);
    }
    CppProgram framed = framed(suite);
    CppTrial.Result framework = trial.of(compiler(), framed);
    if (framework.passed()) {
      return RepairRound.last(
          passed(
              framework.incomplete() ? framed(suite(chosen, omitted, true)) : framed, framework));
    }
    if (quiet.addAll(framework.warnings())) {
      return RepairRound.again();
    }
    if (trial.of(compiler(), suite.plain()).passed()) {
      if (dropsMocks(framed, framework) || blamesRecording(framed.file(), framework, chosen)) {
        return RepairRound.again();
      }
      if (form.format().isPresent()) {
        return new RepairRound(
            List.of(() -> adaptsToSource(suite)),
            () -> Attempt.refused(framed.file(), framework.problem().orElseThrow()));
      }
    }
    return plainRound(suite, chosen, omitted);
  }

  private RepairRound plainRound(CppSuite suite, Set<String> chosen, Set<String> omitted) {
    CppProgram plain = suite.plain();
    CppTrial.Result result = trial.of(compiler(), plain);
    repairing |= !result.passed();
    if (result.problem().isEmpty()) {
      return new RepairRound(
          List.of(() -> repairs(tests.among(chosen), result, omitted)),
          () -> passed(result.incomplete() ? suite(chosen, omitted, true).plain() : plain, result));
    }
    return new RepairRound(
        List.of(
            () -> quiet.addAll(result.warnings()),
            () -> adaptsToSource(suite),
            () -> blamesRecording(plain.file(), result, chosen)),
        () -> Attempt.refused(plain.file(), result.problem().orElseThrow()));
  }

  private boolean triesFramework() {
    return form.format().filter(PlainCpp.class::isInstance).isEmpty();
  }

  private Optional<CatchStyle> catchStyle() {
    return form.format().filter(CatchStyle.class::isInstance).map(CatchStyle.class::cast);
  }

  private CppProgram framed(CppSuite suite) {
    boolean narrow = flags().contains("-m32");
    return catchStyle()
        .map(it -> suite.withTestCases(it.includes(narrow), it.libraries(narrow)))
        .orElseGet(() -> suite.googleTest(mocks));
  }

  private boolean dropsMocks(CppProgram framed, CppTrial.Result result) {
    boolean drops = framed.hasMocks();
    if (drops) {
      DebugLog.log("the suite does without gMock: %s", result);
      mocks = false;
    }
    return drops;
  }

  /** The tests that fail in a large suite pass in a small one before all are compiled again. */
  private boolean repairs(
      List<EmissionTest> numbered, CppTrial.Result result, Set<String> omitted) {
    if (repaired && tests.givesUp(numbered, result.failed(), order.repairs())) {
      return true;
    }
    boolean weakened = weakens(numbered, result);
    repaired |= weakened;
    if (weakened && numbered.size() > TestStates.MANY_TESTS) {
      tests.repairsApart(
          numbered,
          result.failed(),
          failed ->
              RepairRound.repeat(
                  () -> !tests.among(failed).isEmpty(),
                  () -> plainRound(suite(failed, omitted, false), failed, omitted)));
      repairing = false;
    }
    return weakened;
  }

  private boolean weakens(List<EmissionTest> numbered, CppTrial.Result result) {
    result
        .failed()
        .forEach(
            (number, why) -> {
              if (why.equals(SuiteTrial.TIMED_OUT)
                  || RefusedCall.isReason(why)
                  || !bodies.dropsRecording(numbered.get(number - 1), why)) {
                tests.weaken(numbered.get(number - 1), why);
              }
            });
    return !result.failed().isEmpty();
  }

  /** Takes the recorded checks from the tests that do not compile; returns whether any had some. */
  private boolean blamesRecording(EmittedFile file, CppTrial.Result result, Set<String> chosen) {
    Map<String, String> parts =
        result.problem().map(it -> file.partsAt(it.lines())).orElse(Map.of());
    boolean weakened = false;
    for (EmissionTest test : tests.among(chosen)) {
      String reason = parts.getOrDefault(SuiteParts.test(test), parts.get(CppSuite.ACCESSORS));
      weakened |= reason != null && bodies.dropsRecording(test, reason);
    }
    return weakened;
  }

  private String compiler() {
    return gcc.orElse(trial.clang().toString());
  }

  /**
   * Looks at the unchanged source after the first failure; returns whether the suite changes. If
   * g++ rejects the source, the suite is for clang. Names of the source may clash with system
   * headers.
   */
  private boolean adaptsToSource(CppSuite suite) {
    if (sourceChecked) {
      return false;
    }
    sourceChecked = true;
    gccRefusal = gcc.flatMap(compiler -> trial.refusal(compiler, source()));
    gcc = gcc.filter(_ -> gccRefusal.isEmpty());
    boolean framework = form.format().isPresent() && triesFramework();
    CppProgram tried = framework ? framed(suite) : suite.plain();
    renamed = List.copyOf(trial.libraryNames(source(), tried.file()));
    return gccRefusal.isPresent() || !renamed.isEmpty();
  }

  private Attempt passed(CppProgram tried, CppTrial.Result result) {
    libraries =
        Stream.concat(tried.libraries().stream(), linkFlags(result.incomplete()).stream()).toList();
    return new Attempt.Passed(List.of(tried.file()));
  }

  private CppSuite suite(Set<String> chosen, Set<String> omitted, boolean incomplete) {
    return suiteOf(tests.among(chosen).stream().map(bodies::of).toList(), omitted, incomplete);
  }

  private CppSuite suiteOf(List<CppTestBody> some, Set<String> omitted, boolean incomplete) {
    String title = String.valueOf(program.originalFile().getFileName());
    return new CppSuite(
        new CppSuite.Subject(
            order.unit(),
            title,
            form.stateful(),
            order.folder().relativize(source()).toString(),
            bodies.macros),
        new CppSuite.Build(
            AccessHooks.forCompiler(compiler(), flags()),
            linkFlags(incomplete),
            List.copyOf(quiet),
            renamed,
            trial.build().otherParts().stream().map(SuiteBuild.Part::argumentsForCpp).toList(),
            gccRefusal),
        bodies.doubles,
        bodies.variables,
        new Workarounds(omitted, hidden),
        form.pinned(),
        some);
  }

  private static List<String> linkFlags(boolean incomplete) {
    return incomplete ? CppTrial.WITHOUT_OTHER_FILES : List.of();
  }

  private List<String> flags() {
    return trial.build().parts().getFirst().flags();
  }

  private Path source() {
    return program.originalFile().toAbsolutePath().normalize();
  }
}
