package org.farkas.report.coverage;

import java.math.BigDecimal;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.report.Totals;
import org.jspecify.annotations.NullMarked;

/**
 * Numbers of targets.
 *
 * @param parts one for each of {@link Status#OF_TARGETS}
 * @param byExistingTests the covered targets that the project's own tests cover
 */
@NullMarked
public record Counts(List<Part> parts, long byExistingTests) {
  /** How many targets have a status. */
  public record Part(Status status, long count) {}

  public static Counts of(Stream<TargetResult> targets) {
    long[] counts = new long[Status.values().length];
    List<TargetResult> all = targets.toList();
    all.forEach(each -> counts[Status.OF_TARGETS.indexOf(each.status())]++);
    return new Counts(
        IntStream.range(0, Status.OF_TARGETS.size())
            .mapToObj(i -> new Part(Status.OF_TARGETS.get(i), counts[i]))
            .toList(),
        all.stream().filter(TargetResult::byExistingTests).count());
  }

  private long sum(Predicate<Status> which) {
    return parts.stream().filter(each -> which.test(each.status())).mapToLong(Part::count).sum();
  }

  public long total() {
    return sum(_ -> true);
  }

  public long covered() {
    return sum(Status.COVERED::equals);
  }

  public long byGeneratedTests() {
    return covered() - byExistingTests;
  }

  /** The targets that are neither infeasible nor justified. */
  public long required() {
    return sum(Status::counts);
  }

  /** The covered share of the required targets, rounded down; 100 if there are none. */
  public BigDecimal percent() {
    return Totals.percent(covered(), required());
  }

  public BigDecimal percentOfAll() {
    return Totals.percent(covered(), total());
  }

  /** Such as {@code 49 covered, 1 infeasible}. */
  public String text() {
    return total() == 0
        ? "no targets"
        : parts.stream()
            .filter(each -> each.count() > 0)
            .map(each -> each.count() + " " + each.status().label())
            .collect(Collectors.joining(", "));
  }
}
