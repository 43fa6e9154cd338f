package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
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
import org.farkas.app.committed.text.SuiteText;
import org.farkas.app.project.kept.Draft;
import org.farkas.emit.SharedRuntimeStyle;
import org.farkas.library.engine.FaultRun;
import org.farkas.library.text.Identifiers;
import org.farkas.library.text.LibraryCalls;
import org.farkas.library.text.RowPrinter;
import org.farkas.library.text.RowSheet;
import org.farkas.report.TestOutcome;
import org.farkas.rows.Row;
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
      OpenLibrary old, OpenLibrary current, LibraryVersions.Suspects suspects) throws IOException {
    RowPrinter.Source source = suspects.source();
    List<Row> rows =
        suspects.rows().stream()
            .filter(
                it ->
                    source.scenarioOf(it).operations().stream()
                        .allMatch(new LibraryFaults(current)::fits))
            .toList();
    if (rows.isEmpty()) {
      return Optional.empty();
    }
    RowSheet sheet =
        recorded(old, oneTestEach(NewRows.print(source, rows, SuiteText.EMPTY, false, old)));
    SequencedMap<String, LibraryCalls> calls = new LinkedHashMap<>();
    for (RowSheet.Table each : sheet.tables()) {
      Row row = each.entries().getFirst().row();
      calls.put(
          each.id(), new LibraryCalls(source.scenarioOf(row), row.has(Row.Trait.USES_FOLDER)));
    }
    if (calls.isEmpty()) {
      return Optional.empty();
    }
    Map<String, TestOutcome.Difference> faults = faults(current, calls);
    Draft suite = withHeader(current.print(RowSheet.EMPTY)).with(old.print(sheet).text());
    RowRecording now =
        RowRecording.of(new LibraryTrial(current, suite), suite, Set.copyOf(suite.text().tests()));
    List<Failure> failures = new ArrayList<>();
    List<RowSheet.Table> failing = new ArrayList<>();
    for (RowSheet.Table each : sheet.tables()) {
      RowSheet.Entry entry = each.entries().getFirst();
      String expected = entry.expected().orElse("");
      Scenario scenario = source.scenarioOf(entry.row());
      Optional.ofNullable(faults.get(each.id()))
          .or(
              () ->
                  now.of(each.name()).stream()
                      .flatMap(Optional::stream)
                      .map(it -> it.replaceFirst(" ?leaks memory$", ""))
                      .filter(it -> !it.equals(expected))
                      .map(it -> new TestOutcome.Difference("", plain(expected), plain(it)))
                      .findFirst())
          .ifPresent(
              it -> {
                failing.add(each);
                failures.add(
                    new Failure(
                        entry.function(),
                        LibraryVersions.called(scenario),
                        old.inOneLine(scenario),
                        it,
                        faults.containsKey(each.id())));
              });
    }
    return failures.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new LibraryComparison(suite.with(old.print(sheet.with(failing)).text()), failures));
  }

  /** The text of a row with escapes, but without quotes. */
  private static String plain(String text) {
    String quoted = RowSheet.quoted(text);
    return text.isEmpty() ? "a normal return" : quoted.substring(1, quoted.length() - 1);
  }

  /** A row that faults in the new version must not hide the results of others. */
  private static RowSheet oneTestEach(RowSheet sheet) {
    Set<String> ids = new HashSet<>();
    return sheet.with(
        sheet
            .entries()
            .map(
                it ->
                    new RowSheet.Table(
                        RowPrinter.freeId(
                            Identifiers.ofFunction(it.function()), id -> !ids.add(id)),
                        List.of(it)))
            .toList());
  }

  /** The rows that pass on a version, with their results. */
  private static RowSheet recorded(OpenLibrary library, RowSheet sheet) {
    Draft printed = withHeader(library.print(sheet));
    RowRecording recording =
        RowRecording.of(
            new LibraryTrial(library, printed), printed, Set.copyOf(printed.text().tests()));
    return sheet.with(
        sheet.tables().stream()
            .filter(it -> recording.trial().slots().containsKey(it.name()))
            .map(
                it ->
                    it.with(
                        recording.of(it.name()).stream()
                            .filter(Optional::isPresent)
                            .map(it.entries().getFirst()::expecting)
                            .toList()))
            .toList());
  }

  /** By the name of some calls, the fault in which they end. */
  private static Map<String, TestOutcome.Difference> faults(
      OpenLibrary library, SequencedMap<String, LibraryCalls> calls) throws IOException {
    Map<String, TestOutcome.Difference> all = new HashMap<>();
    FaultRun.of(library.buildChecked(library.printCalls(calls)))
        .forEach(
            (finding, runs) ->
                runs.stream()
                    .filter(
                        it ->
                            it.passed()
                                .filter(each -> each.site().fault().isAlwaysTolerated())
                                .isEmpty())
                    .findFirst()
                    .ifPresent(
                        run -> {
                          String line =
                              run.frames().stream()
                                  .findFirst()
                                  .map(it -> " at line " + it.line())
                                  .orElse("");
                          all.put(
                              finding.replaceFirst("^finding_", ""),
                              new TestOutcome.Difference(
                                  "", "a normal return", run.kind().label() + line));
                        }));
    return all;
  }
}
