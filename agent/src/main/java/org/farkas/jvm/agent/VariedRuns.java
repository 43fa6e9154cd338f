package org.farkas.jvm.agent;

import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages.End;
import org.farkas.jvm.agent.Messages.Result;
import org.farkas.jvm.agent.ambient.AmbientReads;
import org.farkas.jvm.agent.ambient.AmbientReads.Source;
import org.farkas.jvm.agent.ambient.Decisions;
import org.farkas.jvm.agent.ambient.Variant;
import org.farkas.jvm.agent.inputs.Futures;
import org.farkas.jvm.agent.inputs.ThreadPace;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Answers a {@link Variation} in up to three stages. A run that reads nothing is not repeated. One
 * that reads is repeated with {@link Variant#extremes}, which is enough for a value that is only
 * stored or printed. One that also compares a time or a draw gets the {@link Variant#sweep}. A
 * candidate that hands work to another thread is also repeated with each {@link ThreadPace}.
 */
@NullMarked
final class VariedRuns {
  /** A longer run is not swept. Without a whole sweep, its decisions are taken to be unsteady. */
  private static final long MAX_TICKS_TO_SWEEP = 100_000;

  private final SubjectLoader loader;
  private final Watchdog watchdog;
  private final BiFunction<Record, SubjectLoader, Runner> runs;

  /** The project's classes, initialised under each variant. */
  private final Map<Variant, SubjectLoader> reloaded = new HashMap<>();

  private List<Variant> extremes = List.of();
  private List<Variant> sweep = List.of();

  /** Whether the project has compared something that differs between those. */
  private boolean compares;

  private record Run(Result result, List<Decisions.Part> parts, Set<Source> read) {}

  VariedRuns(
      SubjectLoader loader, Watchdog watchdog, BiFunction<Record, SubjectLoader, Runner> runs) {
    this.loader = loader;
    this.watchdog = watchdog;
    this.runs = runs;
  }

  Variation.Outcome of(Record request, long millis) throws IOException {
    long handedOver = Futures.handedOver();
    Run plain = run(request, null, loader);
    List<Run> paced =
        request instanceof Messages.Run && Futures.handedOver() > handedOver
            ? List.of(paced(request, ThreadPace.EARLY), paced(request, ThreadPace.LATE))
            : List.of();
    Set<Source> statics = AmbientReads.readByInitialisers();
    boolean jdkStatics = statics.remove(Source.JDK_DATA);
    // Only a compiled test restores the static state in any loader.
    boolean reload = !statics.isEmpty() && request instanceof Messages.RunTest;
    List<Run> varied = new ArrayList<>();
    BitSet unsteady = new BitSet();
    List<Run> fresh = reload ? reloaded(request, plain) : List.of();
    if (endAlike(plain, fresh) && plain.read().stream().anyMatch(each -> each != Source.JDK_DATA)) {
      for (Variant each : extremes()) {
        if (endAlike(plain, varied)) {
          varied.add(run(request, each, loader));
        }
      }
      Set<Source> read = EnumSet.noneOf(Source.class);
      varied.forEach(each -> read.addAll(each.read()));
      if (read.contains(Source.CLOCK) || read.contains(Source.RANDOM)) {
        BitSet compared = differing(varied, Decisions.Part::operands);
        if (!compared.isEmpty()
            && (plain.result().ticks() > MAX_TICKS_TO_SWEEP
                || !sweep(request, plain, varied, millis))) {
          unsteady.or(compared);
        }
        unsteady.or(differing(varied, Decisions.Part::path));
      }
    }
    return new Variation.Outcome(
        Stream.of(List.of(plain), paced, fresh, varied)
            .flatMap(List::stream)
            .map(Run::result)
            .toList(),
        unsteady,
        parts(plain, Decisions.Part::readsJdkData),
        jdkStatics);
  }

  /**
   * Adds the runs that differ from the first in something that all runs so far have in common.
   * Returns false as soon as it is clear that the time will not suffice.
   */
  private boolean sweep(Record request, Run plain, List<Run> varied, long millis) {
    long start = System.nanoTime();
    sweep = sweep.isEmpty() ? Variant.sweep() : sweep;
    Run first = varied.getFirst();
    BitSet known = new BitSet();
    varied.forEach(each -> known.or(differences(first, each)));
    for (int i = 0; i < sweep.size() && endAlike(plain, varied); i++) {
      long usedMillis = (System.nanoTime() - start) / 1_000_000;
      // The first runs are slower, so they get a larger part of the time.
      if (usedMillis > millis / 4 + millis * 3 / 4 * i / sweep.size()) {
        return false;
      }
      Run run = run(request, sweep.get(i), loader);
      BitSet found = differences(first, run);
      found.andNot(known);
      if (!found.isEmpty() || !endAlike(plain, List.of(run))) {
        known.or(found);
        varied.add(run);
      }
    }
    return true;
  }

  /** Numbers each probe, fault, snapshot and path, and the exception's message. */
  private static BitSet differences(Run first, Run other) {
    List<List<?>> left = features(first);
    List<List<?>> right = features(other);
    BitSet found = new BitSet();
    for (int kind = 0; kind < left.size(); kind++) {
      List<?> ours = left.get(kind);
      List<?> theirs = right.get(kind);
      for (int i = 0; i < ours.size(); i++) {
        boolean same =
            ours.get(i) instanceof Integer hit
                ? theirs.contains(hit)
                : i < theirs.size() && ours.get(i).equals(theirs.get(i));
        found.set(i * left.size() + kind, !same);
      }
    }
    return found;
  }

  private static List<List<?>> features(Run run) {
    Result result = run.result();
    Messages.Thrown thrown = result.thrown();
    return List.of(
        result.probes().stream().boxed().toList(),
        result.faults().stream().boxed().toList(),
        result.results(),
        result.finalStates(),
        run.parts().stream().map(Decisions.Part::path).toList(),
        List.of(thrown == null ? "" : thrown.message()));
  }

  private static boolean endAlike(Run plain, List<Run> varied) {
    return varied.isEmpty() || ending(varied.getLast().result()).equals(ending(plain.result()));
  }

  private static List<?> ending(Result result) {
    Messages.Thrown thrown = result.thrown();
    return List.of(result.end(), result.completed(), thrown == null ? "" : thrown.type());
  }

  private static BitSet differing(List<Run> runs, ToLongFunction<Decisions.Part> sum) {
    List<Decisions.Part> first = runs.getFirst().parts();
    BitSet found = new BitSet();
    for (Run each : runs) {
      for (int i = 0; i < Math.min(first.size(), each.parts().size()); i++) {
        if (sum.applyAsLong(first.get(i)) != sum.applyAsLong(each.parts().get(i))) {
          found.set(i);
        }
      }
    }
    return found;
  }

  private static BitSet parts(Run run, Predicate<Decisions.Part> wanted) {
    BitSet found = new BitSet();
    for (int i = 0; i < run.parts().size(); i++) {
      found.set(i, wanted.test(run.parts().get(i)));
    }
    return found;
  }

  private List<Variant> extremes() {
    extremes = extremes.isEmpty() ? Variant.extremes() : extremes;
    return extremes;
  }

  /** Loading is slow, so a few variants must do for a time that is only stored. */
  private List<Run> reloaded(Record request, Run plain) throws IOException {
    List<Run> fresh = new ArrayList<>();
    for (boolean far : List.of(true, false)) {
      for (Variant each : extremes()) {
        if (each.isFar() == far
            && endAlike(plain, fresh)
            && (far || compares || AmbientReads.initialiserDraws())) {
          fresh.add(reloaded(request, each));
        }
      }
      compares |= !differing(fresh, Decisions.Part::operands).isEmpty();
    }
    return fresh;
  }

  /** A class that registers itself with a library may refuse to be initialised twice. */
  private Run reloaded(Record request, Variant variant) throws IOException {
    SubjectLoader fresh = reloaded.get(variant);
    if (fresh == null) {
      fresh = loader.withFreshProject();
      reloaded.put(variant, fresh);
    }
    Run run = run(request, variant, fresh);
    End end = run.result().end();
    return end == End.STOPPED || end == End.INVALID ? run(request, variant, loader) : run;
  }

  private Run paced(Record request, ThreadPace pace) {
    pace.begin();
    try {
      return run(request, null, loader);
    } finally {
      ThreadPace.FREE.begin();
    }
  }

  private Run run(Record request, @Nullable Variant variant, SubjectLoader classes) {
    Thread.currentThread().setContextClassLoader(classes);
    watchdog.toggle();
    Decisions.record();
    AmbientReads.begin(variant);
    Runner runner = runs.apply(request, classes);
    List<Decisions.Part> parts = Decisions.take();
    Set<Source> read = AmbientReads.read();
    Result result = runner.finish();
    AmbientReads.begin(null);
    watchdog.toggle();
    Thread.currentThread().setContextClassLoader(loader);
    return new Run(result, parts, read);
  }
}
