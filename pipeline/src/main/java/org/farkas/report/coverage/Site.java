package org.farkas.report.coverage;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A decision with its targets, or the other targets of one kind at one place.
 *
 * @param id unique within its file, and usable as an anchor
 * @param table present for a decision
 */
@NullMarked
public record Site(
    String id,
    String function,
    String kind,
    int line,
    int column,
    String text,
    List<TargetResult> targets,
    Optional<TruthTable> table) {

  /** Uncovered targets that have the same explanation. */
  public record Gap(Status status, Explanation explanation, List<TargetResult> targets) {
    public String verdict() {
      return targets.getFirst().verdict();
    }
  }

  public Status status() {
    return Status.worst(targets.stream().map(TargetResult::status));
  }

  public List<Gap> gaps() {
    SequencedMap<Gap, List<TargetResult>> groups = new LinkedHashMap<>();
    for (TargetResult each : targets) {
      if (each.status() != Status.COVERED) {
        Gap shared = new Gap(each.status(), each.explanation(), List.of());
        groups.computeIfAbsent(shared, _ -> new ArrayList<>()).add(each);
      }
    }
    return groups.entrySet().stream()
        .map(each -> new Gap(each.getKey().status(), each.getKey().explanation(), each.getValue()))
        .toList();
  }

  /** The status of the branch that an outcome of its decision takes. */
  public Status statusOf(boolean outcome) {
    return targets.stream()
        .filter(each -> each.kind().equals("decision"))
        .filter(each -> each.outcome().equals(Boolean.toString(outcome)))
        .map(TargetResult::status)
        .findFirst()
        .or(() -> table.map(each -> each.statusOf(outcome)))
        .orElse(Status.NOT_REQUIRED);
  }

  /** The tests of its rows and of its targets. */
  public Stream<TestList> tests() {
    return Stream.concat(
        table.stream().flatMap(each -> each.rows().stream()).map(TruthTable.Row::tests),
        targets.stream().map(TargetResult::tests));
  }

  /** The lines on which it, one of its conditions or one of its targets starts. */
  public IntStream lines() {
    return Stream.of(
            Stream.of(line),
            table.stream().flatMap(each -> each.columns().stream()).map(TruthTable.Column::line),
            targets.stream().map(TargetResult::line))
        .flatMapToInt(each -> each.mapToInt(Integer::intValue));
  }
}
