package org.farkas.jvm.mutants;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.farkas.base.Budget;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.StopReasons;
import org.farkas.jvm.run.ChildJvm;
import org.farkas.jvm.run.Environment;
import org.farkas.jvm.run.Launcher;
import org.jspecify.annotations.NullMarked;

/**
 * Runs candidates on the mutated build. That has a JVM of its own, so what a mutant damages never
 * reaches an assertion or the coverage.
 */
@NullMarked
public final class MutantRunner implements AutoCloseable {
  /** A mutant is endless if it needs this many times the fuel of the original, and a bit more. */
  private static final long SLOWDOWN = 10;

  private static final long MIN_FUEL = 5_000;

  private static final int MAX_RESTARTS = 2;

  /** The budget is checked between batches. */
  private static final long FUEL_PER_BATCH = 5_000_000;

  /** Counted work. */
  private static final long NANOS_PER_RUN = 350_000,
      NANOS_PER_TICK = 20,
      NANOS_PER_STALL = 100_000_000,
      NANOS_PER_RESTART = 1_200_000_000;

  private final ClassMutants mutants;
  private final ChildJvm jvm;
  private final BitSet abandoned = new BitSet();
  private BitSet wanted = new BitSet();
  private Budget budget = Budget.ofMillis(0);
  private long runs;
  private int restarts;

  /** A run of the original code, and a mutant to repeat it with. */
  public record Attempt(Messages.Run run, Messages.Result original, int mutant) {}

  /** Starts the JVM without waiting for it. */
  public MutantRunner(ClassMutants mutants, Launcher launcher) {
    this.mutants = mutants;
    this.jvm = new ChildJvm(launcher, Environment.SEARCH, mutants.setup(Map.of()));
  }

  /**
   * Waits for the JVM, and charges further runs to a budget.
   *
   * @throws IllegalStateException if the mutated build cannot be loaded
   */
  public void start(Supplier<Budget> timer) {
    Messages.Result result = jvm.initialisation();
    if (result.end() != Messages.End.RETURNED) {
      throw new IllegalStateException(
          "the mutated class cannot be initialised: " + result.detail());
    }
    budget = timer.get();
  }

  public ClassMutants mutants() {
    return mutants;
  }

  public Budget budget() {
    return budget;
  }

  public long runs() {
    return runs;
  }

  /**
   * The mutants that are not run again, because they have ended a JVM or had a forbidden effect.
   */
  public BitSet abandoned() {
    return abandoned;
  }

  /**
   * Runs the original code. The comparisons of a result are the observed mutants that it reaches.
   */
  public List<Messages.Result> originals(List<Messages.Run> requests, BitSet observed) {
    if (!wanted.equals(observed)) {
      wanted = (BitSet) observed.clone();
      jvm.want(wanted);
    }
    List<Messages.Result> results =
        new ArrayList<>(requests.isEmpty() ? List.of() : jvm.runSome(requests));
    results.forEach(this::charge);
    while (results.size() < requests.size()) {
      results.add(Messages.Result.lost(Messages.End.INVALID, "is not run"));
    }
    return results;
  }

  public Messages.Result original(Messages.Run request, BitSet observed) {
    return originals(List.of(request), observed).getFirst();
  }

  /** The mutants that a run of the original code infects. */
  public static BitSet infected(Messages.Result original) {
    BitSet infected = new BitSet();
    original.comparisons().stream()
        .filter(each -> each.distance() == 0)
        .forEach(each -> infected.set(each.edge()));
    return infected;
  }

  /** The result of each attempt; the original one where a mutant is abandoned or time is over. */
  public List<Messages.Result> run(List<Attempt> attempts) {
    List<Messages.Result> results =
        new ArrayList<>(attempts.stream().map(Attempt::original).toList());
    for (int next = 0; next < attempts.size() && !budget.exhausted(); ) {
      List<Integer> batch = new ArrayList<>();
      long fuel = 0;
      for (int i = next; i < attempts.size() && fuel < FUEL_PER_BATCH; i++) {
        if (!abandoned.get(attempts.get(i).mutant())) {
          batch.add(i);
          fuel += fuel(attempts.get(i));
        }
      }
      if (batch.isEmpty()) {
        break;
      }
      List<Messages.Result> some =
          jvm.runSome(batch.stream().map(attempts::get).map(MutantRunner::request).toList());
      for (int i = 0; i < some.size(); i++) {
        results.set(batch.get(i), some.get(i));
        if (charge(some.get(i))) {
          abandoned.set(attempts.get(batch.get(i)).mutant());
        }
      }
      next = batch.get(some.size() - 1) + 1;
    }
    return results;
  }

  /**
   * The indices of the attempts in which the mutant changes something that a test may assert.
   * Values that also differ between two runs of the original code do not count.
   */
  public BitSet differences(List<Attempt> attempts) {
    List<Messages.Result> mutated = run(attempts);
    Map<Messages.Run, Messages.Result> again = new LinkedHashMap<>();
    List<Integer> suspects =
        IntStream.range(0, attempts.size())
            .filter(i -> !outputs(attempts.get(i).original()).equals(outputs(mutated.get(i))))
            .boxed()
            .toList();
    List<Messages.Run> requests =
        suspects.stream().map(i -> attempts.get(i).run()).distinct().toList();
    originals(requests, wanted).forEach(each -> again.put(requests.get(again.size()), each));
    BitSet shown = new BitSet();
    for (int i : suspects) {
      List<Object> first = outputs(attempts.get(i).original());
      List<Object> second = outputs(Objects.requireNonNull(again.get(attempts.get(i).run())));
      List<Object> changed = outputs(mutated.get(i));
      shown.set(
          i,
          first.size() == second.size()
              && IntStream.range(0, Math.min(first.size(), changed.size()))
                  .anyMatch(
                      at ->
                          first.get(at).equals(second.get(at))
                              && !first.get(at).equals(changed.get(at))));
    }
    return shown;
  }

  private static List<Object> outputs(Messages.Result result) {
    Messages.Thrown thrown = result.thrown();
    List<Object> outputs = new ArrayList<>(List.of(result.end(), result.completed()));
    outputs.addAll(thrown == null ? List.of() : List.of(thrown.type(), thrown.message()));
    outputs.addAll(result.results());
    outputs.addAll(result.finalStates());
    return outputs;
  }

  private static Messages.Mutated request(Attempt attempt) {
    return new Messages.Mutated(
        attempt.mutant(),
        new Messages.Run(attempt.run().calls(), fuel(attempt), attempt.run().observers()));
  }

  private static long fuel(Attempt attempt) {
    return MIN_FUEL + SLOWDOWN * attempt.original().ticks();
  }

  /** Says whether the run was costly or had an effect. */
  private boolean charge(Messages.Result result) {
    runs++;
    boolean lost = result.ticks() == 0;
    boolean stalled =
        result.detail().equals(StopReasons.WAITS) || result.detail().equals(StopReasons.HEAP);
    budget.spend(
        lost
            ? NANOS_PER_RESTART
            : stalled ? NANOS_PER_STALL : NANOS_PER_RUN + NANOS_PER_TICK * result.ticks());
    return lost
        || (result.end() == Messages.End.STOPPED && !result.detail().equals(StopReasons.ENDLESS));
  }

  /**
   * Replaces the JVM, because a mutant may have changed state that is not restored. False if that
   * has been done too often.
   */
  public boolean restart() {
    if (++restarts > MAX_RESTARTS || budget.exhausted()) {
      return false;
    }
    jvm.restart();
    budget.spend(NANOS_PER_RESTART);
    return true;
  }

  @Override
  public void close() {
    jvm.close();
  }
}
