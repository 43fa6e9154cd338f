package org.farkas.app.project.library;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.farkas.app.delivery.StableTests;
import org.farkas.base.Activity;
import org.farkas.job.Suggestions;
import org.farkas.library.text.RowSheet;
import org.farkas.replay.trial.VariedTrial;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Takes from the new tests of a library what depends on the machine, the day or line numbers. */
@NullMarked
final class LibraryVariation {
  private static final int TRACED_BUILDS = 3;

  private final OpenLibrary library;
  private final List<String> plainObjects;

  /** It reads all sources, so it is made only when there are new tests. */
  private @Nullable VariedTrial trial;

  LibraryVariation(OpenLibrary library, List<String> plainObjects) {
    this.library = library;
    this.plainObjects = plainObjects;
  }

  private VariedTrial trial() {
    if (trial == null) {
      trial =
          new VariedTrial(
              library.plainCompiler(),
              library.printPlain(RowSheet.EMPTY),
              plainObjects,
              library.context.options().cores());
      trial.precompile(library.precompiledIncludes());
      trial.noteCalls(library.callsOfHeaders());
    }
    return trial;
  }

  /**
   * How many further builds new tests may need. If their paths can vary, a traced build follows the
   * varied one, and the tests that lose a row run again.
   *
   * @param reachable the functions of the system that a test may call for real
   */
  int builds(Set<String> reachable) {
    return reachable.stream().anyMatch(trial()::varies)
        ? TRACED_BUILDS
        : trial().isNeedless() ? 0 : 1;
  }

  /** A row whose text varies is not compared. The user is told of those whose paths vary. */
  RowSheet stable(RowSheet sheet) {
    List<RowSheet.Entry> tests = sheet.entries().toList();
    if (tests.isEmpty()) {
      return sheet;
    }
    Function<List<RowSheet.Entry>, String> printer =
        some -> library.printPlain(sheet.numbered(some));
    Optional<List<StableTests.Verdict<RowSheet.Entry>>> verdicts;
    try (var _ = Activity.DELIVERY.start()) {
      verdicts =
          new StableTests<RowSheet.Entry>(
                  trial(),
                  printer,
                  (row, hides) -> row.expecting(row.expected().filter(hides.negate())))
              .of(tests);
    }
    if (verdicts.isEmpty()) {
      library
          .context
          .user()
          .note(
              ("warning: the new tests of test_%s may depend on the machine, the day or line"
                      + " numbers, because their varied trial does not run; --verbose shows why")
                  .formatted(library.unit));
      return sheet;
    }
    Map<String, TreeSet<String>> functions = new TreeMap<>();
    List<Optional<RowSheet.Entry>> left = new ArrayList<>();
    for (StableTests.Verdict<RowSheet.Entry> each : verdicts.get()) {
      if (each.test().isEmpty()) {
        functions
            .computeIfAbsent(each.reason(), _ -> new TreeSet<>())
            .add(tests.get(left.size()).function());
      }
      left.add(each.test());
    }
    functions.forEach(
        (reason, names) ->
            library
                .context
                .user()
                .note(
                    "test_%s leaves out a test of %s, because %s"
                        .formatted(library.unit, Suggestions.listing(List.copyOf(names)), reason)));
    Iterator<Optional<RowSheet.Entry>> next = left.iterator();
    return sheet.map(_ -> next.next());
  }
}
