package org.farkas.app.project.module;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.job.queue.QueuedFile;
import org.farkas.search.Candidate;
import org.farkas.search.confirm.Faults;
import org.farkas.source.entries.Preparation;
import org.jspecify.annotations.NullMarked;

/**
 * The last pass of a module's searches. It looks for call sequences that cover what is open, that
 * replace tests with assigned states, and that repeat the faults of such tests. It comes last so
 * that it takes little time from coverage.
 */
@NullMarked
final class SequencePass {

  private static final long MILLIS_PER_TARGET = 100;
  private static final long LEAST_MILLIS = 300;
  private static final long MOST_MILLIS = 1_500;

  private SequencePass() {}

  /** Functions with such faults go first, then those with open targets. */
  static void run(List<FunctionSearch> searches, QueuedFile time, double part) {
    List<FunctionSearch> wanting =
        searches.stream()
            .filter(each -> !each.wantedSequences().isEmpty())
            .sorted(
                Comparator.comparing((FunctionSearch each) -> !hasAssignedFault(each.result()))
                    .thenComparingInt(each -> -each.wanted().size()))
            .toList();
    time.polish(
        part,
        wanting,
        _ -> 1,
        (each, millis) -> {
          long wished = Math.min(millis, MILLIS_PER_TARGET * each.wantedSequences().size());
          return wished <= 0
              ? 0
              : time.timed(Math.clamp(wished, LEAST_MILLIS, MOST_MILLIS), each::searchSequences);
        });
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
