package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;
import org.farkas.app.committed.RecordFile;
import org.farkas.app.project.kept.Draft;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.emit.SharedRuntimeStyle;
import org.farkas.library.api.FakeFunction;
import org.farkas.library.engine.FaultRun;
import org.farkas.library.engine.LibrarySearch;
import org.farkas.library.text.LibraryTest;
import org.farkas.library.text.TestStatements;
import org.farkas.library.text.TestTitles;
import org.farkas.report.TestOutcome;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.farkas.source.language.Language;
import org.farkas.testcase.scenario.Scenario;
import org.farkas.testcase.scenario.ScenarioValue;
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
   * What to compare.
   *
   * @param functions public ones that may differ
   * @param edited the functions that the search aims at
   * @param alike whether two versions of a function take the same bits
   * @param committed the output folder with the tests that run first
   */
  public record Request(
      Set<String> functions,
      Set<String> edited,
      BiPredicate<FunctionInfo, FunctionInfo> alike,
      Path committed,
      long millis) {}

  /** Compares the first library that has one of the functions; empty if nothing differs. */
  public static Optional<LibraryComparison> of(
      LibraryContext before, LibraryContext after, Request request) {
    return before.run(
        _ -> {
          ProjectTexts texts = new ProjectTexts(after);
          Optional<CLibrary> old = open(before, texts, request.functions, 0);
          if (old.isEmpty()) {
            return Optional.empty();
          }
          LibrarySeeds seeds = new LibrarySeeds(old.get(), texts);
          Optional<CLibrary> current = open(after, texts, request.functions, seeds.slots());
          return current.filter(it -> hasSurroundingsOf(old.get(), it)).isEmpty()
              ? Optional.empty()
              : compare(
                  old.get(),
                  current.orElseThrow(),
                  search(old.get(), current.orElseThrow(), texts, request));
        },
        request);
  }

  /** Other stubs or prototypes would invent a difference. */
  private static boolean hasSurroundingsOf(CLibrary old, CLibrary current) {
    Function<CLibrary, List<FakeFunction>> stubs =
        it -> it.api().fakes().stream().filter(FakeFunction::isStub).toList();
    return old.replacements.equals(current.replacements)
        && stubs.apply(old).equals(stubs.apply(current))
        && old.exposed.prototypes().lines().allMatch(current.exposed.prototypes()::contains);
  }

  private static Optional<CLibrary> open(
      LibraryContext context, ProjectTexts texts, Set<String> functions, int firstSlot)
      throws IOException {
    List<ModuleSource> sources = context.candidates(Language.C);
    if (context.isForThisMachine(sources)) {
      for (List<LibraryFile> group :
          LibraryGroups.of(
                  LibraryFile.of(sources, firstSlot, context, Optional.empty()),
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

  /**
   * Both versions run in one program if the old headers fit the new code. Otherwise the result is
   * the old version's tests, apart from those with a failure whose number may mean another one now.
   */
  private static SequencedMap<String, LibraryTest> search(
      CLibrary old, CLibrary current, ProjectTexts texts, Request request) throws IOException {
    LibrarySeeds seeds = new LibrarySeeds(old, texts);
    Stream<Scenario> committed =
        RecordFile.in(request.committed).entrySet().stream()
            .filter(it -> it.getKey().contains("_library"))
            .flatMap(it -> LibraryRecord.scenarios(it.getValue()));
    LibrarySearch.Request search =
        seeds.request(
            seeds.slotsOf(_ -> true),
            new BitSet(),
            request.functions::contains,
            committed,
            request.millis);
    boolean together =
        old.exposed.functions().stream()
            .allMatch(
                was ->
                    current.exposed.functions().stream()
                        .allMatch(
                            now -> !now.name().equals(was.name()) || request.alike.test(was, now)));
    if (together) {
      LibrarySeeds others = new LibrarySeeds(current, texts);
      BitSet changed = seeds.slotsOf(request.edited::contains);
      changed.or(others.slotsOf(request.edited::contains));
      old.program().addVersion(current.program());
      search = search.comparing(Math.max(seeds.slots(), others.slots()), changed);
    }
    Path engine = old.engine();
    List<LibraryTest> found =
        LibrarySearch.run(engine, old.api(), search).tests().stream()
            .filter(it -> !Collections.disjoint(called(it), request.functions))
            .filter(it -> together || namesEnumerators(it, old))
            .filter(it -> called(it).stream().noneMatch(name -> name.startsWith("farkas_fail_")))
            .toList();
    SequencedMap<String, LibraryTest> tests = new LinkedHashMap<>();
    TestTitles.of(found, _ -> false).forEach(it -> tests.put(it, found.get(tests.size())));
    return tests;
  }

  /** Where constants have moved, a bare number does not mean the same in both versions. */
  private static boolean namesEnumerators(LibraryTest test, CLibrary library) {
    return test.scenario().operations().stream()
        .allMatch(
            step ->
                library.api().operation(step).stream()
                    .flatMap(it -> it.parameters().stream())
                    .filter(it -> it.declared() instanceof CType.Enumeration)
                    .noneMatch(
                        it ->
                            step.arguments().get(it.name()) instanceof ScenarioValue.Scalar value
                                && value.text().matches("-?\\d+")));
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

  /** Only the printed tests count: they pass on the old version, and fail or fault on the new. */
  private static Optional<LibraryComparison> compare(
      CLibrary old, CLibrary current, SequencedMap<String, LibraryTest> tests) throws IOException {
    if (tests.isEmpty()) {
      return Optional.empty();
    }
    Draft printed = withHeader(old.print(tests));
    Set<String> passed = new LibraryTrial(old, printed).run(printed).slots().keySet();
    Draft suite = withHeader(current.print(new LinkedHashMap<>())).with(printed.text());
    Map<String, Failure> failures = new LinkedHashMap<>();
    FaultRun.of(
            current.buildChecked(current.printCalls(new LinkedHashMap<>(fitting(tests, current)))))
        .forEach(
            (finding, run) -> {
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
    for (TestOutcome outcome :
        suite.run(current.context.layout(), current.context.whole(), _ -> false).failures()) {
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

  /** The tests whose calls the new version has, with the same parameters. */
  private static Map<String, LibraryTest> fitting(
      Map<String, LibraryTest> tests, CLibrary current) {
    Map<String, LibraryTest> kept = new LinkedHashMap<>(tests);
    kept.values()
        .removeIf(
            it -> !it.scenario().operations().stream().allMatch(new LibraryFaults(current)::fits));
    return kept;
  }

  private static Failure failure(
      CLibrary old, LibraryTest test, TestOutcome.Difference difference, boolean faults) {
    String calls = TestStatements.of(old.api(), LibraryTest.unchecked(test.scenario()), false);
    return new Failure(
        test.function(),
        called(test),
        calls.strip().replaceAll("\\s*\\R\\s*", " ").replaceFirst(";$", ""),
        difference,
        faults);
  }
}
