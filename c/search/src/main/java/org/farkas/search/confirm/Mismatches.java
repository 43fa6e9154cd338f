package org.farkas.search.confirm;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.exec.machine.ConcreteRun;
import org.farkas.model.RunEnd;
import org.farkas.search.ReplayMismatch;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.farkas.trace.Trace;
import org.jspecify.annotations.NullMarked;

/** Compares native runs with the machine's, and keeps those that differ. */
@NullMarked
final class Mismatches {
  private final Ledger ledger;
  private final List<ReplayMismatch> mismatches = new ArrayList<>();
  private final Map<Target, String> mismatchedTargets = new HashMap<>();

  Mismatches(Ledger ledger) {
    this.ledger = ledger;
  }

  List<ReplayMismatch> all() {
    return List.copyOf(mismatches);
  }

  Map<Target, String> byTarget() {
    return Map.copyOf(mismatchedTargets);
  }

  /** The words that the native run and the machine share, up to where the machine can vouch. */
  Trace agreed(InputVector inputs, NativeRun run, ConcreteRun concrete) {
    Trace predicted = concrete.trace();
    int common = predicted.commonPrefix(run.trace());
    if (common >= concrete.vouchedWords() && concrete.vouchedWords() < predicted.size()) {
      return predicted.prefix(common); // which way it goes on is only a guess of the machine
    }
    boolean cut =
        run.trace().truncated() || run.end().kind() == RunEnd.Kind.TIMEOUT || inputs.stop().timer();
    if (common < predicted.size() && !(cut && common == run.trace().size())) {
      mismatch(inputs, run, "the native run differs from the predicted trace at event " + common);
    } else if (!cut
        && RunComparison.isClean(concrete.end())
        && (run.trace().size() != predicted.size()
            || !RunComparison.agree(concrete.end(), run.end()))) {
      mismatch(
          inputs,
          run,
          "symbolic execution predicts " + concrete.end() + ", but the native run is " + run.end());
    }
    return predicted.prefix(common);
  }

  private void mismatch(InputVector inputs, NativeRun run, String message) {
    if (mismatches.size() < 20) {
      mismatches.add(new ReplayMismatch(inputs, message));
    }
    for (Target target : ledger.preview(run.trace()).newlyCovered()) {
      mismatchedTargets.putIfAbsent(target, message);
    }
  }
}
