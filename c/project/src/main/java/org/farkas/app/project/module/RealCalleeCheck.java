package org.farkas.app.project.module;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.farkas.app.GenerateOptions;
import org.farkas.app.UnitEngine;
import org.farkas.app.c.ClangEngine;
import org.farkas.app.project.findings.AssumedStubs;
import org.farkas.app.project.findings.FindingRanks;
import org.farkas.base.Budget;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.cfg.CallGraph;
import org.farkas.criteria.Ledger;
import org.farkas.job.queue.QueuedFile;
import org.farkas.report.ModuleReport.Rank;
import org.farkas.schedule.Progress;
import org.farkas.search.Finding;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.SeedFit;
import org.jspecify.annotations.NullMarked;

/**
 * Tells whether a fault also occurs with the project's functions in place of their stubs. It links
 * them, and searches the fault's function once more. Not thread-safe.
 */
@NullMarked
final class RealCalleeCheck {
  private static final long MILLIS = 1_200;

  /** The faults of further functions, and those after the end of the budget, keep a lower rank. */
  private static final int MAX_FUNCTIONS = 6;

  private final OpenModule module;
  private final QueuedFile time;
  private final Budget whole;

  /** By function, the places of its likely faults with the real callees. */
  private final Map<String, Set<String>> places = new HashMap<>();

  RealCalleeCheck(OpenModule module, QueuedFile time) {
    this.module = module;
    this.time = time;
    this.whole = time.whole();
  }

  /** Empty if the project defines none of the stubs that its test calls. */
  Optional<Boolean> confirms(Finding finding) {
    if (Collections.disjoint(AssumedStubs.calledStubs(finding), module.callees.defined())) {
      return Optional.empty();
    }
    String function = finding.inputs().kind().unit();
    if (!places.containsKey(function) && places.size() < MAX_FUNCTIONS && time.spareMillis() > 0) {
      places.put(
          function,
          module
              .callees
              .linked(AssumedStubs.calledStubs(finding), reached(finding))
              .map(each -> search(each, function, finding))
              .orElse(Set.of()));
    }
    return Optional.of(places.getOrDefault(function, Set.of()).contains(finding.place()));
  }

  /** All that the test of a finding may call, also to build its state. */
  private Set<String> reached(Finding finding) {
    return CallGraph.of(module.engine.program().module())
        .reachableFrom(List.of(finding.inputs().layout().function()));
  }

  private Set<String> search(ClangEngine linked, String function, Finding known) {
    GenerateOptions options = module.options.of(function);
    try {
      linked.prepare();
      Budget budget = options.work().withBudget(MILLIS).budget(whole);
      Ledger ledger = Ledger.of(linked.source(), options.criterion(), module.scopeOf(function));

      UnitEngine.Task task =
          new UnitEngine.Task(function, ledger, options, budget, Progress.NONE)
              .then(UnitEngine.Simplification.ofFindings(whole.ofWork(MILLIS)));
      FindingRanks ranks = new FindingRanks(linked, _ -> Optional.empty());
      return linked
          .search(task.with(withoutStubs(known.inputs(), linked)))
          .result()
          .findings()
          .stream()
          .filter(each -> ranks.of(each) == Rank.FAULT)
          .map(Finding::place)
          .collect(Collectors.toSet());
    } catch (DiagnosticException e) {
      DebugLog.failure("checking a fault with the real callees", e);
      return Set.of();
    }
  }

  /** The same arguments and state, if the linked program has their entry. */
  private static List<InputVector> withoutStubs(InputVector inputs, ClangEngine linked) {
    InputVector own =
        new InputVector(
            inputs.layout(),
            List.of(),
            inputs.values().subList(0, inputs.layout().objects().size()),
            List.of(),
            inputs.failingAllocations());
    return linked.source().function(inputs.layout().function()).stream()
        .flatMap(function -> SeedFit.of(linked.source(), function, own).inputs().stream())
        .toList();
  }
}
