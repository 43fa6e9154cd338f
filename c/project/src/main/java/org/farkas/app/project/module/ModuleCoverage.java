package org.farkas.app.project.module;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.job.queue.FileLoad;
import org.farkas.model.RunEnd;
import org.farkas.search.Candidate;
import org.jspecify.annotations.NullMarked;

/** What the functions of a module have decided so far, to steer its searches. Thread-safe. */
@NullMarked
final class ModuleCoverage {
  private final Ledger all;
  private final ModuleCosts costs;
  private final Set<Target> covered = ConcurrentHashMap.newKeySet();
  private final Set<Target> decided = new HashSet<>();
  private long tests;

  ModuleCoverage(Ledger all, ModuleCosts costs) {
    this.all = all;
    this.costs = costs;
  }

  int targets() {
    return all.targets().size();
  }

  /** Whether a clean test of some function covers the target. */
  boolean covers(Target target) {
    return covered.contains(target);
  }

  /**
   * Takes note of a function's new result.
   *
   * @param clean has credited its clean tests
   */
  synchronized FileLoad update(
      String function, FunctionResult before, FunctionResult now, Ledger clean) {
    for (Candidate test : now.tests()) {
      if (test.clean() && test.run().end().kind() != RunEnd.Kind.TIMEOUT) {
        all.satisfiedBy(clean.observations(test.number())).stream()
            .filter(covered::add)
            .forEach(decided::add);
      }
    }
    now.verdicts()
        .forEach(
            (target, verdict) -> {
              if (verdict instanceof Verdict.Infeasible && target.function().equals(function)) {
                decided.add(target);
              }
            });
    tests += ModuleCosts.size(now.tests()) - ModuleCosts.size(before.tests());
    return costs.load(targets(), decided.size(), tests);
  }
}
