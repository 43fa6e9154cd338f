package org.farkas.report.coverage;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.base.ShortList;
import org.farkas.report.BoardRun;
import org.jspecify.annotations.NullMarked;

/** Lists what is missing, out of date or failed in an evidence folder. */
@NullMarked
public final class OpenPoints {
  private static final int MAX_NAMES = 5;

  private final Evidence evidence;
  private final List<Point> points = new ArrayList<>();

  /**
   * One open point.
   *
   * @param section the anchor of the page's section that has the details
   */
  public record Point(String section, String text) {}

  private OpenPoints(Evidence evidence) {
    this.evidence = evidence;
  }

  public static List<Point> of(Evidence evidence) {
    OpenPoints list = new OpenPoints(evidence);
    list.addFiles();
    list.addProofs();
    list.addRuns();
    evidence.coverage().boards().forEach(list::addBoard);
    list.addCoverage();
    list.addSelfChecks();
    return List.copyOf(list.points);
  }

  private void addFiles() {
    addSources(Evidence.State.CHANGED, "Sources have changed since they were tested");
    addSources(Evidence.State.MISSING, "Sources were not found, so they could not be compared");
    addSources(Evidence.State.NOT_RECORDED, "The results record no hash of these sources");
    evidence.otherSources().forEach(each -> add("sources", each));
    addStored(Evidence.State.CHANGED, "Files were edited after Farkas wrote them");
    addStored(Evidence.State.MISSING, "Files that Farkas wrote are missing");
    addNames("files", "Files cannot be read", evidence.unreadable().stream());
  }

  private void addSources(Evidence.State state, String text) {
    Stream<Evidence.Source> all = evidence.sources().stream();
    addNames("sources", text, all.filter(it -> it.state() == state).map(Evidence.Source::name));
  }

  private void addStored(Evidence.State state, String text) {
    Stream<Evidence.StoredFile> all = evidence.files().stream();
    addNames("files", text, all.filter(it -> it.state() == state).map(Evidence.StoredFile::path));
  }

  private void addProofs() {
    long failed =
        evidence.infeasible().stream()
            .filter(it -> it.explanation().proofs().stream().anyMatch(one -> one.check().failed()))
            .count();
    long unchecked = evidence.infeasible().size() - evidence.confirmed() - failed;
    addCount("proofs", "Infeasible targets whose proof the checker did not confirm", failed);
    addCount("proofs", "Infeasible targets whose proof was not checked", unchecked);
  }

  private void addRuns() {
    if (evidence.runs().stream().noneMatch(Evidence.Run::onHost)) {
      add("runs", "No run of the delivered suites on the host is stored (farkas run).");
    }
    if (evidence.nativeCode() && evidence.runs().stream().allMatch(Evidence.Run::onHost)) {
      add("runs", "No run on a board is stored (farkas run --board NAME).");
    }
    for (Evidence.Run run : evidence.runs()) {
      String name = "The run on " + run.board();
      List<BoardRun.Suite> current =
          run.stored().suites().stream().filter(each -> !run.stale().contains(each)).toList();
      addNames(
          "runs",
          name + " is stale, because these suites or their sources have changed",
          run.stale().stream().map(BoardRun.Suite::file));
      addNames("runs", name + " lacks the suites of", run.lacking().stream());
      if (run.stored().interrupted()) {
        add("runs", name + " was interrupted.");
      }
      if (run.stored().tests().isEmpty()) {
        add("runs", name + " has no tests.");
      }
      if (current.stream().flatMap(it -> it.tests().stream()).anyMatch(it -> !it.passed())) {
        add("runs", "%s has tests that did not pass: %s.".formatted(name, run.totals()));
      }
      current.stream()
          .flatMap(suite -> suite.notes().stream())
          .distinct()
          .forEach(note -> add("runs", name + ": " + note));
    }
  }

  private void addBoard(BoardResult board) {
    addNames(
        "boards",
        "The board %s reaches targets that are called infeasible".formatted(board.name()),
        board.contradictions().stream());
    addCount(
        "boards",
        "Covered targets that %s has not confirmed".formatted(board.name()),
        board.required() - board.confirmed());
    addCount(
        "boards",
        "Tests that take another path on %s than on the host".formatted(board.name()),
        board.differences().stream().filter(each -> !each.steps().isEmpty()).count());
  }

  private void addCoverage() {
    Coverage coverage = evidence.coverage();
    Counts counts = coverage.counts();
    if (counts.total() == 0) {
      add("coverage", "The results have no targets.");
    }
    addCount(
        "gaps",
        "Targets that are neither covered, infeasible nor justified",
        counts.required() - counts.covered());
    addNames(
        "gaps",
        "Code that is neither tested nor justified",
        coverage.untested().stream()
            .filter(each -> each.status() == Status.OPEN)
            .map(each -> each.code().place()));
    addNames(
        "coverage",
        "Failed requirements and checks",
        coverage.checks().stream().filter(each -> !each.passed()).map(Coverage.Check::name));
    addNames(
        "sources", "The flags of these files are guessed", coverage.build().unconfirmed().stream());
    addCount("coverage", "Warnings about the results", coverage.warnings().size());
    addCount(
        "findings",
        "Faults found",
        coverage.withLikelyFindings().files().stream()
            .mapToLong(file -> file.findings().size())
            .sum());
    addRequirements("Requirements without a test", it -> it.tests().isEmpty());
    addRequirements(
        "Requirements whose tests have not all passed",
        it -> !it.tests().isEmpty() && !it.passed());
    addRequirements(
        "Tests name requirements that the list lacks", Traceability.Requirement::unknown);
    addCount(
        "requirements", "Tests without a requirement", coverage.traceability().unlinkedCount());
    addJustifications(
        "Justifications that need a review, because their code has changed",
        review -> review == Evidence.Review.NEEDED);
    addJustifications(
        "Justifications without a recorded review",
        review -> review != Evidence.Review.NEEDED && !review.good());
  }

  private void addRequirements(String text, Predicate<Traceability.Requirement> which) {
    addNames(
        "requirements",
        text,
        evidence.coverage().traceability().requirements().stream()
            .filter(which)
            .map(Traceability.Requirement::id));
  }

  private void addJustifications(String text, Predicate<Evidence.Review> which) {
    addNames(
        "justifications",
        text,
        evidence.justifications().stream()
            .filter(each -> which.test(each.review()))
            .map(Evidence.Justification::place));
  }

  private void addSelfChecks() {
    Set<String> checked = new HashSet<>();
    for (Evidence.SelfCheck each : evidence.selfChecks()) {
      String name = "The self-check on " + each.stored().board();
      checked.add(each.stored().board());
      if (!each.stored().passed()) {
        add("self-check", "%s failed: %s.".formatted(name, each.stored().totals()));
      }
      addNames("self-check", name + " is stale, because it used", each.differences().stream());
    }
    if (evidence.nativeCode()) {
      addNames(
          "self-check",
          "No self-check (farkas doctor --qualify) is stored for",
          Stream.concat(Stream.of(BoardRun.HOST), evidence.runs().stream().map(Evidence.Run::board))
              .filter(board -> !checked.contains(board)));
    }
  }

  private void addNames(String section, String text, Stream<String> names) {
    List<String> all = names.distinct().toList();
    if (!all.isEmpty()) {
      add(section, "%s: %s.".formatted(text, ShortList.of(all, MAX_NAMES)));
    }
  }

  private void addCount(String section, String text, long count) {
    if (count > 0) {
      add(section, "%s: %d.".formatted(text, count));
    }
  }

  private void add(String section, String text) {
    points.add(new Point(section, text));
  }
}
