package org.farkas.app.project.kept;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.farkas.app.delivery.names.PlannedNames;
import org.farkas.base.Budget;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.SuitePlan;
import org.farkas.criteria.SuitePlan.PlannedTest;
import org.farkas.search.Candidate;
import org.farkas.search.StrategyResult;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/** The runs and findings of a module, and the plan that says which of them are printed. */
@NullMarked
record PlannedRuns(StrategyResult found, SuitePlan plan) {
  /**
   * Adds the stored faults of the functions that {@code --function} leaves out. One program shows
   * the faults of a whole file, so it would otherwise lose them.
   */
  PlannedRuns withFaultsOfOtherFunctions(KeptSuite kept, Budget whole) {
    ModuleCode code = kept.review.code;
    PlannedRuns all = this;
    for (String function : code.functions().all()) {
      List<InputVector> inputs = kept.otherInputsOf(function);
      if (code.functions().leavesOut(function) && !inputs.isEmpty()) {
        all = all.withFaults(function, code.confirm(function, inputs, whole), code);
      }
    }
    return all;
  }

  boolean isEmpty() {
    return plan.tests().isEmpty() && plan.findings().isEmpty();
  }

  private PlannedRuns withFaults(String function, StrategyResult faults, ModuleCode code) {
    List<Candidate> runs = new ArrayList<>(found.candidates());
    List<PlannedTest> tests = new ArrayList<>();
    Ledger ledger = code.targets().fresh();
    for (Candidate run : faults.candidates()) {
      if (!run.clean()) {
        tests.add(new PlannedTest(runs.size(), "fault_" + function, List.of(), false));
        runs.add(run.withNumber(runs.size()));
        runs.getLast().creditTo(ledger);
      }
    }
    List<String> findings =
        faults.findings().stream()
            .map(it -> "finding_" + function + "_" + SuitePlan.words(it.kind()))
            .toList();
    SuitePlan named =
        PlannedNames.of(
            new SuitePlan(tests, findings, false),
            ledger,
            code.engine(),
            runs,
            /* reorders= */ false,
            name -> plan.tests().stream().anyMatch(it -> it.name().equals(name)),
            _ -> Optional.empty());
    return new PlannedRuns(
        found.with(runs, joined(found.findings(), faults.findings()), found.mismatches()),
        new SuitePlan(
            joined(plan.tests(), named.tests()),
            joined(plan.findings(), named.findings()),
            plan.minimal()));
  }

  private static <T> List<T> joined(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
