package org.farkas.app.project.library;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.ProjectFiles;
import org.farkas.job.existing.Measurement;
import org.farkas.job.project.ProjectOptions;
import org.farkas.library.engine.LibraryObject;
import org.farkas.library.engine.LibrarySearch;
import org.farkas.library.text.LibraryCalls;
import org.farkas.model.Decision;
import org.farkas.model.SwitchInfo;
import org.farkas.rows.Step;
import org.farkas.testcase.scenario.Scenario;
import org.jspecify.annotations.NullMarked;

/**
 * What the search of a library starts from.
 *
 * @param covered what other suites cover, so that it needs no test
 * @param rows those of other suites
 * @param corpus what an earlier search of this library has found
 * @param favoured whether calls of a function get more of the search
 */
@NullMarked
record LibrarySeeds(
    OpenLibrary library,
    ProjectTexts texts,
    List<Measurement> covered,
    List<Scenario> rows,
    List<List<Step>> corpus,
    Predicate<String> favoured) {
  private static final int MAX_WORD = 24;
  private static final int MAX_SAMPLES = 5_000;

  /** Without a total budget, a search has this long for each slot that it wants. */
  private static final long MILLIS_PER_SLOT = 30;

  private static final long MILLIS_PER_MUTANT = 10;

  /** Only the project's own tests come before this search. */
  LibrarySeeds(OpenLibrary library, ProjectTexts texts) {
    this(
        library,
        texts,
        library.context.of(library.own.getFirst().source()).existing().stream().toList(),
        List.of(),
        List.of(),
        _ -> false);
  }

  /** The same after an earlier search of this library. */
  LibrarySeeds after(List<List<Step>> found) {
    return new LibrarySeeds(library, texts, covered, rows, found, favoured);
  }

  /** The same after another suite. Of some functions, those with open slots are favoured. */
  LibrarySeeds after(Measurement measured, List<Scenario> scenarios, Predicate<String> functions) {
    List<Measurement> all = Stream.concat(covered.stream(), Stream.of(measured)).toList();
    BitSet open =
        new LibrarySeeds(library, texts, all, scenarios, corpus, functions).slotsOf(functions);
    Set<String> names = new HashSet<>();
    library
        .marks()
        .forEach(
            file ->
                file.model().functions().stream()
                    .filter(it -> slotsOf(file, it.name()::equals).intersects(file.own(open)))
                    .forEach(it -> names.add(it.qualifiedName())));
    return new LibrarySeeds(library, texts, all, scenarios, corpus, names::contains);
  }

  /** Takes the names of functions in the model, and counts from the file's first slot. */
  private static BitSet slotsOf(LibraryObject.Marked file, Predicate<String> functions) {
    return file.marks()
        .slotsOf(
            file.model().decisions().stream()
                .filter(it -> functions.test(it.function()))
                .map(Decision::id)
                .collect(Collectors.toSet()),
            file.model().switches().stream()
                .filter(it -> functions.test(it.function()))
                .map(SwitchInfo::id)
                .collect(Collectors.toSet()));
  }

  /** The slots of some functions, without those that other suites cover. */
  BitSet slotsOf(Predicate<String> functions) {
    BitSet all = new BitSet();

    library
        .marks()
        .forEach(
            file -> {
              UnaryOperator<String> names = file.qualifiedNames();
              BitSet own = slotsOf(file, it -> functions.test(names.apply(it)));
              covered.forEach(
                  it ->
                      it.of(file.model())
                          .tests()
                          .forEach(test -> own.andNot(file.marks().slotsOf(test.observations()))));
              own.stream().forEach(it -> all.set(file.firstSlot() + it));
            });
    return all;
  }

  LibrarySearch.Request request(
      BitSet wanted,
      BitSet mutants,
      Predicate<String> needsTest,
      Stream<Scenario> stored,
      long mostMillis) {
    ProjectOptions options = library.context.options();
    long forMutants = Math.min(mostMillis / 3, MILLIS_PER_MUTANT * mutants.cardinality());
    long millis =
        Math.max(
            500, Math.min(mostMillis - forMutants, 2_000 + MILLIS_PER_SLOT * wanted.cardinality()));
    LibraryLiterals own = new LibraryLiterals();
    library.own.stream()
        .flatMap(it -> it.sources().stream())
        .forEach(it -> own.read(text(library.context.root().resolve(it.file()))));
    List<String> headers = library.headers().stream().map(LibrarySeeds::text).toList();
    headers.forEach(own::read);
    Stream<String> given =
        library.options.contract().samples().stream()
            .flatMap(it -> it.read().stream())
            .map(it -> new String(it, StandardCharsets.ISO_8859_1));
    return new LibrarySearch.Request(
        new LibrarySearch.Limits(
            library.options.work().seed(),
            options.deterministic() ? 1 : options.cores(),
            options.deterministic(),
            millis * 2 / 3,
            Math.min(1_500, 20L * wanted.cardinality()) + millis / 5,
            200 + millis / 3,
            300 + forMutants,
            library
                .trialCosts()
                .map(it -> new LibrarySearch.Allowance(mostMillis, it.millisPerTest()))
                .orElse(LibrarySearch.Allowance.UNLIMITED),
            LibrarySearch.Yield.IGNORED),
        library.endSlot(),
        wanted,
        mutants,
        needsTest,
        favoured,
        _ -> true,
        new LibrarySearch.Material(
            Stream.concat(own.strings.stream(), library.examples().strings.stream())
                .filter(it -> !it.isEmpty() && it.length() <= MAX_WORD)
                .distinct()
                .toList(),
            Stream.of(
                    given,
                    headers.stream().flatMap(LibraryLiterals::examplesIn),
                    library.examples().strings.stream(),
                    texts.samples())
                .flatMap(it -> it)
                .filter(it -> !it.isEmpty())
                .distinct()
                .limit(MAX_SAMPLES)
                .toList(),
            own.numbers,
            library.examples().members,
            own::membersOf),
        Stream.of(
                stored,
                rows.stream(),
                library.callOrders().map(it -> LibraryCalls.scenario(it, new LinkedHashMap<>())))
            .flatMap(it -> it)
            .toList(),
        corpus,
        surroundings(),
        false);
  }

  private LibrarySearch.Surroundings surroundings() {
    return new LibrarySearch.Surroundings(
        library.context.root(),
        library.hasFolder(),
        library.hasFolder() ? texts.sampleFiles() : List.of(),
        library.tolerated);
  }

  private static String text(Path file) {
    return ProjectFiles.text(file, StandardCharsets.ISO_8859_1);
  }
}
