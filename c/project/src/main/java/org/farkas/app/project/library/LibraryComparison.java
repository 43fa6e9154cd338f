package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.app.project.kept.Draft;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.emit.SharedRuntimeStyle;
import org.farkas.library.api.FakeFunction;
import org.farkas.library.engine.LibrarySearch;
import org.farkas.library.text.LibraryTest;
import org.farkas.library.text.TestStatements;
import org.farkas.library.text.TestTitles;
import org.farkas.report.TestOutcome;
import org.farkas.source.language.Language;
import org.farkas.testcase.scenario.Scenario;
import org.jspecify.annotations.NullMarked;

/**
 * The library tests of an old version that show other values with the new one.
 *
 * @param suite holds these tests, and is built with the new version
 */
@NullMarked
public record LibraryComparison(Draft suite, List<Failure> failures) {
  /**
   * The first difference of one test.
   *
   * @param function the one that it is about
   * @param called all that it calls
   * @param input its calls in one line
   */
  public record Failure(
      String function, List<String> called, String input, TestOutcome.Difference difference) {}

  /** Compares the first library that has one of some functions; empty if nothing differs. */
  public static Optional<LibraryComparison> of(
      LibraryContext before, LibraryContext after, Set<String> functions, long millis) {
    return before.run(
        _ -> {
          ProjectTexts texts = new ProjectTexts(after);
          Optional<CLibrary> old = open(before, texts, functions);
          Optional<CLibrary> current = old.isEmpty() ? old : open(after, texts, functions);
          // Other stubs or prototypes would invent a difference.
          return current.isEmpty()
                  || !surroundings(old.orElseThrow()).equals(surroundings(current.get()))
              ? Optional.empty()
              : compare(
                  old.orElseThrow(),
                  current.get(),
                  search(old.orElseThrow(), texts, functions, millis));
        },
        functions);
  }

  private static List<Object> surroundings(CLibrary library) {
    return List.of(
        library.replacements,
        library.exposed.prototypes(),
        library.api().fakes().stream().filter(FakeFunction::isStub).toList());
  }

  private static Optional<CLibrary> open(
      LibraryContext context, ProjectTexts texts, Set<String> functions) throws IOException {
    List<ModuleSource> sources = context.candidates(Language.C);
    if (context.isForThisMachine(sources)) {
      for (List<LibraryFile> group :
          LibraryGroups.of(
                  LibraryFile.of(sources, 0, context, Optional.empty()),
                  context.sources().targets())
              .values()) {
        if (group.stream()
            .anyMatch(it -> !Collections.disjoint(it.symbols().defined(), functions))) {
          Files.createDirectories(context.tests());
          return Optional.of(new CLibrary("library_calls", group, List.of(), texts, context));
        }
      }
    }
    return Optional.empty();
  }

  /** The number of a failing allocation or callback may mean another one in the new version. */
  private static SequencedMap<String, LibraryTest> search(
      CLibrary old, ProjectTexts texts, Set<String> functions, long millis) throws IOException {
    LibrarySeeds seeds = new LibrarySeeds(old, texts);
    Path engine = old.engine();
    List<LibraryTest> found = new ArrayList<>();
    for (LibraryTest each :
        LibrarySearch.run(
                engine,
                old.api(),
                seeds.request(
                    seeds.slotsOf(_ -> true),
                    new BitSet(),
                    functions::contains,
                    Stream.empty(),
                    millis))
            .tests()) {
      if (!Collections.disjoint(called(each), functions)
          && called(each).stream().noneMatch(it -> it.startsWith("farkas_fail_"))) {
        found.add(each);
      }
    }
    SequencedMap<String, LibraryTest> tests = new LinkedHashMap<>();
    TestTitles.of(found, _ -> false).forEach(it -> tests.put(it, found.get(tests.size())));
    return tests;
  }

  private static List<String> called(LibraryTest test) {
    return test.scenario().operations().stream().map(Scenario.Operation::name).distinct().toList();
  }

  private static Draft withHeader(Draft suite) {
    return new Draft(
        suite.text(),
        suite.build(),
        Stream.concat(
                suite.others().stream(),
                Stream.of(Draft.file(SharedRuntimeStyle.HEADER, SharedRuntimeStyle.header())))
            .toList());
  }

  private static Optional<LibraryComparison> compare(
      CLibrary old, CLibrary current, SequencedMap<String, LibraryTest> tests) {
    Draft printed = withHeader(old.print(tests));
    Set<String> passed = new LibraryTrial(old, printed).run(printed).slots().keySet();
    Draft suite = withHeader(current.print(new LinkedHashMap<>())).with(printed.text());
    Set<String> others = new HashSet<>(suite.text().tests());
    List<Failure> failures = new ArrayList<>();
    for (TestOutcome outcome :
        suite.run(current.context.layout(), current.context.whole(), _ -> false).failures()) {
      String name = suite.text().titled(outcome.title()).orElse("");
      LibraryTest test = tests.get(name.replaceFirst("^test_", ""));
      if (test != null
          && passed.contains(name)
          && !outcome.differences().isEmpty()
          && !outcome.differences().getFirst().what().contains("farkas_free_blocks")) {
        others.remove(name);
        String calls = TestStatements.of(old.api(), LibraryTest.unchecked(test.scenario()), false);
        failures.add(
            new Failure(
                test.function(),
                called(test),
                calls.strip().replaceAll("\\s*\\R\\s*", " ").replaceFirst(";$", ""),
                outcome.differences().getFirst()));
      }
    }
    return failures.isEmpty()
        ? Optional.empty()
        : Optional.of(new LibraryComparison(suite.with(suite.text().without(others)), failures));
  }
}
