package org.farkas.search.confirm;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.farkas.base.SourceSpan;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.exec.machine.ConcreteRun;
import org.farkas.exec.machine.PathEnd;
import org.farkas.exec.machine.UnfaithfulStub;
import org.farkas.exec.semantics.UndefinedKind;
import org.farkas.model.OpenReason;
import org.farkas.model.Remedy;
import org.farkas.search.Candidate;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.farkas.trace.Trace;
import org.jspecify.annotations.NullMarked;

/**
 * Runs that are credited only at the end, for targets that no better run reaches: those that fault,
 * those whose stubs contradict their summaries, and those that a test stops although the function
 * could still return.
 */
@NullMarked
final class Reserve {
  /** So many runs that were cut short are repeated with the whole time of a test. */
  private static final int RESUMED_RUNS = 5;

  /**
   * A run in reserve.
   *
   * @param predicted how it ends in the machine
   * @param cutShort whether it might end if it had the whole time of a test
   */
  private record Held(
      Candidate candidate,
      PathEnd predicted,
      Optional<UnfaithfulStub> unfaithful,
      boolean cutShort) {
    /**
     * The source says that the place is unreachable, and the summary agrees: no test goes there.
     */
    boolean impossible() {
      return unfaithful.isPresent()
          && predicted instanceof PathEnd.Undefined end
          && end.kind() == UndefinedKind.UNREACHABLE;
    }

    /** Higher is better. An unfaithful stub must not hide a fault of the unit. */
    int quality() {
      if (!candidate.faithful()) {
        return impossible() ? 0 : candidate.clean() ? 3 : 1;
      }
      boolean finding =
          predicted instanceof PathEnd.Aborted
              || (predicted instanceof PathEnd.Undefined end && end.guessedSubject().isEmpty());
      return candidate.clean() ? 5 : finding ? 4 : 2;
    }
  }

  private final Ledger ledger;
  private final Function<InputVector, NativeRun> runner;
  private final SequencedMap<Target, Held> held = new LinkedHashMap<>();

  Reserve(Ledger ledger, Function<InputVector, NativeRun> runner) {
    this.ledger = ledger;
    this.runner = runner;
  }

  /**
   * Keeps a run for the open targets that it covers. A clean run replaces one that faults, and a
   * faithful run one that is not.
   */
  void hold(Candidate candidate, ConcreteRun predicted, boolean cutShort) {
    Held run =
        new Held(
            candidate.withFaithfulStubs(predicted.unfaithful().isEmpty()),
            predicted.end(),
            predicted.unfaithful(),
            cutShort);
    for (Target target : open(candidate.usable())) {
      held.merge(target, run, (old, other) -> other.quality() > old.quality() ? other : old);
    }
  }

  boolean holds(Target target) {
    return held.containsKey(target);
  }

  /** How many targets it will cover if no better run does. */
  int size() {
    return (int) held.keySet().stream().filter(each -> !ledger.covered(each)).count();
  }

  /** Whether it has a run for every open target that a trace covers. */
  boolean holdsAll(Trace trace) {
    return held.keySet().containsAll(open(trace));
  }

  /** How many open targets a trace covers that no clean run in reserve does. */
  int gain(Trace trace) {
    return (int) open(trace).stream().filter(each -> !holdsCleanRun(each)).count();
  }

  /** Hands over a run for each target that is still not covered when its turn comes. */
  void release(Consumer<Candidate> credit) {
    int resumed = 0;
    for (Map.Entry<Target, Held> entry : held.entrySet()) {
      if (!ledger.covered(entry.getKey()) && !entry.getValue().impossible()) {
        boolean resume = entry.getValue().cutShort() && resumed < RESUMED_RUNS;
        resumed += resume ? 1 : 0;
        credit.accept(resume ? withAllItsTime(entry.getValue()) : entry.getValue().candidate());
      }
    }
  }

  /** Says why the targets stay open whose runs it has not handed over. */
  void explainOpenTargets() {
    held.forEach(
        (target, run) -> {
          if (run.impossible() && ledger.verdict(target) instanceof Verdict.Open) {
            UnfaithfulStub stub = run.unfaithful().orElseThrow();
            String text =
                "reached only with a stub that differs from the real function: %s %s"
                    .formatted(stub.subject(), stub.requirement());
            ledger.markOpen(
                target,
                new OpenReason.OtherBound(text).withRemedy(Remedy.Kind.NONE),
                SourceSpan.UNKNOWN);
          }
        });
  }

  private Candidate withAllItsTime(Held one) {
    Candidate before = one.candidate();
    NativeRun run = runner.apply(before.inputs());
    return before.usable().commonPrefix(run.trace()) < before.usable().size()
        ? before
        : new Candidate(
                before.number(),
                before.inputs(),
                run,
                before.unknown(),
                before.usable(),
                Optional.of(RunComparison.fault(one.predicted(), run.end())))
            .withFaithfulStubs(before.faithful());
  }

  private boolean holdsCleanRun(Target target) {
    Held run = held.get(target);
    return run != null && run.candidate().clean();
  }

  private List<Target> open(Trace trace) {
    return ledger.preview(trace).newlyCovered();
  }
}
