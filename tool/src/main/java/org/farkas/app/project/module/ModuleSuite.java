package org.farkas.app.project.module;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.GenerateOptions;
import org.farkas.app.delivery.SuiteBuild;
import org.farkas.app.delivery.SuiteOrder;
import org.farkas.app.delivery.TriedSuite;
import org.farkas.app.generate.SearchResults;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.app.search.ReadSearch;
import org.farkas.base.Budget;
import org.farkas.base.DiagnosticException;
import org.farkas.base.FullDisk;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.SuitePlan;
import org.farkas.criteria.Verdict;
import org.farkas.criteria.VerdictExplanation;
import org.farkas.job.Delivered;
import org.farkas.job.Version;
import org.farkas.model.RunEnd;
import org.farkas.report.Remark;
import org.farkas.report.Report;
import org.farkas.report.ReportBuilder;
import org.farkas.report.SearchResult;
import org.farkas.search.Candidate;
import org.farkas.search.StrategyResult;
import org.farkas.testcase.CppObstacles;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/**
 * The suite of a module, chosen from the tests of all its functions and tried with the compilers.
 *
 * @param build empty if no test program was written
 */
@NullMarked
record ModuleSuite(
    StrategyResult found,
    SuitePlan plan,
    Delivered delivered,
    Optional<SuiteBuild> build,
    Report report) {

  /**
   * Plans, writes and tries the suite.
   *
   * @param leftOut inputs of tests that an earlier trial left out
   */
  static ModuleSuite of(
      OpenModule module, ModuleVerdicts verdicts, Set<InputVector> leftOut, Budget whole) {
    StrategyResult found = verdicts.found();
    List<Candidate> tests = found.candidates();
    Ledger ledger = verdicts.ledger(tests);
    Set<Integer> lastResort =
        tests.stream()
            .filter(
                test ->
                    leftOut.contains(test.inputs())
                        || test.run().end().kind() == RunEnd.Kind.TIMEOUT)
            .map(Candidate::number)
            .collect(Collectors.toSet());
    GenerateOptions options = module.options.general();
    List<Integer> chosen =
        SuiteSelection.plan(module, tests, ledger, lastResort, whole, options.work())
            .tests()
            .stream()
            .map(SuitePlan.PlannedTest::test)
            .toList();
    SuitePlan plan = SuiteSelection.named(chosen, tests, found.findings(), ledger);
    Path folder = module.layout.resolve(ProjectLayout.TESTS);
    Delivered delivered;
    Optional<SuiteBuild> build = Optional.empty();
    try {
      SuiteOrder order =
          SuiteOrder.ofModule(
              module.name, folder, found, plan, module.engine.program(), module.layout.root());
      TriedSuite written = module.engine.suite(order, options);
      delivered = written.delivered();
      build = written.build();
    } catch (DiagnosticException e) {
      if (e.diagnostic().code().equals(FullDisk.CODE)) {
        throw e;
      }
      delivered = Delivered.withoutPrograms(plan, List.of(), e);
    }
    SearchResult searched = SearchResults.of(found, Set.of(), Optional.empty());
    Report report =
        ReportBuilder.build(
            header(module),
            false,
            ledger,
            searched,
            plan,
            delivered.remarks(),
            SuiteSelection.decisions(ledger),
            new VerdictExplanation(ledger),
            searched.effort());
    return new ModuleSuite(found, plan, delivered, build, report);
  }

  private static Report.Header header(OpenModule module) {
    GenerateOptions options = module.options.general();
    return new Report.Header(
        Version.text(),
        module.engine.source().language().label(),
        module.paths.file().toString(),
        module.engine.sourceHash(),
        "",
        options.criterion().name(),
        options.strategy().name(),
        options.work().seed(),
        Optional.empty(),
        1,
        0,
        module.engine.missingProtection(),
        Optional.empty(),
        module.engine.source().shownNames(module.functions));
  }

  /** Whether a test that was not chosen covers a target that the suite lacks. */
  boolean hasSpareTests(OpenModule module, Set<InputVector> leftOut) {
    return report.items().stream()
        .filter(Report.Item::notInSuite)
        .flatMap(
            item ->
                item.verdict() instanceof Verdict.Covered covered
                    ? covered.tests().stream()
                    : Stream.empty())
        .map(found.candidates()::get)
        .anyMatch(test -> isWritable(module, test) && !leftOut.contains(test.inputs()));
  }

  private static boolean isWritable(OpenModule module, Candidate test) {
    return test.clean()
        && test.run().end().kind() != RunEnd.Kind.TIMEOUT
        && (!module.engine.source().isCpp() || CppObstacles.of(test.inputs(), test.run()).isEmpty())
        && !ReadSearch.needsValues(test.inputs());
  }

  /** The inputs of the tests that the trial left out, and that others might replace. */
  Set<InputVector> leftOut(OpenModule module) {
    return plan.tests().stream()
        .filter(
            test ->
                delivered.problem().isEmpty()
                    && delivered.remarks().get(test.name()) instanceof Remark.LeftOut)
        .map(test -> found.candidates().get(test.test()))
        .filter(test -> isWritable(module, test))
        .map(Candidate::inputs)
        .collect(Collectors.toSet());
  }
}
