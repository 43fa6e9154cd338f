package org.farkas.app.project.library;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.farkas.app.committed.text.Piece;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.app.project.kept.Draft;
import org.jspecify.annotations.NullMarked;

/** Tells which rows of a committed suite have other results, and rewrites their expected texts. */
@NullMarked
final class CommittedRows {
  private final Draft suite;
  private final RowRecording recording;

  /** Runs the rows of some tests. */
  CommittedRows(LibraryTrial trial, Draft suite, Set<String> tests) {
    this.suite = suite;
    this.recording = RowRecording.of(trial, suite, tests);
  }

  /** The tests that have a row for which a condition holds. */
  static Set<String> testsWith(SuiteText text, BiPredicate<RowLines, Integer> condition) {
    Set<String> tests = new TreeSet<>();
    for (String test : text.tests()) {
      for (Piece piece : text.piecesOf(test)) {
        RowLines rows = new RowLines(piece.text());
        if (IntStream.range(0, rows.size()).anyMatch(i -> condition.test(rows, i))) {
          tests.add(test);
        }
      }
    }
    return tests;
  }

  /** By the index of a row, the results that a piece does not expect. */
  private SortedMap<Integer, String> changes(Piece piece, RowLines rows) {
    List<Optional<String>> results =
        suite.text().testOf(piece).map(recording::of).orElse(List.of());
    SortedMap<Integer, String> changed = new TreeMap<>();
    for (int i = 0; i < rows.size() && results.size() == rows.size(); i++) {
      if (results.get(i).isPresent() && !rows.expects(i, results.get(i).get())) {
        changed.put(i, results.get(i).get());
      }
    }
    return changed;
  }

  /** The place, the call and both results of each changed row of a test. */
  List<String> differences(String test) {
    List<String> all = new ArrayList<>();
    for (Piece piece : suite.text().piecesOf(test)) {
      RowLines rows = new RowLines(piece.text());
      suite
          .text()
          .texts()
          .forEach(
              (file, text) -> {
                int start = text.indexOf(piece.text());
                if (start >= 0) {
                  long line = 1 + text.substring(0, start).chars().filter(it -> it == '\n').count();
                  changes(piece, rows)
                      .forEach((row, result) -> all.add(rows.difference(file, line, row, result)));
                }
              });
    }
    return all;
  }

  /**
   * The suite with the present results of some tests; with {@code onlyOpen}, of their open rows.
   */
  Draft rewritten(Set<String> tests, boolean onlyOpen) {
    return suite.with(
        suite
            .text()
            .map(
                piece -> {
                  if (suite.text().testOf(piece).filter(tests::contains).isEmpty()) {
                    return piece.text();
                  }
                  RowLines rows = new RowLines(piece.text());
                  SortedMap<Integer, String> changed = changes(piece, rows);
                  changed.keySet().removeIf(it -> onlyOpen && !rows.isOpen(it));
                  return rows.expecting(changed);
                }));
  }
}
