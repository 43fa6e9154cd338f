package org.farkas.app.project.module;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.Budget;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.job.Work;
import org.farkas.search.Candidate;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/** Chooses the tests that one function keeps. */
@NullMarked
final class TestChoice {
  private final OpenModule module;
  private final Ledger scope;
  private final Work work;
  private final Budget whole;

  /** Its own targets, and those of helpers that no other function had covered before it. */
  private final Set<Target> served = new HashSet<>();

  private final Set<InputVector> refused = new HashSet<>();

  TestChoice(OpenModule module, Ledger scope, Work work, Budget whole) {
    this.module = module;
    this.scope = scope;
    this.work = work;
    this.whole = whole;
  }

  /** Says that the function keeps its tests for these targets. */
  void serve(Collection<Target> targets) {
    served.addAll(targets);
  }

  /** Tests with these inputs are chosen only for what no other test covers. */
  void refuse(Set<InputVector> inputs) {
    refused.addAll(inputs);
  }

  /** The fewest of the old and the new tests that cover what all do. */
  List<Candidate> among(List<Candidate> old, List<Candidate> found) {
    Set<InputVector> known = Collections.newSetFromMap(new IdentityHashMap<>());
    List<Candidate> tests =
        FunctionResult.numbered(
            Stream.concat(old.stream(), found.stream())
                .filter(it -> known.add(it.inputs()))
                .toList());
    if (tests.size() == old.size()) {
      return old;
    }
    Ledger ledger = scope.pairs().isEmpty() ? only(served::contains) : scope.fresh();
    tests.forEach(test -> test.creditTo(ledger));
    List<Candidate> chosen =
        SuiteSelection.plan(module, tests, ledger, refusedAmong(tests), whole, work)
            .tests()
            .stream()
            .map(planned -> tests.get(planned.test()))
            .toList();
    return scope.pairs().isEmpty() ? chosen : withFaultingRows(chosen, tests);
  }

  /**
   * A pair is covered even if only a faulting test has one of its rows. No suite needs that test.
   */
  private List<Candidate> withFaultingRows(List<Candidate> chosen, List<Candidate> tests) {
    Ledger shown =
        credited(tests.stream().filter(it -> it.clean() || chosen.contains(it)).toList());
    List<Candidate> all = new ArrayList<>(chosen);
    for (Candidate test : tests) {
      if (!test.clean() && !shown.preview(test.usable()).newlyCovered().isEmpty()) {
        test.creditTo(shown);
        all.add(test);
      }
    }
    return all;
  }

  /** A fresh ledger of the targets for which the function keeps clean ones of these tests. */
  Ledger coveredBy(List<Candidate> tests) {
    Ledger all = credited(tests.stream().filter(Candidate::clean).toList());
    return only(target -> all.covered(target) && served.contains(target));
  }

  Set<Integer> refusedAmong(List<Candidate> tests) {
    return tests.stream()
        .filter(test -> !refused.isEmpty() && refused.contains(test.inputs()))
        .map(Candidate::number)
        .collect(Collectors.toSet());
  }

  Ledger credited(List<Candidate> tests) {
    Ledger ledger = scope.fresh();
    tests.forEach(test -> test.creditTo(ledger));
    return ledger;
  }

  private Ledger only(Predicate<Target> wanted) {
    return scope.only(scope.targets().stream().filter(wanted).toList());
  }
}
