package org.farkas.app.delivery;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.farkas.app.GeneratedFrom;
import org.farkas.app.UnitEngine;
import org.farkas.base.Budget;
import org.farkas.criteria.SuitePlan;
import org.farkas.emit.request.EmissionTest;
import org.farkas.emit.request.OracleCheck;
import org.farkas.emit.request.OtherFile;
import org.farkas.frontend.clang.Program;
import org.farkas.frontend.clang.driver.BuildSettings;
import org.farkas.frontend.clang.driver.FlagPaths;
import org.farkas.model.OracleVerdict;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.search.StrategyResult;
import org.farkas.source.SourceModel;
import org.farkas.source.language.Language;
import org.farkas.source.marks.Postcondition;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.OracleBinding;
import org.jspecify.annotations.NullMarked;

/**
 * A suite to be written and tried.
 *
 * @param unit names the files
 * @param folder where the files will stand, absolute
 * @param flagsFrom the folder from which the relative paths of {@code flags} start
 */
@NullMarked
public record SuiteOrder(
    String unit,
    Path folder,
    List<EmissionTest> tests,
    SuitePlan plan,
    List<String> flags,
    Path flagsFrom,
    Budget repairs) {
  /** The same with a limit for the search for the tests that break it. */
  public SuiteOrder within(Budget limit) {
    return new SuiteOrder(unit, folder, tests, plan, flags, flagsFrom, limit);
  }

  /** The unchanged source does not check its postcondition, so a test that violates it must. */
  public SuiteOrder checking(Optional<Postcondition> postcondition, SourceModel source) {
    List<EmissionTest> checked =
        tests.stream().map(test -> checking(test, postcondition, source)).toList();
    return new SuiteOrder(unit, folder, checked, plan, flags, flagsFrom, repairs);
  }

  private static EmissionTest checking(
      EmissionTest test, Optional<Postcondition> postcondition, SourceModel source) {
    boolean violates = test.finding().isPresent() && test.title().contains(Postcondition.VIOLATED);
    return postcondition
        .filter(_ -> violates)
        .map(
            each ->
                OracleBinding.of(
                    source, source.function(each.unit()).orElseThrow(), each.function()))
        .map(binding -> test.judged(new OracleCheck(binding, OracleVerdict.FAIL)))
        .orElse(test);
  }

  /** The suite of a module whose program was opened by {@link GeneratedFrom#flags}. */
  public static SuiteOrder ofModule(
      String module,
      Path folder,
      StrategyResult result,
      SuitePlan plan,
      Function<InputVector, Optional<UnitEngine.PathTest>> paths,
      Program program,
      Path root) {
    return ofModule(
        module, folder, EmissionTests.ofModule(result, plan, paths), plan, program, root);
  }

  /** The same for tests that have their titles. */
  public static SuiteOrder ofModule(
      String module,
      Path folder,
      List<EmissionTest> tests,
      SuitePlan plan,
      Program program,
      Path root) {
    List<String> flags = new ArrayList<>(FlagPaths.within(program.clangFlags(), root));
    flags.removeIf(flag -> flag.startsWith(GeneratedFrom.PREFIX_MAP));
    return new SuiteOrder(
        module, folder, tests, plan, flags, root, Budget.ofMillis(Long.MAX_VALUE));
  }

  /** The functions that the tests call. */
  public List<String> functions() {
    return tests.stream().map(test -> test.inputs().kind().unit()).distinct().toList();
  }

  /** The flags as they read from the suite's folder, and then further ones. */
  List<String> flagsWith(List<String> more) {
    return Stream.concat(FlagPaths.rebased(flags, flagsFrom, folder).stream(), more.stream())
        .toList();
  }

  /** The build with which the suite of a C++ program is tried. */
  SuiteBuild cppBuild(Program program) {
    List<String> all = flagsWith(BuildSettings.SEMANTICS_FLAGS);
    List<SuiteBuild.Part> others = new ArrayList<>();
    for (Program.Companion each : program.companions()) {
      Path file = each.originalFile().toAbsolutePath().normalize();
      List<String> own = new ArrayList<>(all);
      own.removeIf(flag -> !Language.of(file).takesFlag(flag));
      if (each.definesMain()) {
        own.add(OtherFile.RENAMES_MAIN);
      }
      others.add(new SuiteBuild.Part(folder.relativize(file).toString(), own));
    }
    return SuiteBuild.ofCpp("tests.cpp", all, others, List.of(), false);
  }
}
