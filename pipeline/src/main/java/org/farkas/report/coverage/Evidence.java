package org.farkas.report.coverage;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.farkas.report.BoardRun;
import org.farkas.report.Qualification;
import org.jspecify.annotations.NullMarked;

/**
 * The contents of an evidence folder.
 *
 * @param otherSources why the headers or linked files of some results are not in {@code sources}
 * @param tests as the results record them
 * @param runs of {@code farkas run}
 * @param files the copies of the output folder's files
 * @param unreadable the stored runs and self-checks that are damaged or have an unknown format
 * @param nativeCode whether a result is about C or C++
 */
@NullMarked
public record Evidence(
    Coverage coverage,
    Tool tool,
    List<Source> sources,
    List<String> otherSources,
    List<TestCase> tests,
    List<Run> runs,
    List<Justification> justifications,
    List<SelfCheck> selfChecks,
    List<StoredFile> files,
    List<String> unreadable,
    boolean nativeCode,
    Optional<Origin> origin) {
  /**
   * How the results of a project were made.
   *
   * @param commit empty outside a Git repository
   */
  public record Origin(String commit, String options, List<String> compilers) {}

  /**
   * The installation that writes the folder and checks the proofs.
   *
   * @param libraries the names of its jars, which include their versions
   * @param date in UTC
   */
  public record Tool(
      String version, String build, String platform, List<String> libraries, String date) {}

  /** How a file compares with its recorded hash. */
  public enum State {
    UNCHANGED,
    CHANGED,
    MISSING,
    NOT_RECORDED;

    public boolean good() {
      return this == UNCHANGED;
    }

    public boolean recorded() {
      return this != NOT_RECORDED;
    }

    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /**
   * A source file or header.
   *
   * @param tested its SHA-256 in the results; several if they are about different versions
   * @param current its SHA-256 now; empty if it is missing
   */
  public record Source(String name, List<String> tested, String current) {
    public State state() {
      if (current.isEmpty()) {
        return State.MISSING;
      }
      if (tested.isEmpty()) {
        return State.NOT_RECORDED;
      }
      return tested.equals(List.of(current)) ? State.UNCHANGED : State.CHANGED;
    }
  }

  /** A file of the output folder, compared with the hash that it had when Farkas wrote it. */
  public record StoredFile(String path, State state) {}

  /**
   * A stored run.
   *
   * @param stale the suites whose files or sources have changed since, or that no longer exist
   * @param lacking the units whose suites the run did not include
   */
  public record Run(BoardRun stored, List<BoardRun.Suite> stale, List<String> lacking) {
    public String board() {
      return stored.board();
    }

    public boolean onHost() {
      return board().equals(BoardRun.HOST);
    }

    /** Whether every test of the present suites ran and passed. */
    public boolean good() {
      return stored.passed() && stale.isEmpty() && lacking.isEmpty();
    }

    /** Such as {@code 7 passed, 1 fault, 2 stale}. A stale result counts as nothing else. */
    public String totals() {
      Map<String, Integer> counts = new LinkedHashMap<>(Map.of("passed", 0));
      for (BoardRun.Suite suite : stored.suites()) {
        boolean outdated = stale.contains(suite);
        suite
            .tests()
            .forEach(
                test -> counts.merge(outdated ? "stale" : test.status().label(), 1, Integer::sum));
      }
      return counts.entrySet().stream()
          .map(each -> each.getValue() + " " + each.getKey())
          .collect(Collectors.joining(", "));
    }
  }

  /** The state of a justification's review, when the results were generated. */
  public enum Review {
    REVIEWED("reviewed: it states the hash of this code"),
    NEEDED("needs a review: the code has changed"),
    NONE("no review is recorded; the code has not changed since the justification first applied"),
    UNKNOWN("the code has not changed; these results do not record whether it was reviewed"),
    UNTRACKED("no review is recorded, and changes of the code are not tracked");

    private final String text;

    Review(String text) {
      this.text = text;
    }

    public boolean good() {
      return this == REVIEWED;
    }

    public String label() {
      return text;
    }
  }

  /**
   * The user's reason for leaving code uncovered.
   *
   * @param hash of that code; empty if it has none
   */
  public record Justification(
      String place, String subject, String reason, String hash, Review review) {}

  /**
   * A stored outcome of {@code farkas doctor --qualify}.
   *
   * @param differences between its set-up and that of this evidence
   */
  public record SelfCheck(Qualification stored, List<String> differences) {
    public boolean good() {
      return stored.passed() && differences.isEmpty();
    }
  }

  /** The targets that the results call infeasible. */
  public List<TargetResult> infeasible() {
    return coverage.targets().filter(each -> each.status() == Status.INFEASIBLE).toList();
  }

  /** How many of them have only certificates that the checker has confirmed. */
  public long confirmed() {
    return infeasible().stream().filter(each -> isConfirmed(each.explanation())).count();
  }

  /** How many of them rest on an assumption that the user has accepted. */
  public long assumed() {
    return infeasible().stream().filter(each -> each.explanation().assumed()).count();
  }

  public static boolean isConfirmed(Explanation explanation) {
    return !explanation.proofs().isEmpty()
        && explanation.proofs().stream().allMatch(proof -> proof.check().confirmed());
  }
}
