package org.farkas.app.project.kept;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.app.GenerateOptions;
import org.farkas.app.delivery.SuiteOrder;
import org.farkas.app.delivery.TriedSuite;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.base.Budget;
import org.farkas.criteria.SuitePlan;
import org.farkas.emit.frameworks.PlainCpp;
import org.farkas.emit.frameworks.SuiteFormat;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.search.Candidate;
import org.farkas.search.StrategyResult;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/** Prints and tries fresh suites of a module, in the framework of the committed one. */
@NullMarked
record SuitePrinter(ModuleCode code, Optional<SuiteBuild> committed, Budget repairs) {
  /** The framework that the options ask for. C++ keeps the one it has, unless they name another. */
  String wanted() {
    if (code.options("").testComp()) { // it is written beside any suite
      return committed.map(SuiteBuild::framework).orElse("");
    }
    Optional<String> named = code.options("").format().map(SuiteFormat::name);
    return keepsFramework()
        ? named
            .filter(it -> it.matches("plain|googletest|catch2|doctest"))
            .or(() -> committed.map(SuiteBuild::framework))
            .orElse("")
        : named.orElse("plain");
  }

  private boolean keepsFramework() {
    return code.engine().source().language().has(Language.Trait.DEFAULT_FRAMEWORK);
  }

  GenerateOptions options() {
    String name = committed.map(SuiteBuild::framework).orElse("");
    Optional<SuiteFormat> format =
        keepsFramework() && name.equals("plain")
            ? Optional.of(new PlainCpp())
            : SuiteFormat.named(name);
    return committed.isEmpty() ? code.options("") : code.options("").withFormat(format);
  }

  SuiteOrder order(StrategyResult found, SuitePlan plan) {
    return SuiteOrder.ofModule(
            code.source().suite(),
            code.layout().resolve(ProjectLayout.TESTS),
            found,
            plan,
            code::pathOf,
            code.engine().program(),
            code.layout().root())
        .checking(code.options("").source().marks().postcondition(), code.engine().source())
        .within(repairs);
  }

  /**
   * Prints the planned tests.
   *
   * @param more further tests by their names, which are printed for the stubs that they need
   */
  TriedSuite print(StrategyResult found, SuitePlan plan, Map<String, Candidate> more) {
    List<Candidate> runs = new ArrayList<>(found.candidates());
    List<SuitePlan.PlannedTest> tests = new ArrayList<>(plan.tests());
    more.forEach(
        (name, run) -> {
          tests.add(
              new SuitePlan.PlannedTest(
                  runs.size(), name, List.of(), true, name, Optional.empty()));
          runs.add(run.withNumber(runs.size()));
        });
    return code.engine()
        .suite(
            order(found.with(runs, found.findings(), found.mismatches()), plan.withTests(tests)),
            options());
  }

  Optional<Draft> print(Map<String, Candidate> tests) {
    return tests.isEmpty()
        ? Optional.empty()
        : Draft.of(print(StrategyResult.NONE, new SuitePlan(List.of(), List.of(), false), tests));
  }
}
