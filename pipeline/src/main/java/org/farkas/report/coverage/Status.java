package org.farkas.report.coverage;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** What a report shows for a target, a row or a branch. The most urgent comes first. */
@NullMarked
public enum Status {
  OPEN("open", "✗", "no test was found, and no proof"),
  NOT_IN_SUITE("not in suite", "◐", "reached only by tests that the suite does not run"),
  JUSTIFIED("justified", "§", "not covered, with a reason in a comment or in farkas.yaml"),
  INFEASIBLE(
      "infeasible",
      "∅",
      "proved unreachable, or an equivalent mutant, under the listed assumptions"),
  COVERED(
      "covered", "✓", "a test of the suite reaches it in the real program, or kills the mutant"),
  /** Never the status of a target. */
  NOT_REQUIRED("not required", "–", "the criterion does not ask for it");

  /** The statuses of targets, in the order of bars and columns. */
  public static final List<Status> OF_TARGETS =
      List.of(COVERED, INFEASIBLE, JUSTIFIED, NOT_IN_SUITE, OPEN);

  private final String label;
  private final String symbol;
  private final String meaning;

  Status(String label, String symbol, String meaning) {
    this.label = label;
    this.symbol = symbol;
    this.meaning = meaning;
  }

  public static Status worst(Stream<Status> all) {
    return all.min(Comparator.naturalOrder()).orElse(NOT_REQUIRED);
  }

  /** Whether it counts in the share of covered targets. */
  public boolean counts() {
    return this == COVERED || this == OPEN || this == NOT_IN_SUITE;
  }

  public String label() {
    return label;
  }

  /** Tells it from the others without colour. */
  public String symbol() {
    return symbol;
  }

  public String meaning() {
    return meaning;
  }

  /** The label as one word. */
  public String slug() {
    return label.replace(' ', '-');
  }
}
