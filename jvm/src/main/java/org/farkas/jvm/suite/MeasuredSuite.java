package org.farkas.jvm.suite;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.mutants.MutantRunner;
import org.farkas.jvm.run.ChildJvm;
import org.farkas.jvm.search.Goals;
import org.farkas.jvm.sequence.Operation;
import org.jspecify.annotations.NullMarked;

/** Tests with what they cover and kill. A test runs on a mutant only when that is asked. */
@NullMarked
final class MeasuredSuite {
  private final MutantRunner runner;
  private final Goals goals;
  private final ChildJvm jvm;
  private final long fuel;
  private final BitSet all = new BitSet();
  private final List<Entry> entries = new ArrayList<>();

  /** A test, the mutants that it infects, those of them that it was run on, and those it kills. */
  final class Entry {
    final TestCase test;
    final BitSet covered;
    final BitSet infected;
    final BitSet killed = new BitSet();
    private final BitSet tried = new BitSet();
    private final Messages.Run request;
    private final Messages.Result original;

    private Entry(TestCase test) {
      this.test = test;
      this.request = test.request(fuel);
      this.covered = goals.coveredBy(jvm.run(request));
      Messages.Result first = runner.original(request, all);
      this.original =
          !test.passesIn(first) && runner.restart() ? runner.original(request, all) : first;
      this.infected = test.passesIn(original) ? MutantRunner.infected(original) : new BitSet();
    }

    /** Those of some mutants that it kills. */
    BitSet kills(BitSet mutants) {
      int[] untried =
          mutants.stream().filter(each -> infected.get(each) && !tried.get(each)).toArray();
      List<Messages.Result> results =
          runner.run(
              IntStream.of(untried)
                  .mapToObj(each -> new MutantRunner.Attempt(request, original, each))
                  .toList());
      BitSet failed = new BitSet();
      for (int i = 0; i < untried.length; i++) {
        tried.set(untried[i]);
        failed.set(untried[i], !test.passesIn(results.get(i)));
      }
      // A test that now fails without a mutant has met state that one of them left.
      if (failed.isEmpty() || test.passesIn(runner.original(request, all))) {
        killed.or(failed);
      } else {
        runner.restart();
      }
      BitSet asked = (BitSet) mutants.clone();
      asked.and(killed);
      return asked;
    }

    /** Takes over the kills of the same test with fewer checks. */
    void inherit(Entry weaker) {
      killed.or(weaker.killed);
      tried.or(weaker.killed);
    }

    boolean kills(int mutant) {
      BitSet one = new BitSet();
      one.set(mutant);
      return !kills(one).isEmpty();
    }
  }

  /**
   * An empty suite.
   *
   * @param jvm measures the coverage
   */
  MeasuredSuite(MutantRunner runner, Goals goals, ChildJvm jvm, long fuel) {
    this.runner = runner;
    this.goals = goals;
    this.jvm = jvm;
    this.fuel = fuel;
    all.set(0, runner.mutants().all().size());
  }

  /** Runs a test on the original code, without adding it. */
  Entry measure(TestCase test) {
    return new Entry(test);
  }

  List<Entry> entries() {
    return entries;
  }

  BitSet all() {
    return all;
  }

  BitSet survivors() {
    BitSet survivors = (BitSet) all.clone();
    entries.forEach(each -> survivors.andNot(each.killed));
    return survivors;
  }

  /** Adds a test, and runs it on the survivors. */
  void add(Entry entry) {
    entry.kills(survivors());
    entries.add(entry);
  }

  /** What an entry has and, as far as is known, no other does. */
  BitSet onlyBy(Entry entry, Function<Entry, BitSet> what) {
    BitSet own = (BitSet) what.apply(entry).clone();
    entries.stream()
        .filter(each -> !each.equals(entry))
        .forEach(each -> own.andNot(what.apply(each)));
    return own;
  }

  /** Removes a test if the others cover and kill all that it does, and call its method. */
  void removeIfRedundant(Entry entry) {
    BitSet kills = onlyBy(entry, each -> each.killed);
    List<Entry> others = entries.reversed().stream().filter(each -> !each.equals(entry)).toList();
    Operation subject = entry.test.last().operation();
    if (onlyBy(entry, each -> each.covered).isEmpty()
        && others.stream()
            .flatMap(each -> each.test.written().steps().stream())
            .anyMatch(step -> step.operation().equals(subject))
        && kills.stream()
            .allMatch(mutant -> others.stream().anyMatch(each -> each.infected.get(mutant)))) {
      others.forEach(each -> kills.andNot(each.kills(kills)));
      if (kills.isEmpty()) {
        entries.remove(entry);
      }
    }
  }
}
