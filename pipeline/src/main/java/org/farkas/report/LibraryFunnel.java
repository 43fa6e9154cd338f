package org.farkas.report;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Where the search of a library has lost its calls. It is empty if the run has made no search.
 *
 * @param losses those that keep tests from the most targets come first
 */
@NullMarked
public record LibraryFunnel(List<Function> functions, List<Loss> losses) {
  public static final LibraryFunnel NONE = new LibraryFunnel(List.of(), List.of());

  /**
   * A public function.
   *
   * @param outcome {@link #SUCCEEDED} if a passing test calls it successfully; else the cause
   */
  public record Function(String name, String outcome, String detail) {
    public static final String SUCCEEDED = "succeeded";
  }

  /**
   * One cause of discarded runs, or of calls that no run could make.
   *
   * @param detail what happens, as a clause
   * @param targets the open targets that only such runs reach, or that lie in such functions
   * @param example the calls of one such run; may be empty
   * @param advice what the user can do; may be empty
   */
  public record Loss(
      String cause, String detail, long runs, int targets, String example, String advice) {}
}
