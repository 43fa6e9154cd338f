package org.farkas.strategy.levelling;

import java.util.Map;
import org.farkas.base.SourceSpan;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.model.OpenReason;
import org.farkas.search.confirm.Confirmer;
import org.jspecify.annotations.NullMarked;

/** Counts the tries in a row that brought nothing, and says why a search left targets open. */
@NullMarked
final class Retries {
  private final int limit;
  private int failures;

  Retries(int limit) {
    this.limit = limit;
  }

  void record(boolean success) {
    failures = success ? 0 : failures + 1;
  }

  boolean usedUp() {
    return failures >= limit;
  }

  /**
   * Gives a reason to the targets that have none; {@code finished} if the search ended by itself.
   */
  void explain(Ledger ledger, Confirmer confirmer, boolean finished) {
    String advice = "; this strategy does not prove infeasibility, try --strategy portfolio";
    OpenReason reason;
    if (!finished) {
      reason = new OpenReason.OutOfBudget("time ran out before a test was found" + advice);
    } else if (usedUp()) {
      reason =
          new OpenReason.OtherBound(
              "the search reached its limit of --retries %d%s".formatted(limit, advice));
    } else {
      reason =
          new OpenReason.OtherBound(
              "the search found no test and had nothing left to try" + advice);
    }
    Map<Target, String> mismatched = confirmer.mismatchedTargets();
    for (Target target : ledger.undecided()) {
      if (ledger.verdict(target) instanceof Verdict.Open open
          && open.kind() == OpenReason.Kind.NOT_TRIED) {
        String mismatch = mismatched.get(target);
        ledger.markOpen(
            target,
            mismatch == null ? reason : new OpenReason.NativeMismatch(mismatch),
            SourceSpan.UNKNOWN);
      }
    }
  }
}
