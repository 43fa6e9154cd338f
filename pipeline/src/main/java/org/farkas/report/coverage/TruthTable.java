package org.farkas.report.coverage;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The rows of a decision that short-circuit evaluation allows.
 *
 * @param unlisted how many rows without a test are not listed, because there are too many
 */
@NullMarked
public record TruthTable(List<Column> columns, List<Row> rows, long unlisted) {
  /**
   * A condition with its independence pairs.
   *
   * @param masking the two rows that show its effect, or why there are none
   */
  public record Column(
      String letter, int line, int column, String text, String masking, String uniqueCause) {}

  /**
   * A vector of condition values.
   *
   * @param values one letter per condition: T, F, or - for not evaluated
   * @param reason why no test shows it; empty if one does
   */
  public record Row(
      int number, String values, boolean outcome, Status status, TestList tests, String reason) {
    public List<String> cells() {
      return values.chars().mapToObj(Character::toString).toList();
    }
  }

  /** The name of the condition at a position: A to Z, then C27 and so on. */
  public static String letter(int position) {
    return position < 26 ? Character.toString('A' + position) : "C" + (position + 1);
  }

  /** Whether it has several conditions, so that independence pairs say more than the rows. */
  public boolean compound() {
    return columns.size() > 1;
  }

  /** The status of the branch that an outcome of the decision takes. */
  Status statusOf(boolean outcome) {
    List<Status> all =
        rows.stream().filter(row -> row.outcome() == outcome).map(Row::status).toList();
    return Stream.of(Status.COVERED, Status.NOT_IN_SUITE, Status.OPEN, Status.JUSTIFIED)
        .filter(all::contains)
        .findFirst()
        .orElse(
            unlisted == 0 && !all.isEmpty() && !all.contains(Status.NOT_REQUIRED)
                ? Status.INFEASIBLE
                : Status.NOT_REQUIRED);
  }
}
