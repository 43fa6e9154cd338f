package org.farkas.app.project.library;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.farkas.app.delivery.StableTests;
import org.farkas.base.Activity;
import org.farkas.job.Suggestions;
import org.farkas.library.text.LibraryTest;
import org.farkas.replay.trial.VariedTrial;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Takes from the new tests of a library what depends on the machine, the day or line numbers. */
@NullMarked
final class LibraryVariation {
  private final OpenLibrary library;
  private final List<String> plainObjects;

  /** It reads all sources, so it is made only when there are new tests. */
  private @Nullable VariedTrial trial;

  LibraryVariation(OpenLibrary library, List<String> plainObjects) {
    this.library = library;
    this.plainObjects = plainObjects;
  }

  /** For each test, what is left of it. The user is told of those that are left out. */
  List<Optional<LibraryTest>> stable(List<LibraryTest> tests) {
    if (tests.isEmpty()) {
      return List.of();
    }
    Optional<List<StableTests.Verdict<LibraryTest>>> verdicts;
    try (var _ = Activity.DELIVERY.start()) {
      if (trial == null) {
        trial =
            new VariedTrial(
                library.plainCompiler(), library.printPlain(tests.subList(0, 1)), plainObjects);
        trial.noteCalls(library.callsOfHeaders());
      }
      verdicts = new StableTests<>(trial, library::printPlain, LibraryTest::without).of(tests);
    }
    if (verdicts.isEmpty()) {
      library
          .context
          .user()
          .note(
              ("warning: the new tests of test_%s may depend on the machine, the day or line"
                      + " numbers, because their varied trial does not run; --verbose shows why")
                  .formatted(library.unit));
      return tests.stream().map(Optional::of).toList();
    }
    Map<String, TreeSet<String>> functions = new TreeMap<>();
    List<Optional<LibraryTest>> left = new ArrayList<>();
    for (StableTests.Verdict<LibraryTest> each : verdicts.get()) {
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
    return left;
  }
}
