package org.farkas.app.delivery.names;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.farkas.app.UnitEngine;
import org.farkas.app.generate.SuiteCost;
import org.farkas.criteria.names.Circumstance;
import org.farkas.criteria.names.Contrast;
import org.farkas.criteria.names.Contrast.Change;
import org.farkas.criteria.names.Example;
import org.farkas.exec.machine.ConcreteRun;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.machine.MutantRuns;
import org.farkas.exec.machine.PathEnd;
import org.farkas.exec.machine.Snapshot;
import org.farkas.search.Candidate;
import org.farkas.search.UnknownBytes;
import org.farkas.search.confirm.MachineOutcome;
import org.farkas.source.SourceModel;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.farkas.trace.TraceReader;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Describes the tests of a suite, and runs their variants in the machine. Counted work limits it,
 * so equal tests get equal names.
 */
@NullMarked
final class MachineContrast implements Contrast.Runs {
  private static final long MAX_INSTRUCTIONS = 40_000;
  private static final long INSTRUCTIONS_PER_TEST = 80_000;

  /** What it counts to set up a run and to read its results: once, and for each input byte. */
  private static final long RUN_INSTRUCTIONS = 2_000;

  private final UnitEngine engine;
  private final SourceModel source;
  private final TraceReader reader;
  private final List<Described> tests = new ArrayList<>();
  private @Nullable Machine machine;

  private static final class Described {
    final Example example;
    final InputFacts facts;

    /** Empty if the machine does not finish the test. */
    final Optional<ConcreteRun> run;

    long instructionsLeft = INSTRUCTIONS_PER_TEST;

    Described(Example example, InputFacts facts, Optional<ConcreteRun> run) {
      this.example = example;
      this.facts = facts;
      this.run = run;
    }
  }

  MachineContrast(UnitEngine engine, List<Candidate> candidates) {
    this.engine = engine;
    this.source = engine.source();
    this.reader = new TraceReader(source);
    candidates.forEach(it -> tests.add(described(it)));
  }

  List<Example> examples() {
    return tests.stream().map(it -> it.example).toList();
  }

  private Machine machine() {
    if (machine == null) {
      machine = engine.machine();
    }
    return machine;
  }

  private Described described(Candidate test) {
    Optional<MutantRuns.Original> original =
        Optional.of(test.inputs())
            .filter(it -> !test.nativeOnly() && it.stop().none())
            .filter(it -> it.objectCount() > 0 || !test.run().stubCalls().isEmpty())
            .map(
                it ->
                    new MutantRuns(machine())
                        .original(it, MAX_INSTRUCTIONS, run -> run.returned().isEmpty()))
            .filter(it -> hasEnded(it.run().result()));
    InputVector inputs = original.map(MutantRuns.Original::planned).orElse(test.inputs());
    IntFunction<BitSet> read =
        id ->
            original
                .filter(it -> id < it.readFirst().size())
                .map(it -> it.readFirst().get(id))
                .orElseGet(() -> nonzeroWords(inputs, id));
    InputFacts facts = new InputFacts(source, inputs, engine.stubFailures(), read);
    CallEffects effects = new CallEffects(source, test.inputs(), test.run(), test.unknown());
    List<Circumstance> circumstances = new ArrayList<>(facts.all());
    effects.setUp().map(Circumstance::earlierCall).ifPresent(circumstances::add);
    List<String> seen =
        test.clean() ? effects.all(original.map(MutantRuns.Original::run)) : List.of("fails");
    return new Described(
        new Example(
            effects.function(),
            seen,
            circumstances,
            effects.succeeds(seen.getFirst()),
            SuiteCost.of(test.inputs())),
        facts,
        original.map(it -> it.run().result()));
  }

  /** Without a run, what a test has set is taken for what it uses. */
  private static BitSet nonzeroWords(InputVector inputs, int id) {
    BitSet set = new BitSet();
    inputs.values().get(id).pointers().keySet().forEach(at -> set.set(Math.toIntExact(at)));
    for (int at = 0; at < inputs.values().get(id).sizeBytes(); at++) {
      if (inputs.values().get(id).byteAt(at) != 0) {
        set.set(at - at % Integer.BYTES, at + 1);
      }
    }
    return set;
  }

  private static boolean hasEnded(ConcreteRun run) {
    return switch (run.end()) {
      case PathEnd.Returned _, PathEnd.Exited _, PathEnd.Aborted _, PathEnd.Undefined _ -> true;
      case PathEnd.Cut _, PathEnd.Unsupported _, PathEnd.Bound _, PathEnd.Approximate _ -> false;
    };
  }

  @Override
  public Change moved(int position, Circumstance input, int plainest) {
    Described test = tests.get(position);
    Optional<InputVector> moved = test.facts.moved(input, tests.get(plainest).facts);
    if (test.run.isEmpty() || test.instructionsLeft <= 0 || moved.isEmpty()) {
      return Change.UNKNOWN;
    }
    ConcreteRun before = test.run.get();
    ConcreteRun after = machine().runConcretely(moved.get(), MAX_INSTRUCTIONS);
    test.instructionsLeft -=
        RUN_INSTRUCTIONS
            + after.instructions()
            + moved.get().values().stream().mapToLong(it -> it.sizeBytes()).sum();
    boolean faulted = before.end() instanceof PathEnd.Undefined;
    if (!hasEnded(after) || (after.end() instanceof PathEnd.Undefined && !faulted)) {
      return Change.UNKNOWN;
    }
    return Change.of(
        faulted
            ? !(after.end() instanceof PathEnd.Undefined)
            : !effect(moved.get(), after).equals(effect(test.facts.inputs(), before)),
        !reader.read(after.trace()).equals(reader.read(before.trace())));
  }

  private String effect(InputVector inputs, ConcreteRun run) {
    MutantRuns.Run plain =
        new MutantRuns.Run(run, new BitSet(), List.of(), Optional.empty(), Optional.empty());
    NativeRun predicted =
        new NativeRun(
            new MachineOutcome(plain).end(),
            run.trace(),
            run.returned().map(Snapshot::value),
            run.after().stream().map(Snapshot::value).toList(),
            new TreeMap<>(),
            run.stubCalls(),
            0);
    return new CallEffects(source, inputs, predicted, UnknownBytes.of(run)).all().getFirst();
  }
}
