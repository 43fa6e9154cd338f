package org.farkas.strategy.repeat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.farkas.base.Bisection;
import org.farkas.search.Candidate;
import org.farkas.search.Effort;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.Confirmer;
import org.farkas.source.RepeatedCalls;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.StubCall;
import org.farkas.trace.Trace;
import org.jspecify.annotations.NullMarked;

/**
 * Finds tests of {@link RepeatedCalls}. It mixes the arguments and stub answers of tests that make
 * each call once, repeats the steps natively, and shortens the runs that cover something new.
 */
@NullMarked
public final class RepeatSearch {
  private static final int STEPS = RepeatedCalls.STEPS;

  /** So many candidates in a row may cover nothing new. */
  private static final int PATIENCE = 150;

  /** Most counters are small, and short runs are cheap, so most candidates stay below this. */
  private static final int USUAL_CALLS = 1_200;

  private static final int MOST_STUB_CALLS_PER_CALL = 4;
  private static final long NATIVE_MILLIS = 200;

  private final UnitTask task;
  private final Confirmer confirmer;
  private final List<Candidate> pool;
  private final int most;
  private final SplittableRandom random;

  /** By stub, the answers that hold no pointers. */
  private final Map<String, List<Steps.Answer>> answers = new TreeMap<>();

  private RepeatSearch(UnitTask task, Confirmer confirmer, List<Candidate> pool, int most) {
    this.task = task;
    this.confirmer = confirmer;
    this.pool = pool;
    this.most = most;
    this.random = new SplittableRandom(task.seed());
    for (Candidate test : pool) {
      for (StubCall call : test.inputs().stubCalls()) {
        int perCall =
            Math.clamp(
                Math.ceilDiv(test.run().stubCalls().getOrDefault(call.function(), 1), STEPS),
                1,
                MOST_STUB_CALLS_PER_CALL);
        Steps.Answer answer = new Steps.Answer(0, test.inputs(), call, perCall);
        if (answer.objects().findAny().isPresent()
            && answer.objects().allMatch(id -> test.inputs().object(id).slots().isEmpty())) {
          answers.computeIfAbsent(call.function(), _ -> new ArrayList<>()).add(answer);
        }
      }
    }
  }

  /**
   * Searches until the task's budget ends or nothing new is found.
   *
   * @param pool tests of the task's entry that make each call once
   * @param most calls of a test
   */
  public static void run(UnitTask task, Confirmer confirmer, List<Candidate> pool, int most) {
    pool.forEach(test -> confirmer.confirm(test.inputs()));
    RepeatSearch search = new RepeatSearch(task, confirmer, pool, most);
    int fruitless = 0;
    while (!pool.isEmpty()
        && fruitless < PATIENCE
        && !task.budget().exhausted()
        && !task.ledger().undecided().isEmpty()) {
      fruitless = search.attempt() ? 0 : fruitless + 1;
    }
  }

  private boolean attempt() {
    Steps steps = new Steps(arguments(), drawnAnswers());
    int[] times = drawnTimes();
    int gain = gain(steps.times(times));
    if (gain == 0) {
      return false;
    }
    for (int step = STEPS - 1; step >= 0; step--) {
      int shortened = step;
      int[] tried = times.clone();
      times[step] =
          Bisection.least(
                  times[step] + 1,
                  count -> {
                    tried[shortened] = count - 1;
                    return gain(steps.times(tried)) >= gain;
                  })
              - 1;
    }
    return confirmer.confirm(steps.times(times));
  }

  private int gain(InputVector inputs) {
    Trace trace = task.runner().run(inputs, NATIVE_MILLIS).trace();
    task.budget().spend(Effort.NATIVE_RUN_NANOS + trace.size() * Effort.CONCRETE_INSTRUCTION_NANOS);
    return task.ledger().preview(trace).newlyCovered().size();
  }

  /** The steps of a random subset share all calls; the others make one. */
  private int[] drawnTimes() {
    int total = random.nextInt(6) == 0 ? most : Math.min(most, USUAL_CALLS);
    int repeated = 1 + random.nextInt((1 << STEPS) - 1);
    int count = Integer.bitCount(repeated);
    int others = random.nextBoolean() ? 1 : 0;
    int share = (total - others * (STEPS - count)) / count;
    return IntStream.range(0, STEPS)
        .map(step -> (repeated >> step & 1) == 1 ? share : others)
        .toArray();
  }

  /** A test of the pool, with about half of its plain arguments from any step of any other. */
  private InputVector arguments() {
    InputVector inputs = any(pool).inputs();
    int perCall = task.function().parameters().size() / STEPS;
    for (InputObject object : inputs.layout().objects()) {
      if (object.origin() instanceof InputObject.Parameter(int index)
          && object.slots().isEmpty()
          && random.nextBoolean()) {
        // Parameters come first in a layout, so their numbers are their ids.
        inputs =
            inputs.with(
                object,
                any(pool).inputs().values().get(index % perCall + perCall * random.nextInt(STEPS)));
      }
    }
    return inputs;
  }

  private List<Steps.Answer> drawnAnswers() {
    List<Steps.Answer> drawn = new ArrayList<>();
    for (List<Steps.Answer> known : answers.values()) {
      for (int step = 0; step < STEPS; step++) {
        Steps.Answer answer = any(known);
        drawn.add(new Steps.Answer(step, answer.test(), answer.call(), answer.perCall()));
      }
    }
    return drawn;
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
