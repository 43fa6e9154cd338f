package org.farkas.report.coverage;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.farkas.criteria.Target;
import org.farkas.criteria.TargetTree;
import org.jspecify.annotations.NullMarked;

/**
 * A target with one verdict from all results that have it.
 *
 * @param key as in {@code result.json}
 * @param kind as in {@code result.json}; any word is allowed
 * @param condition the letter of its condition in the truth table; or empty
 * @param deciding whether the outcome counts only where it decides the decision, as in MC/DC
 * @param boards one verdict for each board with a stored run
 */
@NullMarked
public record TargetResult(
    String key,
    String kind,
    int line,
    int column,
    String text,
    String outcome,
    String condition,
    boolean deciding,
    Set<String> criteria,
    Status status,
    TestList tests,
    Explanation explanation,
    Optional<TargetTree> tree,
    boolean byExistingTests,
    List<BoardVerdict> boards) {

  public Optional<BoardVerdict> on(String board) {
    return boards.stream().filter(each -> each.board().equals(board)).findFirst();
  }

  /** What a test must show, such as {@code true and decides}. */
  public String goal() {
    return deciding ? outcome + " and decides" : outcome;
  }

  public boolean mutant() {
    return kind.equals(Target.Kind.MUTANT.label());
  }

  /** Its status in the words for its kind. */
  public String verdict() {
    return switch (status) {
      case COVERED ->
          byExistingTests ? "covered by existing tests" : mutant() ? "killed" : status.label();
      case INFEASIBLE -> mutant() ? "equivalent" : status.label();
      case OPEN -> mutant() ? "not killed" : status.label();
      case JUSTIFIED, NOT_IN_SUITE, NOT_REQUIRED -> status.label();
    };
  }

  public String title() {
    return ("`" + text + "` " + goal()).strip();
  }
}
