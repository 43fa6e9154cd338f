package org.farkas.report.coverage;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/**
 * The requirements that tests are linked to.
 *
 * @param unlinked the tests without a requirement; none if there are no requirements at all
 */
@NullMarked
public record Traceability(List<Requirement> requirements, List<LinkedTest> unlinked) {
  public static final Traceability NONE = new Traceability(List.of(), List.of());

  /** What the last run has shown of a test. */
  public enum Result {
    PASSED,
    FAILED,
    NOT_RUN,
    EDITED_SINCE_THE_RUN;

    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /** A test with the targets that it covers, in words. */
  public record LinkedTest(String name, String file, Result result, List<String> targets) {
    public int count() {
      return targets.size();
    }
  }

  /**
   * One requirement.
   *
   * @param unknown whether there is a file of requirements, which lacks it
   */
  public record Requirement(String id, String text, boolean unknown, List<LinkedTest> tests) {
    public boolean passed() {
      return !tests.isEmpty() && tests.stream().allMatch(it -> it.result() == Result.PASSED);
    }

    public String state() {
      return tests.stream()
          .map(LinkedTest::result)
          .filter(it -> it != Result.PASSED)
          .sorted()
          .findFirst()
          .map(Result::label)
          .orElse(tests.isEmpty() ? "no test" : "passed");
    }
  }

  public int unlinkedCount() {
    return unlinked.size();
  }

  /** How many requirements have no test, or one that has not passed; empty if none. */
  public String shortfall() {
    long count = requirements.stream().filter(it -> !it.passed()).count();
    return count == 0 ? "" : "%d of %d".formatted(count, requirements.size());
  }

  public boolean complete() {
    return shortfall().isEmpty();
  }
}
