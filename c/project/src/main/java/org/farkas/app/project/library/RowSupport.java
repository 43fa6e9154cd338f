package org.farkas.app.project.library;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.committed.text.Piece;
import org.farkas.app.committed.text.SuiteText;
import org.jspecify.annotations.NullMarked;

/** Relates the tests of a suite to the views, fixtures and bodies that their rows use. */
@NullMarked
final class RowSupport {
  private RowSupport() {}

  /** The names of those that some pieces use, also through each other. */
  private static Set<String> usedBy(Stream<Piece> users, Map<String, List<Piece>> shared) {
    Set<String> names = new HashSet<>();
    Deque<Piece> waiting = users.collect(Collectors.toCollection(ArrayDeque::new));
    while (!waiting.isEmpty()) {
      waiting
          .remove()
          .tokens()
          .texts()
          .filter(it -> shared.containsKey(it) && names.add(it))
          .forEach(it -> waiting.addAll(shared.getOrDefault(it, List.of())));
    }
    return names;
  }

  private static Map<String, List<Piece>> shared(SuiteText suite) {
    return suite
        .support()
        .filter(Piece::isSharedByRows)
        .collect(Collectors.groupingBy(Piece::name));
  }

  /** The tests that a piece belongs to, or that need it. */
  static List<String> testsOf(SuiteText suite, Piece piece) {
    if (!piece.isSharedByRows()) {
      return suite.testOf(piece).stream().toList();
    }
    Map<String, List<Piece>> shared = shared(suite);
    return suite.tests().stream()
        .filter(it -> usedBy(suite.piecesOf(it).stream(), shared).contains(piece.name()))
        .toList();
  }

  /** A suite without some tests, and without the code that only they have used. */
  static SuiteText without(SuiteText suite, Set<String> tests) {
    Map<String, List<Piece>> shared = shared(suite);
    Set<String> gone = usedBy(tests.stream().flatMap(it -> suite.piecesOf(it).stream()), shared);
    SuiteText left = suite.without(tests);
    gone.removeAll(
        usedBy(
            left.pieces().filter(it -> !it.isSharedByRows() || !gone.contains(it.name())), shared));
    return gone.isEmpty()
        ? left
        : left.map(it -> it.isSharedByRows() && gone.contains(it.name()) ? "" : it.text());
  }
}
