package org.farkas.jvm.suite;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.base.Budget;
import org.farkas.evolve.Evaluation;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.jvm.oracle.Observers;
import org.farkas.jvm.ranking.FaultNeeds;
import org.farkas.jvm.search.Candidate;
import org.farkas.jvm.search.Findings;
import org.farkas.jvm.search.Goals;
import org.farkas.jvm.search.MainPaths;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Value;
import org.jspecify.annotations.NullMarked;

/**
 * Chooses a small suite from a search's archive: the main path of each method, and one short test
 * for each goal that no other test covers.
 */
@NullMarked
final class TestSelection {
  private final Shrinker.Tools tools;
  private final Findings findings;
  private final Budget budget;
  private final List<Evaluation<Candidate>> chosen = new ArrayList<>();
  private final List<Evaluation<Candidate>> late = new ArrayList<>();
  private final BitSet covered = new BitSet();

  /**
   * Tests that reached their goal by chance, such as at some time of day. They may be dropped as
   * unstable, so they make no other test redundant.
   */
  private final List<Evaluation<Candidate>> lucky = new ArrayList<>();

  TestSelection(Shrinker.Tools tools, Budget budget) {
    this.tools = tools;
    this.findings = tools.fitness().findings();
    this.budget = budget;
  }

  /**
   * The regular tests, then a test for each finding, then those for targets that only faults reach.
   */
  List<TestCase> choose(
      Map<Integer, Evaluation<Candidate>> archive, Goals goals, boolean accessors) {
    BitSet targets = goals.targets();
    if (goals.isGap()) {
      covered.set(0, goals.size());
      covered.andNot(targets);
    }
    archive.values().stream()
        .filter(each -> each.test().sequence().size() == 0)
        .forEach(each -> covered.or(each.covered()));
    BitSet initialised = (BitSet) covered.clone();
    MainPaths paths = tools.fitness().mainPaths();
    if (!goals.isGap()) {
      // The tests that coverage needs keep half of the time.
      long keptMillis = budget.remainingMillis() / 2;
      paths.tests().stream()
          .takeWhile(_ -> budget.remainingMillis() > keptMillis)
          .forEachOrdered(
              main ->
                  shrunk(main, it -> paths.isAlike(main, it))
                      .filter(_ -> !budget.exhausted())
                      .ifPresent(this::add));
    }
    int mainPaths = chosen.size();
    archive.forEach(
        (goal, test) -> {
          if (!findings.isFault(test.test())
              && (accessors
                  || targets.get(goal)
                  || !isAccessor(goals.method(goal), test.test().sequence()))) {
            cover(goal, test);
          }
        });
    dropRedundant(initialised, mainPaths);
    addLucky();
    if (goals.isGap() && chosen.isEmpty() && initialised.intersects(targets)) {
      // Any test of the class runs its static initialiser.
      archive.values().stream()
          .filter(each -> findings.isRegular(each.test()) && each.test().sequence().size() > 0)
          .min(Comparator.comparingInt(Evaluation::cost))
          .ifPresent(this::add);
    }
    findings
        .all()
        .forEach(
            (key, test) -> {
              Evaluation<Candidate> run = new Evaluation<>(test, new BitSet(), Map.of(), 0);
              Evaluation<Candidate> small =
                  test.crashes()
                      ? simplerCrash(run)
                      : Shrinker.shrink(
                          tools,
                          budget,
                          run,
                          smaller ->
                              findings.keyOf(smaller.test()).equals(Optional.of(key))
                                  && (findings.isMisuse(test)
                                      || !findings.isMisuse(smaller.test())));
              if (!FaultNeeds.spoilsInput(small.test())) {
                add(small);
              }
            });
    archive.forEach(
        (goal, test) -> {
          if (targets.get(goal) && findings.isFault(test.test())) {
            cover(goal, test);
          }
        });
    addLucky();
    return chosen.stream()
        .map(each -> TestCase.of(each.test(), findings.isFault(each.test())))
        .toList();
  }

  /** The number of regular tests that were chosen after the time for shrinking. */
  long unpolished() {
    return late.stream().filter(chosen::contains).count();
  }

  /** Each trial costs a JVM, so there are only two: the last call alone, with zeros and without. */
  private Evaluation<Candidate> simplerCrash(Evaluation<Candidate> crash) {
    Sequence test = crash.test().sequence();
    Step last = test.steps().getLast();
    Step zeros =
        last.copy(
            last.id(),
            last.arguments().stream()
                .map(
                    it ->
                        it instanceof Value.Literal(Integer _)
                            ? new Value.Literal(0)
                            : it instanceof Value.Literal(Long _) ? new Value.Literal(0L) : it)
                .toList());
    return Stream.of(zeros, last)
        .map(call -> test.with(test.size() - 1, call).retaining(it -> it.id() == last.id()))
        .distinct()
        .filter(it -> !it.equals(test))
        .map(it -> tools.fitness().run(it))
        .filter(it -> it.test().crashes())
        .findFirst()
        .orElse(crash);
  }

  private void cover(int goal, Evaluation<Candidate> test) {
    if (covered.get(goal)) {
      return;
    }
    shrunk(test, it -> it.covered().get(goal) && severity(it) <= severity(test))
        .ifPresentOrElse(this::add, () -> lucky.add(test));
  }

  private boolean isAccessor(MethodFacts method, Sequence test) {
    Observers observers = new Observers(tools.fitness().catalog());
    return method.onlyMovesFields()
        && !method.name().equals("<init>")
        && test.steps().stream()
            .map(Step::operation)
            .noneMatch(it -> it.name().equals(method.name()) && observers.setsUpProduct(it));
  }

  /** Empty if a second run does not do the same. */
  private Optional<Evaluation<Candidate>> shrunk(
      Evaluation<Candidate> test, Predicate<Evaluation<Candidate>> acceptable) {
    AtomicBoolean repeats = new AtomicBoolean();
    Evaluation<Candidate> shrunk =
        Shrinker.shrink(
            tools,
            budget,
            test,
            smaller -> {
              boolean holds = acceptable.test(smaller);
              repeats.compareAndSet(false, holds);
              return holds;
            });
    return Optional.of(shrunk).filter(_ -> repeats.get() || budget.exhausted());
  }

  private void addLucky() {
    for (Evaluation<Candidate> test : lucky) {
      if (!test.covered().stream().allMatch(covered::get)) {
        add(test);
      }
    }
    lucky.clear();
  }

  private int severity(Evaluation<Candidate> test) {
    return findings.isFault(test.test()) ? 2 : test.test().thrown().isPresent() ? 1 : 0;
  }

  private void add(Evaluation<Candidate> test) {
    chosen.add(test);
    if (budget.exhausted() && !findings.isFault(test.test())) {
      late.add(test);
    }
    covered.or(test.covered());
  }

  /** The longest tests go first. */
  private void dropRedundant(BitSet initialised, int kept) {
    Map<Integer, Integer> counts = new HashMap<>();
    chosen.forEach(
        test -> test.covered().stream().forEach(goal -> counts.merge(goal, 1, Integer::sum)));
    for (Evaluation<Candidate> test :
        chosen.stream().skip(kept).sorted(Comparator.comparingInt(each -> -each.cost())).toList()) {
      if (test.covered().stream()
          .allMatch(goal -> initialised.get(goal) || counts.getOrDefault(goal, 0) > 1)) {
        chosen.remove(test);
        test.covered().stream().forEach(goal -> counts.merge(goal, -1, Integer::sum));
      }
    }
  }
}
