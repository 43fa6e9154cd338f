package org.farkas.strategy.strengthen;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import org.farkas.search.Candidate;
import org.farkas.strategy.strengthen.Judge.Baseline;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/** The tests of a unit while they are strengthened. Each killed mutant has one test. */
@NullMarked
final class Suite {
  /** One test; it is always confirmed. */
  static final class Test {
    final Entry entry;
    final Entry.Course course;

    /** Whether its inputs must stay as they are. */
    final boolean fixed;

    /** The inputs with which it came, or from which it descends. */
    final InputVector first;

    final BitSet kills = new BitSet();
    Candidate candidate;
    Baseline baseline;

    private Test(
        Entry entry, Candidate candidate, Baseline baseline, boolean fixed, InputVector first) {
      this.entry = entry;
      this.first = first;
      this.course = entry.course(candidate.usable());
      this.fixed = fixed;
      this.candidate = candidate;
      this.baseline = baseline;
    }
  }

  /** The number of a test that the ledger does not have yet. */
  static final int NEW = -1;

  private final Judge judge;
  private final BitSet alive;
  private final List<Test> tests = new ArrayList<>();

  /** Starts without tests, and with the numbers of the mutants that count. */
  Suite(Judge judge, BitSet mutants) {
    this.judge = judge;
    this.alive = mutants;
  }

  List<Test> tests() {
    return tests;
  }

  boolean isAlive(int mutant) {
    return alive.get(mutant);
  }

  /** The mutants that no test kills, among those that a run reaches. */
  BitSet survivorsIn(Baseline run) {
    BitSet survivors = (BitSet) alive.clone();
    survivors.and(run.reached());
    return survivors;
  }

  /** Takes a confirmed test, unless the machine cannot judge it. */
  Optional<Test> include(Entry entry, Candidate candidate, boolean fixed) {
    return include(entry, candidate, fixed, candidate.inputs());
  }

  private Optional<Test> include(
      Entry entry, Candidate candidate, boolean fixed, InputVector first) {
    Optional<Test> test =
        judge
            .baseline(candidate.inputs())
            .map(run -> new Test(entry, candidate, run, fixed || !run.returns(), first));
    test.ifPresent(tests::add);
    return test;
  }

  /** Finds the survivors that a test kills, until it is told to stop. */
  void measure(Test test, BooleanSupplier stop) {
    BitSet survivors = survivorsIn(test.baseline);
    for (int mutant = survivors.nextSetBit(0);
        mutant >= 0 && !stop.getAsBoolean();
        mutant = survivors.nextSetBit(mutant + 1)) {
      switch (judge.fate(test.baseline, mutant)) {
        case KILLED -> credit(test, mutant);
        case GARBLED -> alive.clear(mutant);
        case UNDEFINED, DISTURBED, UNNOTICED -> {}
      }
    }
  }

  void credit(Test test, int mutant) {
    test.kills.set(mutant);
    alive.clear(mutant);
  }

  /** Whether the machine predicts that other inputs cover and kill all that a test does. */
  boolean keeps(Test test, InputVector inputs) {
    return test.entry.course(inputs).filter(test.course::equals).isPresent()
        && (test.kills.isEmpty() || killing(test, inputs).isPresent());
  }

  private Optional<Baseline> killing(Test test, InputVector inputs) {
    return judge
        .baseline(inputs)
        .filter(run -> test.kills.stream().allMatch(mutant -> judge.kills(run, mutant)));
  }

  /** Gives a test other inputs, if they cover and kill all that it did. */
  boolean replace(Test test, InputVector inputs) {
    Optional<Baseline> run = killing(test, inputs);
    Optional<Candidate> confirmed =
        run.flatMap(_ -> test.entry.confirmed(inputs))
            .filter(each -> test.entry.course(each.usable()).equals(test.course));
    if (confirmed.isEmpty()) {
      return false;
    }
    test.candidate = confirmed.get().withNumber(test.candidate.number());
    test.baseline = run.orElseThrow();
    return true;
  }

  /**
   * Lets a test take over the kills of each other test if it has them all, so that the choice of
   * the suite can drop that one.
   */
  void absorb(Test test) {
    for (Test other : tests) {
      if (!other.equals(test)
          && !other.fixed
          && other.kills.stream().allMatch(mutant -> judge.kills(test.baseline, mutant))) {
        test.kills.or(other.kills);
        other.kills.clear();
      }
    }
  }

  /** Drops the new tests whose mutants the other tests kill too. */
  void dropSuperfluous() {
    for (Test test : List.copyOf(tests)) {
      if (test.candidate.number() == NEW) {
        Map<Integer, Test> heirs = new HashMap<>();
        if (test.kills.stream().allMatch(mutant -> findHeir(test, mutant, heirs))) {
          heirs.forEach((mutant, heir) -> credit(heir, mutant));
          tests.remove(test);
        }
      }
    }
  }

  private boolean findHeir(Test test, int mutant, Map<Integer, Test> heirs) {
    tests.stream()
        .filter(other -> !other.equals(test) && judge.kills(other.baseline, mutant))
        .findFirst()
        .ifPresent(heir -> heirs.put(mutant, heir));
    return heirs.containsKey(mutant);
  }

  /** Stops counting some mutants. */
  void ignore(IntPredicate mutants) {
    alive.stream().filter(mutants).boxed().toList().forEach(alive::clear);
  }

  /** Adds a test with these inputs, if the real program confirms it. */
  Optional<Test> add(Entry entry, InputVector inputs, InputVector first) {
    return entry
        .confirmed(inputs)
        .flatMap(each -> include(entry, each.withNumber(NEW), false, first));
  }
}
