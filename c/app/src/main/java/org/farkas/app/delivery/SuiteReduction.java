package org.farkas.app.delivery;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.farkas.base.Budget;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.emit.request.EmittedFile;
import org.jspecify.annotations.NullMarked;

/**
 * Reduces a suite that does not build or pass to the tests that do, for any language and framework.
 * It leaves out the parts that the compiler names. Where it names none, it bisects the tests.
 */
@NullMarked
final class SuiteReduction {
  /** One bad test among 2,000 is found within so many attempts. */
  static final int MAX_ATTEMPTS = 24;

  /** If nothing has passed by then, the fault is probably in what all tests share. */
  static final int MAX_FRUITLESS_ATTEMPTS = 12;

  private final Map<String, Set<String>> tests;
  private final Set<String> optional;
  private final BiFunction<Set<String>, Set<String>, Attempt> trial;
  private final Set<String> broken = new HashSet<>();
  private final Set<String> kept = new HashSet<>();
  private final Map<String, String> leftOut = new HashMap<>();
  private Optional<List<EmittedFile>> passed = Optional.empty();
  private Optional<Attempt.Failed> firstFailure = Optional.empty();
  private boolean bisecting;

  /**
   * What is left of a suite.
   *
   * @param files empty if no test passes
   * @param leftOut the reason for each test that it lacks
   * @param problem why there is no suite
   */
  record Result(
      List<EmittedFile> files,
      Map<String, String> leftOut,
      Optional<DiagnosticException> problem) {}

  /**
   * Prepares a reduction. Tests and definitions are named by {@link
   * org.farkas.emit.request.SuiteParts}.
   *
   * @param tests in their order, each with the definitions that it needs
   * @param optional definitions that are omitted during bisection unless a test needs them
   * @param trial writes and tries a suite of some tests, without some definitions
   */
  SuiteReduction(
      Map<String, Set<String>> tests,
      Set<String> optional,
      BiFunction<Set<String>, Set<String>, Attempt> trial) {
    this.tests = tests;
    this.optional = optional;
    this.trial = trial;
  }

  /** Ends with the budget, but not before some tests have passed. */
  Result run(Budget budget) {
    Deque<List<String>> groups = new ArrayDeque<>(List.of(List.copyOf(tests.keySet())));
    int attempts = 0;
    while (!groups.isEmpty()
        && !(budget.over() && !kept.isEmpty())
        && attempts < (passed.isPresent() ? MAX_ATTEMPTS : MAX_FRUITLESS_ATTEMPTS)) {
      List<String> group = new ArrayList<>(groups.removeFirst());
      group.removeIf(leftOut::containsKey);
      if (!group.isEmpty() || attempts == 0) {
        attempts++;
        add(group, groups);
      }
    }
    String untried =
        "it is among tests that fail together, and %d builds did not separate them: %s"
            .formatted(attempts, firstFailure.map(Attempt.Failed::reason).orElse(""));
    groups.forEach(group -> group.forEach(test -> leftOut.putIfAbsent(test, untried)));
    leftOut.forEach((test, why) -> DebugLog.log("%s is left out: %s", test, why));
    return new Result(
        passed.orElse(List.of()),
        leftOut,
        firstFailure.filter(_ -> passed.isEmpty()).map(Attempt.Failed::problem));
  }

  /** Tries a group with the tests that have passed, and queues what is left to try of it. */
  private void add(List<String> group, Deque<List<String>> groups) {
    Set<String> chosen = new HashSet<>(kept);
    chosen.addAll(group);
    Set<String> unused = new HashSet<>(optional);
    chosen.forEach(test -> unused.removeAll(tests.getOrDefault(test, Set.of())));
    Set<String> omitted = new HashSet<>(broken);
    omitted.addAll(bisecting ? unused : Set.of());
    switch (trial.apply(chosen, omitted)) {
      case Attempt.Passed(List<EmittedFile> files) -> {
        DebugLog.log("suite trial of %d tests passes", chosen.size());
        passed = Optional.of(files);
        kept.addAll(group);
      }
      case Attempt.Failed failure -> {
        DebugLog.log("suite trial of %d tests fails: %s", chosen.size(), failure.reason());
        firstFailure = firstFailure.or(() -> Optional.of(failure));
        if (blame(failure.culprits(), group)) {
          groups.addFirst(group);
          return;
        }
        bisecting = true;
        if (!omitted.containsAll(unused)) {
          groups.addFirst(group);
        } else if (group.size() == 1) {
          leftOut.put(group.getFirst(), failure.reason());
        } else {
          groups.addLast(group.subList(0, group.size() / 2));
          groups.addLast(group.subList(group.size() / 2, group.size()));
        }
      }
    }
  }

  /**
   * Leaves out what the compiler names; returns whether that is anything new. Definitions go first,
   * because an error in one causes errors in sound tests.
   */
  private boolean blame(Map<String, String> culprits, List<String> group) {
    Map<String, String> definitions = new TreeMap<>(culprits);
    definitions.keySet().removeAll(tests.keySet());
    definitions.keySet().removeAll(broken);
    kept.forEach(test -> definitions.keySet().removeAll(tests.getOrDefault(test, Set.of())));
    if (definitions.isEmpty()) {
      List<String> named = group.stream().filter(culprits::containsKey).toList();
      named.forEach(test -> leftOut.put(test, culprits.getOrDefault(test, "")));
      return !named.isEmpty();
    }
    broken.addAll(definitions.keySet());
    definitions.forEach(
        (part, reason) ->
            tests.forEach(
                (test, needed) -> {
                  if (needed.contains(part)) {
                    leftOut.putIfAbsent(
                        test, "it needs %s, which does not compile: %s".formatted(part, reason));
                  }
                }));
    return true;
  }
}
