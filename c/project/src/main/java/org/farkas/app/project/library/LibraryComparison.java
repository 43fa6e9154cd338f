package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.app.project.kept.Draft;
import org.farkas.emit.SharedRuntimeStyle;
import org.farkas.library.engine.FaultRun;
import org.farkas.library.text.LibraryTest;
import org.farkas.report.TestOutcome;
import org.farkas.source.FunctionInfo;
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
   * @param faults whether only the new version has undefined behaviour
   */
  public record Failure(
      String function,
      List<String> called,
      String input,
      TestOutcome.Difference difference,
      boolean faults) {}

  /**
   * What to compare. Functions are given by their qualified names.
   *
   * @param files the sources with changed code, and its callees, from the project's root
   * @param affected whether a function may differ
   * @param edited whether the search aims at a function
   * @param alike whether two versions of a C function take the same bits
   * @param committed the tests that run first
   * @param millis for the search of one library
   */
  public record Request(
      Set<Path> files,
      Predicate<String> affected,
      Predicate<String> edited,
      BiPredicate<FunctionInfo, FunctionInfo> alike,
      List<Scenario> committed,
      long millis) {}

  /** One for each library in a language that has a requested file, and that differs. */
  public static List<LibraryComparison> of(
      LibraryContext before, LibraryContext after, Language language, Request request) {
    return before.run(
        _ -> {
          List<LibraryComparison> all = new ArrayList<>();
          for (LibraryVersions each : LibraryVersions.open(before, after, language, request)) {
            compare(each.old(), each.current(), each.search(request)).ifPresent(all::add);
          }
          return all;
        },
        request);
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

  /** Only the printed tests count: they pass on the old version, and fail or fault on the new. */
  private static Optional<LibraryComparison> compare(
      OpenLibrary old, OpenLibrary current, SequencedMap<String, LibraryTest> tests)
      throws IOException {
    tests.keySet().retainAll(fitting(tests, current).keySet());
    if (tests.isEmpty()) {
      return Optional.empty();
    }
    Draft printed = withHeader(old.print(tests));
    Set<String> passed = new LibraryTrial(old, printed).run(printed).slots().keySet();
    Draft suite = withHeader(current.print(new LinkedHashMap<>())).with(printed.text());
    Map<String, Failure> failures = new LinkedHashMap<>();
    FaultRun.of(current.buildChecked(current.printCalls(fitting(tests, current))))
        .forEach(
            (finding, runs) -> {
              FaultRun run =
                  runs.stream()
                      .filter(
                          it ->
                              it.passed()
                                  .filter(each -> each.site().fault().isAlwaysTolerated())
                                  .isEmpty())
                      .findFirst()
                      .orElse(null);
              if (run == null) {
                return;
              }
              String name = finding.replaceFirst("^finding_", "");
              String line =
                  run.frames().stream().findFirst().map(it -> " at line " + it.line()).orElse("");
              Optional.ofNullable(tests.get(name))
                  .map(
                      it ->
                          failure(
                              old,
                              it,
                              new TestOutcome.Difference(
                                  "", "a normal return", run.kind().label() + line),
                              true))
                  .ifPresent(it -> failures.put("test_" + name, it));
            });
    Draft linked =
        new Draft(
            suite.text(),
            suite.build().withObjects(current.plainObjects(suite), false),
            suite.others());
    for (TestOutcome outcome :
        linked.run(current.context.layout(), current.context.whole(), _ -> false).failures()) {
      String name = suite.text().titled(outcome.title()).orElse("");
      LibraryTest test = tests.get(name.replaceFirst("^test_", ""));
      if (test != null
          && !outcome.differences().isEmpty()
          && !outcome.differences().getFirst().what().contains("farkas_free_blocks")) {
        failures.putIfAbsent(name, failure(old, test, outcome.differences().getFirst(), false));
      }
    }
    failures.keySet().retainAll(passed);
    Set<String> others = new HashSet<>(suite.text().tests());
    others.removeAll(failures.keySet());
    return failures.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new LibraryComparison(
                suite.with(suite.text().without(others)), List.copyOf(failures.values())));
  }

  /** Without their checks, the tests whose calls the new version has, with the same parameters. */
  private static SequencedMap<String, LibraryTest> fitting(
      Map<String, LibraryTest> tests, OpenLibrary current) {
    SequencedMap<String, LibraryTest> kept = new LinkedHashMap<>(tests);
    kept.values()
        .removeIf(
            it -> !it.scenario().operations().stream().allMatch(new LibraryFaults(current)::fits));
    kept.replaceAll((_, it) -> LibraryTest.unchecked(it.scenario(), it.usesFolder()));
    return kept;
  }

  private static Failure failure(
      OpenLibrary old, LibraryTest test, TestOutcome.Difference difference, boolean faults) {
    return new Failure(
        test.function(),
        LibraryVersions.called(test),
        old.inOneLine(test.scenario()),
        difference,
        faults);
  }
}
