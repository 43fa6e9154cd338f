package org.farkas.criteria;

import java.util.List;
import org.farkas.trace.DecisionRow;
import org.farkas.trace.ExistingCoverage;
import org.jspecify.annotations.NullMarked;

/**
 * How a {@linkplain Ledger#without ledger of the gap} relates to the ledger of all targets.
 *
 * @param whole has all targets, and no credit
 * @param rows those that the existing tests show; each can be one half of a pair
 */
@NullMarked
record CoverageGap(Ledger whole, ExistingCoverage existing, List<DecisionRow> rows) {
  List<DecisionRow> rowsOf(int decision) {
    return rows.stream().filter(row -> row.decision() == decision).toList();
  }

  /** Whether the existing tests show both rows of a pair. */
  boolean shows(PairTarget pair) {
    return new UniqueCausePairing().pair(rowsOf(pair.decision()), pair.position()).isPresent();
  }
}
