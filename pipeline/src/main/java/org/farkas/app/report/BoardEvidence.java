package org.farkas.app.report;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.farkas.base.ContentHash;
import org.farkas.base.ProjectFiles;
import org.farkas.job.board.StoredRuns;
import org.farkas.job.board.StoredTraces;
import org.farkas.report.BoardRun;
import org.farkas.report.BoardTrace;
import org.farkas.report.TestOutcome;
import org.farkas.report.coverage.BoardResult;
import org.farkas.report.coverage.BoardVerdict;
import org.farkas.report.coverage.FileCoverage;
import org.farkas.report.coverage.TargetResult;
import org.jspecify.annotations.NullMarked;

/** What the stored run on one board says about the results as they are now. */
@NullMarked
final class BoardEvidence {
  private static final String STALE = "the suite or a source has changed since the run";

  private final BoardRun run;
  private final List<BoardRun.Suite> current = new ArrayList<>();
  private final List<BoardResult.Difference> differences = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  /** By the folder of a result, and then by key. */
  private final Map<Path, Map<String, BoardVerdict>> verdicts = new HashMap<>();

  /** By the folder of a result, why it has no verdicts. */
  private final Map<Path, String> reasons = new HashMap<>();

  /** The runs on all boards. */
  static List<BoardEvidence> in(Path out) {
    return StoredRuns.all(out).stream()
        .filter(run -> !run.board().equals(BoardRun.HOST))
        .map(run -> new BoardEvidence(ProjectFiles.real(out), run))
        .toList();
  }

  private BoardEvidence(Path out, BoardRun run) {
    this.run = run;
    List<BoardTrace.Suite> traces =
        StoredTraces.read(out, run).map(BoardTrace::suites).orElse(List.of());
    for (BoardRun.Suite suite : run.suites()) {
      Path folder = ProjectFiles.real(out.resolve(suite.folder()));
      // A library suite has a trace for each file that has no suite of its own.
      List<BoardTrace.Suite> own =
          traces.stream().filter(each -> each.file().equals(suite.file())).toList();
      Function<BoardTrace.Suite, Path> results = it -> ProjectFiles.real(out.resolve(it.folder()));
      if (suite.isCurrent(out)
          && own.stream().allMatch(each -> StoredTraces.areCurrent(each.hashes(), out))) {
        reasons.put(folder, "the last run did not measure it");
        add(suite);
        own.forEach(each -> add(results.apply(each), each));
      } else {
        reasons.put(folder, STALE);
        own.forEach(each -> reasons.put(results.apply(each), STALE));
        notes.add(
            "%s: %s; run 'farkas run --board %s' again"
                .formatted(suite.file(), STALE, run.board()));
      }
    }
  }

  private void add(BoardRun.Suite suite) {
    current.add(suite);
    suite.notes().forEach(each -> notes.add(suite.file() + ": " + each));
    for (TestOutcome test : suite.tests()) {
      if (!test.passed()) {
        differences.add(
            new BoardResult.Difference(
                name(suite.file(), test.number(), test.title()),
                BoardResult.describe(test),
                List.of()));
      }
    }
  }

  private void add(Path folder, BoardTrace.Suite trace) {
    Map<String, BoardVerdict> byKey = verdicts.computeIfAbsent(folder, _ -> new HashMap<>());
    for (BoardTrace.Target each : trace.targets()) {
      byKey.put(each.key(), BoardVerdict.of(run.board(), trace.file(), each));
    }
    trace.notes().forEach(each -> notes.add(trace.file() + ": " + each));
    for (BoardTrace.PathDifference each : trace.differences()) {
      differences.add(
          new BoardResult.Difference(
              name(
                  each.test() > BoardTrace.LIBRARY ? "the library suite" : trace.file(),
                  each.test() % BoardTrace.LIBRARY,
                  each.title()),
              each.text(),
              List.of(each.host(), each.board())));
    }
  }

  private static String name(String suite, int test, String title) {
    return "%s, test %d (%s)".formatted(suite, test, title);
  }

  /** The verdict on an item of the result in a folder, which is given by its real path. */
  BoardVerdict verdict(Path folder, JsonNode item) {
    boolean required = BoardItems.isRequired(item);
    BoardVerdict stored = verdicts.getOrDefault(folder, Map.of()).get(item.path("key").asText());
    if (stored == null) {
      String reason = reasons.getOrDefault(folder, "no suite for it has run on the board");
      return new BoardVerdict(run.board(), BoardTrace.Status.NOT_MEASURED, required, reason);
    }
    // A later search may have found a proof without changing the suite.
    boolean refuted = stored.confirmed() && item.path("verdict").asText().equals("infeasible");
    BoardTrace.Status status = refuted ? BoardTrace.Status.CONTRADICTED : stored.status();
    return new BoardVerdict(run.board(), status, required, stored.detail());
  }

  /** Changes whenever the reports would say something else about the board. */
  String fingerprint() {
    ContentHash hash = new ContentHash().add(BoardTrace.hashOf(run)).add(notes);
    differences.forEach(each -> hash.add(each.toString()));
    new TreeMap<>(verdicts).values().forEach(each -> hash.add(new TreeMap<>(each).toString()));
    return hash.toString();
  }

  BoardResult result(List<FileCoverage> files) {
    List<BoardTrace.Status> required = new ArrayList<>();
    List<String> contradictions = new ArrayList<>();
    for (FileCoverage file : files) {
      for (TargetResult target : file.targets().toList()) {
        for (BoardVerdict verdict : target.on(run.board()).stream().toList()) {
          if (verdict.status() == BoardTrace.Status.CONTRADICTED) {
            contradictions.add(
                "%s:%d: %s: %s"
                    .formatted(file.name(), target.line(), target.title(), verdict.detail()));
          }
          if (verdict.required()) {
            required.add(verdict.status());
          }
        }
      }
    }
    List<TestOutcome> tests = current.stream().flatMap(each -> each.tests().stream()).toList();
    int confirmed = Collections.frequency(required, BoardTrace.Status.CONFIRMED);
    int notMeasured = Collections.frequency(required, BoardTrace.Status.NOT_MEASURED);
    return new BoardResult(
        run.board(),
        BoardResult.describe(run.compiler()),
        tests.size(),
        (int) tests.stream().filter(TestOutcome::passed).count(),
        required.size(),
        confirmed,
        required.size() - confirmed - notMeasured,
        notMeasured,
        current.size() < run.suites().size(),
        contradictions,
        List.copyOf(differences),
        List.copyOf(notes));
  }
}
