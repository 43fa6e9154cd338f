package org.farkas.app.delivery;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.Budget;
import org.farkas.base.Deadline;
import org.farkas.base.DebugLog;
import org.farkas.criteria.SuitePlan;
import org.farkas.emit.request.EmissionTest;
import org.farkas.emit.request.SuiteParts;
import org.farkas.exec.observe.Observation;
import org.farkas.replay.trial.RefusedCall;
import org.farkas.replay.trial.SuiteTrial;
import org.farkas.report.Remark;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/** The tests of a suite during its trials, which weaken some and leave others out. */
@NullMarked
final class TestStates {
  /** A suite with more tests takes long to compile. */
  static final int MANY_TESTS = 40;

  /** A late suite gives up at most one of so many tests. */
  private static final int TESTS_PER_LOSS = 35;

  /** Both by the names of {@link SuiteParts}. */
  private final Map<String, EmissionTest> tests = new LinkedHashMap<>();

  private final Map<String, Remark> remarks = new HashMap<>();

  TestStates(List<EmissionTest> all) {
    all.forEach(test -> tests.put(SuiteParts.test(test), test));
  }

  /** The test with what the machine sees of its run; as it is if the observer fails. */
  static EmissionTest observing(EmissionTest test, Function<InputVector, Observation> observer) {
    if (test.obstacle().isPresent()) {
      return test;
    }
    Deadline.check();
    try {
      return test.observing(observer.apply(test.inputs()));
    } catch (RuntimeException e) {
      DebugLog.failure("the state after a test cannot be observed", e);
      return test;
    }
  }

  /** The tests of these names that are not left out, in their order. */
  List<EmissionTest> among(Set<String> names) {
    return matching(test -> names.contains(SuiteParts.test(test)));
  }

  /** The tests that are not left out, in their order. */
  List<EmissionTest> matching(Predicate<EmissionTest> wanted) {
    return tests.values().stream().filter(wanted).toList();
  }

  /**
   * A test that fails loses the checks that the machine supplies, then all checks, then its place.
   */
  void weaken(EmissionTest test, String reason) {
    String name = SuiteParts.test(test);
    if (RefusedCall.isReason(reason)) {
      leaveOut(name, new Remark.LeftOut(reason, Remark.LeftOut.Kind.WITHHELD));
    } else if (reason.equals(SuiteTrial.TIMED_OUT)) {
      leaveOut(name, reason);
    } else if (test.isObserved()) {
      DebugLog.log("%s loses the checks that the machine supplies: %s", name, reason);
      tests.put(name, test.unobserved());
    } else if (remarks.putIfAbsent(name, new Remark.NotCompared(reason)) == null) {
      tests.put(name, withoutComparison(test));
    } else {
      lose(name, reason);
    }
  }

  /** Applies the verdicts of a varied trial of some tests. Returns whether a test has changed. */
  boolean apply(List<EmissionTest> tried, List<StableTests.Verdict<EmissionTest>> verdicts) {
    for (int i = 0; i < tried.size(); i++) {
      String name = SuiteParts.test(tried.get(i));
      StableTests.Verdict<EmissionTest> verdict = verdicts.get(i);
      if (verdict.isChange()) {
        DebugLog.log("%s: %s", name, verdict.comments());
        verdict
            .test()
            .ifPresentOrElse(
                it -> tests.put(name, it.commented(verdict.comments())),
                () -> leaveOut(name, verdict.reason()));
      }
    }
    return verdicts.stream().anyMatch(StableTests.Verdict::isChange);
  }

  /**
   * Repairs the failing tests of a large suite in a small one, because that may take several
   * trials. Returns whether a test has changed.
   *
   * @param failed the reasons, by the numbers of the tests from 1
   * @param repair tries the tests of some names until they pass
   */
  boolean repairsApart(
      List<EmissionTest> numbered, Map<Integer, String> failed, Consumer<Set<String>> repair) {
    if (failed.isEmpty() || 2 * failed.size() > numbered.size()) {
      return false;
    }
    Set<String> names =
        failed.keySet().stream()
            .map(it -> SuiteParts.test(numbered.get(it - 1)))
            .collect(Collectors.toSet());
    List<EmissionTest> before = among(names);
    failed.forEach(
        (number, reason) -> {
          if (reason.equals(SuiteTrial.TIMED_OUT)) {
            weaken(numbered.get(number - 1), reason);
          }
        });
    repair.accept(names);
    return !among(names).equals(before);
  }

  /** After the budget, leaves a few failing tests out without repairs. Returns whether it has. */
  boolean givesUp(List<EmissionTest> numbered, Map<Integer, String> failed, Budget repairs) {
    boolean givesUp =
        repairs.over()
            && !failed.isEmpty()
            && failed.size() * TESTS_PER_LOSS <= numbered.size()
            && !failed.containsValue(SuiteTrial.TIMED_OUT);
    if (givesUp) {
      failed.forEach((number, why) -> lose(SuiteParts.test(numbered.get(number - 1)), why));
    }
    return givesUp;
  }

  /** Leaves a test out, unless it is left out already. It stays among the stored inputs. */
  void leaveOut(String name, String reason) {
    leaveOut(name, new Remark.LeftOut(reason));
  }

  /** The same for a test that does not build or pass. */
  void lose(String name, String reason) {
    leaveOut(name, new Remark.LeftOut(reason, Remark.LeftOut.Kind.LOST));
  }

  private void leaveOut(String name, Remark remark) {
    if (tests.remove(name) != null) {
      remarks.put(name, remark);
    }
  }

  /** What is to be said of the planned tests, by their names in the plan. */
  Map<String, Remark> remarks(SuitePlan plan) {
    Map<String, Remark> named = new HashMap<>();
    Stream.concat(plan.tests().stream().map(SuitePlan.PlannedTest::name), plan.findings().stream())
        .forEach(
            name ->
                Optional.ofNullable(remarks.get(SuiteParts.test(EmissionTests.id(name))))
                    .ifPresent(remark -> named.put(name, remark)));
    return named;
  }

  private static EmissionTest withoutComparison(EmissionTest test) {
    List<String> comments = new ArrayList<>(test.comments());
    comments.add("results differ between compilers or runs, and are not compared");
    return new EmissionTest(
        test.id(),
        test.title(),
        test.inputs(),
        test.run(),
        Masks.everything(test.inputs(), test.run()),
        comments,
        Optional.empty(),
        test.finding(),
        List.of());
  }
}
