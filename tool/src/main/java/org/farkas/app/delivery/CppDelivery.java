package org.farkas.app.delivery;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.app.FlagPaths;
import org.farkas.base.Category;
import org.farkas.base.Diagnostic;
import org.farkas.base.DiagnosticException;
import org.farkas.criteria.SuitePlan;
import org.farkas.emit.cpp.CppSuite;
import org.farkas.emit.cpp.CppTestBody;
import org.farkas.emit.frameworks.PlainCpp;
import org.farkas.emit.frameworks.SuiteFormat;
import org.farkas.emit.request.EmissionTest;
import org.farkas.frontend.clang.Program;
import org.farkas.frontend.clang.driver.BuildSettings;
import org.farkas.frontend.clang.driver.ClangFlags;
import org.farkas.job.Delivered;
import org.farkas.job.output.OutputFile;
import org.farkas.replay.build.NativeBuild;
import org.farkas.replay.trial.CppTrial;
import org.farkas.report.Remark;
import org.farkas.source.CppDoubles;
import org.farkas.source.FunctionInfo;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObservedCall;
import org.jspecify.annotations.NullMarked;

/**
 * Turns the planned suite of a C++ function or file into a test program that has been tried.
 *
 * @param observer tells what the stubs are given in a run
 */
@NullMarked
public record CppDelivery(
    Program program, Function<InputVector, List<ObservedCall>> observer, Path scratch) {
  private static final String GOOGLE_TEST = "googletest";
  private static final Pattern WARNING = Pattern.compile("warning: .*\\[(-W[\\w+-]+)=?]$");

  /**
   * A suite, and how it is built.
   *
   * @param flags for the compiler, as seen from the suite's folder
   * @param libraries for the linker
   */
  public record Result(Delivered delivered, List<String> flags, List<String> libraries) {}

  /** Whether there are C++ suites in a format. */
  public static boolean supports(SuiteFormat format) {
    return format instanceof PlainCpp || format.name().equals(GOOGLE_TEST);
  }

  /** Refuses a format that has no C++ suites. */
  public static void requireSupported(Optional<SuiteFormat> format) {
    if (format.filter(each -> !supports(each)).isPresent()) {
      throw ClangFlags.notForCpp(
          "suites for %s are not supported for C++".formatted(format.get().name()),
          "use --framework googletest or --framework plain");
    }
  }

  /**
   * The program. Tests that do not pass are left out.
   *
   * @param stateful whether the functions use variables that outlive a test
   * @param format empty for GoogleTest if that works here, else plain C++
   */
  public Result deliver(SuiteOrder order, boolean stateful, Optional<SuiteFormat> format) {
    CppDoubles doubles = needed();
    Map<String, Remark> noted = new HashMap<>();
    List<CppTestBody> tests = new ArrayList<>();
    for (EmissionTest each : order.tests()) {
      boolean calls = each.finding().isEmpty() && !each.run().stubCalls().isEmpty();
      CppTestBody body =
          new CppTestBody(
              calls ? each.observing(observer.apply(each.inputs())) : each,
              program.source(),
              doubles.stubs());
      body.obstacle()
          .ifPresentOrElse(
              reason -> noted.put(each.id(), new Remark.LeftOut(reason)), () -> tests.add(body));
    }
    List<String> flags =
        new ArrayList<>(FlagPaths.rebased(order.flags(), order.flagsFrom(), order.folder()));
    flags.addAll(BuildSettings.SEMANTICS_FLAGS);
    CppTrial trial =
        new CppTrial(program.clangExecutable(), order.folder(), flags, List.of(), scratch);
    List<String> quiet = new ArrayList<>();
    while (!tests.isEmpty()) {
      CppSuite suite =
          new CppSuite(
              new CppSuite.Subject(order.unit(), title(order), stateful),
              order
                  .folder()
                  .relativize(program.originalFile().toAbsolutePath().normalize())
                  .toString(),
              Stream.concat(flags.stream(), trial.linkFlags().stream()).toList(),
              doubles,
              List.copyOf(quiet),
              List.copyOf(tests));
      CppTrial.Result result = trial.withClang(suite.plain());
      if (result.passed()) {
        boolean plain = format.filter(PlainCpp.class::isInstance).isPresent();
        Optional<String> refusal = plain ? Optional.empty() : trial.googleTest(suite.googleTest());
        if (!plain && refusal.isEmpty()) {
          return written(order.plan(), suite, trial, false, noted);
        }
        result = trial.withGcc(suite.plain()); // it tells which tests fail
        if (result.passed() && refusal.isPresent() && format.isPresent()) {
          throw notWritten(refusal.get());
        }
      }
      String problem = result.problem().orElse("");
      Matcher warning = WARNING.matcher(problem);
      if (trial.linkFlags().isEmpty() && !NativeBuild.undefined(problem).isEmpty()) {
        trial =
            new CppTrial(
                trial.clang(), trial.folder(), flags, CppTrial.WITHOUT_OTHER_FILES, scratch);
      } else if (warning.find() && !quiet.contains(warning.group(1))) {
        quiet.add(warning.group(1));
      } else if (!problem.isEmpty()) {
        throw notWritten(problem);
      } else if (result.failed().isEmpty()) {
        return written(order.plan(), suite, trial, true, noted);
      } else {
        retry(tests, result.failed(), noted, doubles);
      }
    }
    return new Result(delivered(order.plan(), List.of(), noted), flags, List.of());
  }

  /** A test that fails is tried once more without its comparisons, and then left out. */
  private void retry(
      List<CppTestBody> tests, Set<Integer> failed, Map<String, Remark> noted, CppDoubles doubles) {
    String reason = "its results differ between compilers or runs";
    for (int index = tests.size() - 1; index >= 0; index--) {
      EmissionTest test = tests.get(index).test();
      if (failed.contains(index + 1) && noted.containsKey(test.id())) {
        noted.put(test.id(), new Remark.LeftOut(reason));
        tests.remove(index);
      } else if (failed.contains(index + 1)) {
        noted.put(test.id(), new Remark.NotCompared(reason));
        EmissionTest unchecked = TestDelivery.withoutComparison(test);
        tests.set(index, new CppTestBody(unchecked, program.source(), doubles.stubs()));
      }
    }
  }

  private String title(SuiteOrder order) {
    return program
        .source()
        .function(order.function())
        .map(FunctionInfo::signature)
        .orElse(String.valueOf(program.originalFile().getFileName()));
  }

  /** The doubles that the compiled file uses. */
  private CppDoubles needed() {
    CppDoubles all = program.doubles();
    return new CppDoubles(
        all.declarations(),
        all.stubs().stream()
            .filter(each -> program.module().functions().containsKey(each.symbol()))
            .toList(),
        all.variables());
  }

  private static Result written(
      SuitePlan plan, CppSuite suite, CppTrial trial, boolean plain, Map<String, Remark> noted) {
    OutputFile file =
        OutputFile.text("tests/" + suite.name(), plain ? suite.plain() : suite.googleTest(), true);
    List<String> libraries = new ArrayList<>(plain ? List.of() : CppTrial.GOOGLE_TEST);
    libraries.addAll(trial.linkFlags());
    return new Result(delivered(plan, List.of(file), noted), trial.flags(), libraries);
  }

  private static DiagnosticException notWritten(String problem) {
    return new DiagnosticException(
        Diagnostic.of(
            Category.UNSUPPORTED,
            "source-not-compilable",
            "no test program can be written: " + problem,
            "the tests are stored as data; run them with 'farkas replay'"));
  }

  private static Delivered delivered(
      SuitePlan plan, List<OutputFile> files, Map<String, Remark> noted) {
    Map<String, Remark> remarks = new HashMap<>();
    Stream.concat(plan.tests().stream().map(SuitePlan.PlannedTest::name), plan.findings().stream())
        .forEach(
            name ->
                Optional.ofNullable(noted.get(EmissionTests.id(name)))
                    .ifPresent(remark -> remarks.put(name, remark)));
    return new Delivered(files, remarks, Optional.empty());
  }
}
