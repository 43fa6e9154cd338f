package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.project.existing.HeaderHosts;
import org.farkas.app.project.library.LibraryComparison.Request;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.base.Budget;
import org.farkas.frontend.clang.api.CppInterface;
import org.farkas.library.api.FakeFunction;
import org.farkas.library.api.LibraryApi;
import org.farkas.library.engine.Externals;
import org.farkas.library.engine.LibrarySearch;
import org.farkas.library.text.RowPrinter;
import org.farkas.rows.Row;
import org.farkas.source.CType;
import org.farkas.source.language.Language;
import org.farkas.testcase.scenario.Scenario;
import org.farkas.testcase.scenario.ScenarioValue;
import org.jspecify.annotations.NullMarked;

/** Two versions of a library, and the native search for tests on which they differ. */
@NullMarked
record LibraryVersions(OpenLibrary old, OpenLibrary current, ProjectTexts texts) {
  /** A larger project gives only the files nearest to the change; the others get stubs. */
  private static final int MAX_C_FILES = 40;

  /** The checks of a suite without a framework give both values of a difference. */
  private static final Optional<String> PLAIN = Optional.of("plain");

  /** The libraries in a language that have one of the requested files. */
  static List<LibraryVersions> open(
      LibraryContext before, LibraryContext after, Language language, Request request)
      throws IOException {
    ProjectTexts texts = new ProjectTexts(after);
    SequencedMap<String, List<LibraryFile>> olds = groups(before, language, request, 0);
    List<LibraryVersions> all = new ArrayList<>();
    for (String target : olds.keySet()) {
      String unit = "library_calls" + (all.isEmpty() ? "" : all.size() + 1);
      List<LibraryFile> was = olds.getOrDefault(target, List.of());
      Files.createDirectories(before.tests());
      Files.createDirectories(after.tests());
      if (language == Language.C) {
        List<LibraryFile> now =
            groups(after, language, request, LibraryFile.endSlot(was)).get(target);
        if (now != null) {
          CLibrary.Choices choices =
              new CLibrary.Choices(
                  List.of(), List.of(), Optional.empty(), unshared(was, now), List.of());
          all.add(
              new LibraryVersions(
                  new CLibrary(unit, was, choices, texts, before),
                  new CLibrary(unit, now, choices, texts, after),
                  texts));
        }
      } else {
        CppLibrary old =
            new CppLibrary(unit + "_cpp", was, Optional.empty(), choices(_ -> true), texts, before);
        List<LibraryFile> now = groups(after, language, request, old.endSlot()).get(target);
        if (now != null) {
          all.add(
              new LibraryVersions(
                  old,
                  new CppLibrary(
                      old.unit, now, Optional.empty(), choices(callsOf(old)), texts, after),
                  texts));
        }
      }
    }
    return all.stream().filter(LibraryVersions::haveEqualSurroundings).toList();
  }

  private static CppLibrary.Choices choices(Predicate<CppInterface.Call> wanted) {
    return new CppLibrary.Choices(
        Optional.empty(), List.of(), List.of(), PLAIN, wanted, CppSurroundings.NONE);
  }

  /** The outside functions that only one version calls. Their stubs would invent a difference. */
  private static Set<String> unshared(List<LibraryFile> was, List<LibraryFile> now) {
    Set<String> all =
        Externals.of(Stream.concat(was.stream(), now.stream()).map(LibraryFile::symbols).toList());
    all.removeIf(
        symbol ->
            Stream.of(was, now)
                .allMatch(
                    files ->
                        files.stream().anyMatch(it -> it.symbols().needed().contains(symbol))));
    return all;
  }

  /** Without its added calls, a new version has the same thunks as the old one. */
  private static Predicate<CppInterface.Call> callsOf(CppLibrary old) {
    Set<String> calls =
        old.api().operations().stream()
            .map(it -> it.name() + it.overload())
            .collect(Collectors.toSet());
    return it -> calls.contains(it.name() + it.overload());
  }

  private static SequencedMap<String, List<LibraryFile>> groups(
      LibraryContext context, Language language, Request request, int firstSlot) {
    List<ModuleSource> sources =
        context.candidates(language).stream()
            .sorted(Comparator.comparingInt(it -> distance(it.file(), request.files())))
            .limit(
                language == Language.C
                    ? Math.max(MAX_C_FILES, request.files().size())
                    : Integer.MAX_VALUE)
            .sorted(Comparator.comparing(ModuleSource::file))
            .toList();
    if (!hasAny(sources.stream(), request) || !context.isForThisMachine(sources)) {
      return new TreeMap<>();
    }
    Optional<Budget> limit =
        Optional.of(context.whole().slice(context.whole().remainingMillis() / 2));
    SequencedMap<String, List<LibraryFile>> groups =
        LibraryGroups.of(
            new LibraryCompiler(context, limit).all(sources, firstSlot),
            context.sources().targets());
    groups
        .values()
        .removeIf(group -> !hasAny(group.stream().flatMap(it -> it.sources().stream()), request));
    return groups;
  }

  /** The hosts of C++ headers have other paths than the changed headers. */
  private static boolean hasAny(Stream<ModuleSource> sources, Request request) {
    return sources.anyMatch(
        it -> request.files().contains(it.file()) || HeaderHosts.isHost(it.file()));
  }

  /** The steps through the folders to the nearest of some files. */
  private static int distance(Path file, Set<Path> others) {
    return others.contains(file)
        ? 0
        : others.stream().mapToInt(it -> it.relativize(file).getNameCount()).min().orElse(0);
  }

  /** Other stubs or prototypes would invent a difference. A C++ library has no stubs. */
  private boolean haveEqualSurroundings() {
    Function<CLibrary, List<FakeFunction>> stubs =
        it -> it.api().fakes().stream().filter(FakeFunction::isStub).toList();
    return !(old instanceof CLibrary was && current instanceof CLibrary now)
        || (was.externals.replacements.equals(now.externals.replacements)
            && stubs.apply(was).equals(stubs.apply(now))
            && was.exposed.prototypes().lines().allMatch(now.exposed.prototypes()::contains));
  }

  /** Whether the calls of the old version, with its layouts, fit the new code. */
  private boolean fitOneProgram(Request request) {
    if (old instanceof CLibrary was && current instanceof CLibrary now) {
      return was.exposed.functions().stream()
          .allMatch(
              one ->
                  now.exposed.functions().stream()
                      .filter(it -> it.name().equals(one.name()))
                      .allMatch(it -> request.alike().test(one, it)));
    }
    Function<LibraryApi, List<Object>> shape =
        api ->
            List.of(
                api.operations().stream().map(it -> it.name() + it.overload()).toList(),
                api.types().stream()
                    .map(it -> List.of(it.type().sizeBytes(), it.fields()))
                    .toList(),
                api.cpp().map(it -> List.of(it.constants(), it.exceptions())));
    return shape.apply(old.api()).equals(shape.apply(current.api()));
  }

  /** Rows, and what they are printed from. */
  record Suspects(RowPrinter.Source source, List<Row> rows) {}

  /**
   * The rows that may differ. If the versions do not fit one program, these are all rows of the old
   * one, apart from those with a number that may mean something else now.
   */
  Suspects search(Request request) throws IOException {
    LibrarySeeds seeds = new LibrarySeeds(old, texts);
    LibrarySearch.Request search =
        seeds
            .request(
                seeds.slotsOf(_ -> true),
                new BitSet(),
                request.affected(),
                request.committed().stream(),
                request.millis())
            .withoutViewsOf(request.affected());
    boolean together = fitOneProgram(request);
    if (together) {
      LibrarySeeds others = new LibrarySeeds(current, texts);
      BitSet changed = seeds.slotsOf(request.edited());
      changed.or(others.slotsOf(request.edited()));
      old.program().addVersion(current.program());
      search = search.comparing(Math.max(old.endSlot(), current.endSlot()), changed);
    }
    LibrarySearch.Result found = LibrarySearch.run(old.engine(), old.api(), search);
    Predicate<Scenario> isSuspect =
        it ->
            (together || (called(it).stream().anyMatch(request.affected()) && namesEnumerators(it)))
                && called(it).stream().noneMatch(name -> name.startsWith("farkas_fail_"));
    return new Suspects(
        found.source(),
        found.rows().all().stream()
            .filter(it -> isSuspect.test(found.source().scenarioOf(it)))
            .toList());
  }

  /** Where constants have moved, a bare number does not mean the same in both versions. */
  private boolean namesEnumerators(Scenario test) {
    return test.operations().stream()
        .allMatch(
            step ->
                old.api().operation(step).stream()
                    .flatMap(it -> it.parameters().stream())
                    .filter(it -> it.declared() instanceof CType.Enumeration)
                    .noneMatch(
                        it ->
                            step.arguments().get(it.name()) instanceof ScenarioValue.Scalar value
                                && value.text().matches("-?\\d+")));
  }

  static List<String> called(Scenario test) {
    return test.operations().stream().map(Scenario.Operation::name).distinct().toList();
  }
}
