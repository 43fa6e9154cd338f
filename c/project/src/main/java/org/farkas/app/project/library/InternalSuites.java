package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.farkas.app.project.existing.HeaderHosts;
import org.farkas.app.project.module.LibraryCredit;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.app.run.StoredLibrary;
import org.farkas.base.Budget;
import org.farkas.base.SourceSpan;
import org.farkas.criteria.Ledger;
import org.farkas.frontend.clang.MeasuredSource;
import org.farkas.frontend.clang.api.CppInterface;
import org.farkas.model.Decision;
import org.farkas.report.LibraryReport;
import org.farkas.source.language.Language;
import org.farkas.testcase.scenario.Scenario;
import org.jspecify.annotations.NullMarked;

/**
 * The suites that call the internal functions and classes of a C++ library, for the targets that
 * its public calls leave. Each includes one batch of sources, and is linked with the others.
 */
@NullMarked
final class InternalSuites {
  /** Fewer targets are not worth the builds of a suite. The solvers take them. */
  private static final int LEAST_TARGETS = 10;

  /** The longest time of a search. It ends earlier if it stalls. */
  private static final long MOST_MILLIS = 60_000;

  private static final long LEAST_MILLIS = 4_000;

  /** These two hold without a deadline. */
  private static final long USUAL_MILLIS = 20_000;

  private static final int MAX_NEW_SUITES = 4;

  /** Of the library's time, beside that of the builds. */
  private static final double RESERVED_SHARE = 0.1;

  /** The internal decisions for each other one that are worth this time. */
  private static final double LEAST_INTERNAL_SHARE = 0.25;

  private final CppLibrary library;
  private final LibraryContext context;
  private final List<Scenario> rows;
  private final boolean addsSuites;
  private final Predicate<String> isInternal;
  private final ProjectTexts texts;
  private final LibraryCredit credit;

  /** The sources and headers that a suite of this run has had. */
  private final Set<Path> opened = new HashSet<>();

  private int newSuites;

  /** Takes the library after its public suite has run, and the rows of that suite. */
  InternalSuites(
      CppLibrary library,
      List<Scenario> rows,
      boolean addsSuites,
      ProjectTexts texts,
      LibraryCredit credit) {
    this.library = library;
    this.context = library.context;
    this.rows = rows;
    this.isInternal = isInternal(library);
    this.addsSuites = addsSuites && context.sources().isTree();
    this.texts = texts;
    this.credit = credit;
  }

  /**
   * The time that the search of public calls leaves. It leaves none if little of the code is
   * internal, or if the builds would take much of its own time.
   */
  static long reserveMillis(OpenLibrary library, Budget time) {
    if (!(library instanceof CppLibrary cpp)
        || !library.context.hasDeadline()
        || !mayHaveAny(cpp)) {
      return 0;
    }
    Predicate<String> isInternal = isInternal(cpp);
    Map<Boolean, Long> decisions =
        library
            .marks()
            .flatMap(
                file ->
                    file.model().decisions().stream()
                        .map(Decision::function)
                        .map(file.qualifiedNames()))
            .collect(Collectors.partitioningBy(isInternal, Collectors.counting()));
    long reserve = cpp.buildMillis() + (long) (RESERVED_SHARE * time.remainingMillis());
    return decisions.getOrDefault(true, 0L)
                >= LEAST_INTERNAL_SHARE * decisions.getOrDefault(false, 0L)
            && 3 * reserve <= time.remainingMillis()
        ? reserve
        : 0;
  }

  /** No suite can include the file with {@code main}. */
  static boolean mayHaveAny(CppLibrary library) {
    return !library.choices.surroundings().isBesideLibraries()
        && !library.own.stream().allMatch(LibraryFile::hasMain);
  }

  /** The private methods of a public class are no nearer to a suite that includes their file. */
  private static Predicate<String> isInternal(CppLibrary library) {
    CppInterface declared = library.api().cpp().orElseThrow();
    Set<String> classes =
        declared.classes().keySet().stream()
            .map(it -> it.replaceFirst("<.*", ""))
            .collect(Collectors.toSet());
    return it ->
        !declared.offered().contains(it) && !classes.contains(it.replaceFirst("::[^:]*$", ""));
  }

  /** The name of a new suite, without its number. */
  String stem() {
    return library.unit.replaceFirst("_library\\d*$", "_internal_library");
  }

  boolean owns(StoredLibrary stored) {
    return !includedBy(stored).isEmpty();
  }

  private List<ModuleSource> includedBy(StoredLibrary stored) {
    List<String> names =
        stored.includedSources().stream().map(it -> HeaderHosts.portable(it.toString())).toList();
    return library.own.stream()
        .flatMap(it -> it.sources().stream())
        .filter(it -> names.contains(HeaderHosts.portable(it.file().toString())))
        .toList();
  }

  /** Runs a committed suite, and adds rows for the functions that have changed. */
  LibraryReport judge(StoredLibrary stored) {
    return context.run(it -> run(stored.unit(), it, Optional.of(stored)), includedBy(stored));
  }

  /** Searches a batch for a new suite. */
  LibraryReport add(String unit, LibraryFile batch) {
    newSuites++;
    return context.run(it -> run(unit, it, Optional.empty()), batch.sources());
  }

  /** The batch with the most open targets in internal code, if these are worth their time. */
  Optional<LibraryFile> next() {
    if (!addsSuites || context.whole().cancelled() || !hasTime()) {
      return Optional.empty();
    }
    return library.own.stream()
        .filter(it -> it.language() == Language.CPP && !it.hasMain())
        .filter(it -> it.sources().stream().noneMatch(source -> opened.contains(pathOf(source))))
        .map(
            it ->
                Map.entry(
                    it,
                    it.measured()
                        .map(text -> openTargets(text.model(), this::isNewInternal))
                        .orElse(0)))
        .filter(it -> it.getValue() >= LEAST_TARGETS)
        .max(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey);
  }

  private boolean hasTime() {
    return context.hasDeadline()
        ? availableMillis() >= library.buildMillis() + LEAST_MILLIS
        : newSuites < MAX_NEW_SUITES;
  }

  /** It leaves the direct tests their share of a total budget. */
  private long availableMillis() {
    return context.remainingMillis()
        - (long) ((1 - Libraries.CPP_SHARE) * context.options().totalMillis().orElse(0));
  }

  private Path pathOf(ModuleSource source) {
    return context.root().resolve(source.file());
  }

  private boolean isNewInternal(MeasuredSource.Definition function) {
    return !opened.contains(Path.of(function.where().file()))
        && isInternal.test(function.qualifiedName());
  }

  private int openTargets(MeasuredSource.Model model, Predicate<MeasuredSource.Definition> counts) {
    Set<String> functions =
        model.functions().stream()
            .filter(counts)
            .map(MeasuredSource.Definition::name)
            .collect(Collectors.toSet());
    Ledger gap =
        Ledger.of(model, library.options.criterion(), functions)
            .without(credit.coverage().of(model));
    return gap.items().size() + gap.pairs().size();
  }

  /** Several objects have the functions of a header, which count once. */
  private int openTargets() {
    Set<SourceSpan> seen = new HashSet<>();
    return library
        .marks()
        .mapToInt(it -> openTargets(it.model(), function -> seen.add(function.where())))
        .sum();
  }

  private LibraryReport run(
      String unit, List<ModuleSource> included, Optional<StoredLibrary> stored) throws IOException {
    List<Path> paths = included.stream().map(this::pathOf).toList();
    opened.addAll(paths);
    List<LibraryFile> files = filesAround(included);
    opened.addAll(files.getFirst().headers());
    Budget time =
        context.time(Math.clamp(availableMillis(), 0, MOST_MILLIS + library.buildMillis()));
    int before = openTargets();
    CppLibrary inner =
        new CppLibrary(
            unit,
            files,
            Optional.empty(),
            new CppLibrary.Choices(
                Optional.of(library.exposed.after(paths)),
                library.choices.fixtures(),
                library.choices.tolerated(),
                stored.map(it -> it.build().framework()).or(library.choices::storedFramework),
                _ -> true,
                CppSurroundings.of(stored, context).withoutMain()),
            texts,
            context);
    LibraryReport report =
        new LibraryRun(inner, stored, 1)
            .run(
                new LibrarySeeds(inner, texts).after(credit.coverage(), rows, isInternal),
                () ->
                    context.hasDeadline()
                        ? Libraries.searchMillis(inner, LEAST_MILLIS, time)
                        : USUAL_MILLIS,
                credit,
                /* installs= */ false);
    return report.with(
        new LibraryReport.Internal(
            included.stream().map(it -> it.file().toString()).toList(), before - openTargets()));
  }

  /**
   * The files of the library, with the included sources first. If the batches have changed since a
   * suite was written, those that it includes in part are compiled again in two.
   */
  private List<LibraryFile> filesAround(List<ModuleSource> included) {
    List<LibraryFile> all = new ArrayList<>();
    int nextSlot = LibraryFile.endSlot(library.own);
    for (LibraryFile each : library.own) {
      Map<Boolean, List<ModuleSource>> parts =
          each.sources().stream().collect(Collectors.groupingBy(included::contains));
      if (parts.size() == 1) {
        all.add(each);
        continue;
      }
      for (List<ModuleSource> part : parts.values()) {
        all.addAll(new LibraryCompiler(context, Optional.empty()).all(part, nextSlot));
        nextSlot = Math.max(nextSlot, LibraryFile.endSlot(all));
      }
    }
    all.sort(Comparator.comparing(it -> !included.contains(it.source())));
    return all;
  }
}
