package org.farkas.search.confirm;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.exec.machine.PathEnd;
import org.farkas.model.OpenReason;
import org.farkas.model.Remedy;
import org.farkas.trace.Trace;
import org.jspecify.annotations.NullMarked;

/**
 * The targets of runs that cannot be tests, because an address decides a branch or an access in
 * them. Safe for use by several threads.
 */
@NullMarked
public final class AddressRuns {
  private final Ledger ledger;
  private final Map<Target, PathEnd.Approximate> reached = new ConcurrentHashMap<>();

  AddressRuns(Ledger ledger) {
    this.ledger = ledger;
  }

  /** Notes the open targets of a native trace whose run the machine ended at an address. */
  void record(PathEnd.Approximate end, Trace trace) {
    ledger.preview(trace).newlyCovered().forEach(each -> reached.putIfAbsent(each, end));
  }

  /** Makes the address the reason of those of the targets that are still open. */
  public void explainOpenTargets() {
    reached.forEach(
        (target, end) -> {
          if (ledger.verdict(target) instanceof Verdict.Open open
              && open.kind() != OpenReason.Kind.REPLAY_MISMATCH) {
            ledger.markOpen(
                target,
                new OpenReason.Approximation(
                        "reached only by runs that depend on the numeric address of an object")
                    .withRemedy(Remedy.Kind.NONE),
                end.where());
          }
        });
  }
}
