package org.farkas.search.confirm;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.farkas.exec.machine.PathEnd;
import org.farkas.model.RunEnd;
import org.farkas.search.Candidate;
import org.farkas.search.Effort;
import org.farkas.search.Finding;
import org.farkas.search.UnitTask;
import org.farkas.search.shrink.DistinctNumbers;
import org.farkas.search.shrink.EntryParameters;
import org.farkas.search.shrink.EntryShrinker;
import org.farkas.search.shrink.InputCell;
import org.farkas.search.shrink.PlainValues;
import org.farkas.search.shrink.VectorShrinker;
import org.farkas.source.CType;
import org.farkas.testcase.ContractWalk;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.farkas.testcase.ObjectValue;
import org.farkas.trace.Observations;
import org.farkas.trace.Trace;
import org.jspecify.annotations.NullMarked;

/** Simplifies the tests and findings that the machine cannot run, by native runs. */
@NullMarked
public final class NativeShrinker {
  private static final int MOST_TRIALS = 120;
  private static final int MOST_CHECKED_TRIALS = 40;

  private static final int MOST_DISTINCT = 12;

  private static final int MOST_ELEMENTS = 4;
  private static final List<String> WORDS = List.of("alpha", "beta", "gamma", "delta");

  private final UnitTask task;
  private final NativeCheck check;
  private final Function<Trace, Observations> relevant;

  /**
   * Works within the task's budget.
   *
   * @param relevant what a simpler test must still show of a trace
   */
  public NativeShrinker(UnitTask task, Function<Trace, Observations> relevant) {
    this.task = task;
    this.check = new NativeCheck(task);
    this.relevant = relevant;
  }

  /** A simpler test that shows the same rows of decisions and labels of switches, or the same. */
  public Candidate test(Candidate before) {
    if (!before.clean()) {
      return before;
    }
    List<Set<?>> shown = shown(before.usable());
    Predicate<InputVector> alike =
        inputs -> {
          task.budget().spend(Effort.NATIVE_RUN_NANOS);
          NativeRun run = task.runner().run(inputs, task.testTimeoutMillis());
          return run.end().equals(RunEnd.RETURNED) && shown(run.trace()).equals(shown);
        };
    Predicate<InputVector> clean = each -> alike.test(each) && check.fault(each).isEmpty();
    // A shorter buffer often keeps the path, and only a sanitizer sees that it is too short.
    Candidate simple =
        confirmed(shortest(before.inputs(), alike, MOST_TRIALS), before)
            .or(() -> confirmed(shortest(before.inputs(), clean, MOST_CHECKED_TRIALS), before))
            .orElse(before);
    return confirmed(distinct(simple.inputs(), allowed(clean)), simple).orElse(simple);
  }

  /** Strengthening needs the machine, so these tests get their distinct values here. */
  private InputVector distinct(InputVector inputs, Predicate<InputVector> holds) {
    List<DistinctNumbers.Group> groups = new ArrayList<>();
    zeros(inputs)
        .forEach(zero -> groups.add(new DistinctNumbers.Group(List.of(zero), groups.size())));
    return DistinctNumbers.of(
        withWords(inputs, holds), groups, new PlainValues(task.options()), holds);
  }

  /** Gives each empty string a word of its own. */
  private InputVector withWords(InputVector inputs, Predicate<InputVector> holds) {
    EntryParameters parameters = new EntryParameters(task.source(), inputs);
    Iterator<String> words = WORDS.iterator();
    InputVector best = inputs;
    for (InputObject text : inputs.layout().objects()) {
      if (words.hasNext()
          && text.terminated()
          && text.guessedCount()
          && text.elementType().isChar()
          && parameters.isArgument(text)
          && inputs.values().get(text.id()).byteAt(0) == 0) {
        byte[] bytes = (words.next() + "\0").getBytes(StandardCharsets.US_ASCII);
        best =
            Optional.of(
                    best.with(
                        text.withCount(bytes.length, List.of()),
                        new ObjectValue(bytes, new TreeMap<>())))
                .filter(holds)
                .orElse(best);
      }
    }
    return best;
  }

  private InputVector shortest(InputVector inputs, Predicate<InputVector> holds, int trials) {
    return shrinker(holds).withoutPointlessCalls(shrunk(inputs, holds, trials));
  }

  /** The arguments that are numbers other than characters and truth values, and are zero. */
  private List<InputCell> zeros(InputVector inputs) {
    EntryParameters parameters = new EntryParameters(task.source(), inputs);
    return inputs.layout().objects().stream()
        .filter(
            it ->
                it.origin() instanceof InputObject.Parameter
                    || it.origin() instanceof InputObject.Pointee)
        .filter(it -> parameters.isArgument(it) && !it.terminated())
        .filter(
            it ->
                it.elementType() instanceof CType.Floating
                    || (it.elementType() instanceof CType.Int type
                        && type.kind() == CType.IntKind.OTHER))
        .flatMap(it -> InputCell.of(it).limit(MOST_ELEMENTS))
        .filter(it -> it.cell().bitWidth() <= Long.SIZE && it.bits(inputs) == 0)
        .limit(MOST_DISTINCT)
        .toList();
  }

  /** A finding with simpler inputs, if a sanitizer reports it; else the same. */
  public Finding finding(Finding before) {
    Optional<PathEnd> fault = check.fault(before.inputs());
    if (fault.isEmpty()) {
      return before;
    }
    InputVector simpler =
        shrunk(
            before.inputs(),
            each -> {
              task.budget().spend(Effort.NATIVE_RUN_NANOS);
              return check.fault(each).equals(fault);
            },
            MOST_TRIALS);
    NativeRun run = task.runner().run(simpler, task.testTimeoutMillis());
    return new Finding(before.kind(), before.where(), before.message(), simpler, run);
  }

  private Optional<Candidate> confirmed(InputVector inputs, Candidate before) {
    return inputs.equals(before.inputs())
        ? Optional.of(before)
        : check
            .confirmed(inputs)
            .filter(each -> shown(each.usable()).equals(shown(before.usable())))
            .map(each -> each.withNumber(before.number()).withFaithfulStubs(before.faithful()));
  }

  private InputVector shrunk(InputVector inputs, Predicate<InputVector> holds, int trials) {
    InputVector shorter = shrinker(holds).withFewerCalls(inputs);
    return new VectorShrinker(shorter, new PlainValues(task.options()), allowed(holds), trials)
        .shrink();
  }

  private EntryShrinker shrinker(Predicate<InputVector> holds) {
    return new EntryShrinker(task.source(), new PlainValues(task.options()), allowed(holds));
  }

  private Predicate<InputVector> allowed(Predicate<InputVector> holds) {
    return each ->
        !task.budget().exhausted() && ContractWalk.keeps(each, task.options()) && holds.test(each);
  }

  private List<Set<?>> shown(Trace trace) {
    Observations seen = relevant.apply(trace);
    return List.of(Set.copyOf(seen.rows()), Set.copyOf(seen.selections()));
  }
}
