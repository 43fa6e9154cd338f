package org.farkas.app.project.module;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.job.project.SearchTime;
import org.farkas.search.Candidate;
import org.farkas.search.confirm.Faults;
import org.farkas.source.EntryKind;
import org.farkas.source.Preparation;
import org.jspecify.annotations.NullMarked;

/**
 * The last pass of a module's searches. It looks for call sequences that cover what is open, that
 * replace tests with assigned states, and that repeat the faults of such tests. It comes last so
 * that it takes little time from coverage.
 */
@NullMarked
final class SequencePass {
  private static final int DIVISOR = 8;
  private static final long MILLIS_PER_TARGET = 100;
  private static final long LEAST_MILLIS = 300;
  private static final long MOST_MILLIS = 1_500;

  private SequencePass() {}

  /** What the other passes leave to it of a total budget. */
  static long shareOf(long millis, OpenModule module) {
    boolean any =
        module.engine.source().sequences().stream()
            .anyMatch(each -> EntryKind.of(each.name()).isPrepared());
    return any ? millis / DIVISOR : 0;
  }

  /**
   * Functions with such faults go first, then those with open targets. Returns the core time that
   * the pass took.
   */
  static long run(List<FunctionSearch> searches, SearchTime time, long coreMillis) {
    List<FunctionSearch> wanting =
        searches.stream()
            .filter(each -> !each.wantedSequences().isEmpty())
            .sorted(
                Comparator.comparing((FunctionSearch each) -> !hasAssignedFault(each.result()))
                    .thenComparingInt(each -> -each.wanted()))
            .toList();
    long even = coreMillis / Math.max(1, wanting.size());
    ToLongFunction<FunctionSearch> millis =
        each ->
            Math.clamp(
                Math.min(even, MILLIS_PER_TARGET * each.wantedSequences().size()),
                LEAST_MILLIS,
                MOST_MILLIS);
    return StageTimes.inTurn(wanting, time, coreMillis, millis, FunctionSearch::searchSequences);
  }

  /**
   * The targets of one function. A test that assigns only variables needs no replacement.
   *
   * @param scope without any credit
   */
  static List<Target> targets(
      Preparation entry, FunctionResult result, Ledger scope, List<Target> open) {
    Set<Target> wanted = new HashSet<>(open);
    if (!entry.handles().isEmpty() || hasAssignedFault(result)) {
      wanted.addAll(coveredBy(result, false, scope));
      wanted.removeAll(coveredBy(result, true, scope));
    }
    return scope.targets().stream().filter(wanted::contains).toList();
  }

  private static boolean hasAssignedFault(FunctionResult result) {
    return result.findings().stream()
        .anyMatch(
            each ->
                !each.inputs().kind().isPrepared()
                    && !each.kind().equals(Faults.FAILING_ASSERTION));
  }

  private static Set<Target> coveredBy(FunctionResult result, boolean sequences, Ledger scope) {
    Set<Target> covered = new HashSet<>();
    result.tests().stream()
        .filter(Candidate::clean)
        .filter(test -> test.inputs().kind().isPrepared() == sequences)
        .forEach(test -> covered.addAll(scope.preview(test.usable()).newlyCovered()));
    return covered;
  }
}
