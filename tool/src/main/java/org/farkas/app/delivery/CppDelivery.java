package org.farkas.app.delivery;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.app.FlagPaths;
import org.farkas.base.Category;
import org.farkas.base.Diagnostic;
import org.farkas.base.DiagnosticException;
import org.farkas.criteria.SuitePlan;
import org.farkas.emit.cpp.CppSuite;
import org.farkas.emit.cpp.CppTestBody;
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
import org.farkas.source.FunctionInfo;
import org.jspecify.annotations.NullMarked;

/** Turns the planned suite of a C++ function into a test program that has been tried. */
@NullMarked
public record CppDelivery(Program program, Path scratch) {
  private static final String GOOGLE_TEST = "googletest";

  /** Refuses a format that has no C++ suites. */
  public static void requireSupported(Optional<SuiteFormat> format) {
    if (format.filter(each -> !each.name().equals(GOOGLE_TEST)).isPresent()) {
      throw ClangFlags.notForCpp(
          "suites for %s are not supported for C++".formatted(format.get().name()),
          "remove the option: the suite is for GoogleTest if that is installed, else plain C++");
    }
  }

  /**
   * The program, for GoogleTest if that works here. Tests that do not pass are left out.
   *
   * @param stateful whether the function uses variables that outlive a test
   * @param required whether the user has asked for GoogleTest
   */
  public Delivered deliver(SuiteOrder order, boolean stateful, boolean required) {
    Map<String, String> leftOut = new HashMap<>();
    List<CppTestBody> tests = new ArrayList<>();
    for (EmissionTest each : order.tests()) {
      CppTestBody body = new CppTestBody(each, program.source());
      body.obstacle()
          .ifPresentOrElse(reason -> leftOut.put(each.id(), reason), () -> tests.add(body));
    }
    List<String> flags =
        new ArrayList<>(FlagPaths.rebased(order.flags(), order.flagsFrom(), order.folder()));
    flags.addAll(BuildSettings.SEMANTICS_FLAGS);
    CppTrial trial =
        new CppTrial(program.clangExecutable(), order.folder(), flags, List.of(), scratch);
    String include =
        order.folder().relativize(program.originalFile().toAbsolutePath().normalize()).toString();
    FunctionInfo function = program.source().function(order.function()).orElseThrow();
    while (!tests.isEmpty()) {
      CppSuite suite =
          new CppSuite(
              function,
              include,
              Stream.concat(flags.stream(), trial.linkFlags().stream()).toList(),
              stateful,
              List.copyOf(tests));
      CppTrial.Result result = trial.plain(suite.plain());
      if (trial.linkFlags().isEmpty()
          && !NativeBuild.undefined(result.problem().orElse("")).isEmpty()) {
        trial =
            new CppTrial(
                trial.clang(), trial.folder(), flags, CppTrial.WITHOUT_OTHER_FILES, scratch);
        continue;
      }
      if (result.problem().isPresent()) {
        throw notWritten(result.problem().get());
      }
      List<CppTestBody> failed =
          IntStream.range(0, tests.size())
              .filter(i -> result.failed().contains(i + 1))
              .mapToObj(tests::get)
              .toList();
      if (failed.isEmpty()) {
        return delivered(order.plan(), List.of(file(suite, trial, required)), leftOut);
      }
      failed.forEach(
          each -> leftOut.put(each.test().id(), "its results differ between compilers or runs"));
      tests.removeAll(failed);
    }
    return delivered(order.plan(), List.of(), leftOut);
  }

  private static OutputFile file(CppSuite suite, CppTrial trial, boolean required) {
    Optional<String> problem = trial.googleTest(suite.googleTest());
    if (problem.isPresent() && required) {
      throw notWritten(problem.get());
    }
    return OutputFile.text(
        "tests/" + suite.name(), problem.isEmpty() ? suite.googleTest() : suite.plain(), true);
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
      SuitePlan plan, List<OutputFile> files, Map<String, String> leftOut) {
    Map<String, Remark> remarks = new HashMap<>();
    Stream.concat(plan.tests().stream().map(SuitePlan.PlannedTest::name), plan.findings().stream())
        .forEach(
            name ->
                Optional.ofNullable(leftOut.get(EmissionTests.id(name)))
                    .ifPresent(reason -> remarks.put(name, new Remark.LeftOut(reason))));
    return new Delivered(files, remarks, Optional.empty());
  }
}
