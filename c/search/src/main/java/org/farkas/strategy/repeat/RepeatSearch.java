package org.farkas.strategy.repeat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.search.Candidate;
import org.farkas.search.Effort;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.random.ProgramConstants;
import org.farkas.search.random.SeedVectors;
import org.farkas.search.shrink.CallShrinker;
import org.farkas.source.CType;
import org.farkas.source.RepeatedCalls;
import org.farkas.testcase.ContractWalk;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.ShapeGuess;
import org.farkas.testcase.StubCall;
import org.farkas.testcase.calls.CountedSteps;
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
  private static final int PATIENCE = 300;

  /** Most counters are small, and short runs are cheap, so most candidates stay below this. */
  private static final int USUAL_CALLS = 1_200;

  private static final int MOST_STUB_CALLS_PER_CALL = 4;
  private static final long NATIVE_MILLIS = 200;

  private final UnitTask task;
  private final Confirmer confirmer;
  private final List<Candidate> pool;
  private final int most;
  private final SplittableRandom random;
  private final SeedVectors drawn;
  private final List<Steps> fruitful = new ArrayList<>();
  private final List<Long> constants;

  /** By stub, the answers that hold no pointers. */
  private final Map<String, List<Steps.Answer>> answers = new TreeMap<>();

  private RepeatSearch(UnitTask task, Confirmer confirmer, List<Candidate> pool, int most) {
    this.task = task;
    this.confirmer = confirmer;
    this.pool = pool;
    this.most = most;
    this.random = new SplittableRandom(task.seed());
    this.drawn = SeedVectors.of(task, ShapeGuess.FIRST, task.seed());
    this.constants =
        ProgramConstants.of(task.module(), task.functions()).integers().values().stream()
            .flatMap(List::stream)
            .toList();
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
    Steps steps =
        fruitful.isEmpty() || random.nextInt(3) == 0
            ? new Steps(arguments(any(pool).inputs(), 0), drawnAnswers())
            : withOtherEnd(any(fruitful));
    if (!ContractWalk.keeps(steps.arguments(), task.options())
        || !confirmer.meant(steps.arguments())) {
      return false;
    }
    CountedSteps calls = new CountedSteps(drawnTimes(), steps::times, /* joinable= */ true);
    int gain = gain(calls.inputs());
    if (gain == 0) {
      return false;
    }
    fruitful.add(steps);
    return confirmer.confirm(CallShrinker.shortened(calls, each -> gain(each) >= gain));
  }

  private int gain(InputVector inputs) {
    Trace trace = task.runner().run(inputs, NATIVE_MILLIS).trace();
    task.budget().spend(Effort.NATIVE_RUN_NANOS + trace.size() * Effort.CONCRETE_INSTRUCTION_NANOS);
    return task.ledger().preview(trace).newlyCovered().size();
  }

  /** The steps of a random subset share all calls; the others make one. */
  private List<Integer> drawnTimes() {
    int total = random.nextInt(6) == 0 ? most : Math.min(most, USUAL_CALLS);
    int repeated = 1 + random.nextInt((1 << STEPS) - 1);
    int count = Integer.bitCount(repeated);
    int others = random.nextBoolean() ? 1 : 0;
    int share = (total - others * (STEPS - count)) / count;
    return IntStream.range(0, STEPS)
        .mapToObj(step -> (repeated >> step & 1) == 1 ? share : others)
        .toList();
  }

  /** Steps that reach the same state, and then go on differently. */
  private Steps withOtherEnd(Steps steps) {
    int from = 1 + random.nextInt(STEPS - 1);
    return new Steps(
        arguments(steps.arguments(), from),
        Stream.concat(
                steps.answers().stream().filter(each -> each.step() < from),
                drawnAnswers().stream().filter(each -> each.step() >= from))
            .toList());
  }

  /**
   * From one step on, about half of the plain arguments are those of another test, or drawn anew.
   */
  private InputVector arguments(InputVector base, int from) {
    InputVector inputs = base;
    int perCall = task.function().parameters().size() / STEPS;
    for (InputObject object : inputs.layout().objects()) {
      if (object.origin() instanceof InputObject.Parameter(int index)
          && index >= from * perCall
          && object.slots().isEmpty()
          && random.nextBoolean()) {
        // Parameters come first in a layout, so their numbers are their ids.
        InputVector donor = random.nextBoolean() ? any(pool).inputs() : drawn.next();
        inputs =
            inputs.with(
                object, donor.values().get(index % perCall + perCall * random.nextInt(STEPS)));
      }
    }
    return inputs;
  }

  private List<Steps.Answer> drawnAnswers() {
    List<Steps.Answer> all = new ArrayList<>();
    for (List<Steps.Answer> known : answers.values()) {
      for (int step = 0; step < STEPS; step++) {
        Steps.Answer answer = any(known);
        all.add(
            new Steps.Answer(
                step,
                random.nextInt(3) == 0 ? varied(answer) : answer.test(),
                answer.call(),
                answer.perCall()));
      }
    }
    return all;
  }

  /** The answer's test, with a result near a constant of the program if that is a plain integer. */
  private InputVector varied(Steps.Answer answer) {
    InputVector test = answer.test();
    return answer
        .call()
        .result()
        .map(test::object)
        .filter(
            result ->
                !constants.isEmpty()
                    && result.elementType() instanceof CType.Int type
                    && type.kind() != CType.IntKind.BOOL
                    && type.widthBits() <= Long.SIZE)
        .map(
            result ->
                test.with(
                    result,
                    ObjectValue.zero(result.sizeBytes())
                        .withBits(
                            0,
                            Byte.SIZE * (int) result.sizeBytes(),
                            any(constants) + random.nextInt(-1, 2))))
        .orElse(test);
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
