package org.farkas.app.project.library;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.app.committed.RecordFile;
import org.farkas.app.project.existing.HeaderHosts;
import org.farkas.app.project.module.LibraryCredit;
import org.farkas.app.project.sources.BuildTarget;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.app.run.StoredLibrary;
import org.farkas.base.Budget;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.job.project.ProjectOptions;
import org.farkas.library.api.ApiOperation;
import org.farkas.library.api.ApiParameter;
import org.farkas.library.engine.Externals;
import org.farkas.library.engine.LibraryProgram;
import org.farkas.model.Mutant;
import org.farkas.report.LibraryFunnel;
import org.farkas.report.LibraryReport;
import org.farkas.report.ModuleReport;
import org.farkas.rows.Step;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * Runs the libraries of a project. One that cannot be built only warns, unless it has a committed
 * suite, which then counts as not compared.
 */
@NullMarked
public final class Libraries {
  /** The share of a total budget for building and searching. */
  private static final double SHARE = 0.4;

  /** In C++, the searches of single functions add little, so they get only what a stall leaves. */
  static final double CPP_SHARE = 0.95;

  private static final String OF_PROGRAM = "_as_program_library";
  private static final long DEFAULT_MILLIS = 60_000;
  private static final long LEAST_COMPILE_MILLIS = 20_000;
  private static final long LEAST_PROGRAM_MILLIS = 6_000;
  private static final long LEAST_CPP_PROGRAM_MILLIS = 12_000;

  /** The builds of a C++ library take about four times as long as the reading of its files. */
  private static final double CPP_READING_SHARE = 0.2;

  /** After this share, no further file starts to join. */
  private static final double CPP_JOINING_SHARE = 0.4;

  private final LibraryContext context;
  private final LibraryOptions wishes;
  private final Set<String> taken;
  private final List<StoredLibrary> unjudged;
  private final List<InternalSuites> internals = new ArrayList<>();

  /** The files of the C++ suites so far, with those that have joined late. */
  private final List<LibraryFile> ofCppSuites = new ArrayList<>();

  private final Result result;
  private final Set<Language> storedLanguages;
  private final boolean addsLanguages;

  /**
   * The suites, and what they show.
   *
   * @param warnings one for each library that has got no search
   */
  public record Result(
      List<LibraryReport> reports,
      LibraryCredit credit,
      MeasuredFiles models,
      Map<Mutant, String> suitesOfSurvivors,
      List<String> warnings) {
    /** The reports with what the direct tests have killed since. */
    public List<LibraryReport> finalReports() {
      Map<String, Long> counts =
          credit.kills().killedDirectly().stream()
              .flatMap(it -> Stream.ofNullable(suitesOfSurvivors.get(it)))
              .collect(Collectors.groupingBy(it -> it, Collectors.counting()));
      return reports.stream()
          .map(it -> it.withDirectKills(counts.getOrDefault(it.suite(), 0L).intValue()))
          .toList();
    }
  }

  private Libraries(LibraryContext context, LibraryOptions wishes, boolean addsLanguages) {
    this.addsLanguages = addsLanguages;
    this.context = context;
    this.wishes = wishes;
    this.unjudged = new ArrayList<>(StoredLibrary.in(context.layout().resolve("")));
    this.storedLanguages =
        unjudged.stream().map(StoredLibrary::language).collect(Collectors.toSet());
    this.taken = new HashSet<>(context.sources().taken());
    this.result =
        new Result(
            new ArrayList<>(),
            LibraryCredit.empty(context.root()),
            new MeasuredFiles(),
            new HashMap<>(),
            new ArrayList<>());
    unjudged.forEach(it -> taken.add(it.unit()));
  }

  /**
   * Runs the committed suites, and adds tests.
   *
   * @param addsLanguages whether a language without a library suite gets one
   */
  public static Result run(LibraryContext context, LibraryOptions wishes, boolean addsLanguages) {
    long startMillis = context.whole().nowMillis();
    try {
      Libraries all = new Libraries(context, wishes, addsLanguages);
      String problem =
          all.attempt("the project", all::runAll).orElse("its files no longer make a library");
      all.unjudged.forEach(it -> all.notCompared(it, problem));
      return all.result;
    } finally {
      context.user().finished("library");
      DebugLog.log("the libraries took %d ms", context.whole().nowMillis() - startMillis);
    }
  }

  /** Returns why the work has failed. */
  private Optional<String> attempt(String subject, Runnable work) {
    try {
      work.run();
      return Optional.empty();
    } catch (DiagnosticException e) {
      String problem = context.layout().portable(e.diagnostic().message());
      if (!context.whole().cancelled()) {
        result.warnings.add(
            "warning: %s is not tested through its public interface: %s"
                .formatted(subject, problem));
        context.user().note(result.warnings.getLast());
      }
      return Optional.of(problem);
    } catch (RuntimeException | StackOverflowError e) {
      // The suites of the files do not depend on this stage.
      DebugLog.failure("the library search", e);
      context
          .user()
          .note("warning: the library search of %s failed: %s [step-failed]".formatted(subject, e));
      return Optional.of("an internal error");
    }
  }

  private void notCompared(StoredLibrary stored, String problem) {
    String reason =
        "%s; to start again, delete it and %s".formatted(problem, RecordFile.path(stored.unit()));
    result.reports.add(
        new LibraryReport(
            stored.file(),
            List.of(),
            0,
            List.of(ModuleReport.Change.notCompared(stored.unit(), stored.file(), reason)),
            "",
            LibraryFunnel.NONE,
            0,
            LibraryReport.Mutants.NONE,
            LibraryReport.Installed.NONE,
            LibraryReport.Internal.NONE));
  }

  /** Takes the files that the record of a suite names, and returns their paths. */
  static List<String> claim(StoredLibrary stored, LibraryContext context) {
    List<String> paths =
        stored.build().ownFiles(context.tests()).stream()
            .map(it -> ProjectLayout.TESTS + "/" + it)
            .toList();
    context.files().claim(paths);
    return paths;
  }

  static void discard(StoredLibrary stored, LibraryContext context) {
    claim(stored, context).forEach(context.files()::discard);
    context.files().discard(RecordFile.path(stored.unit()));
  }

  private static int slots(List<LibraryFile> files) {
    return files.stream()
        .flatMap(it -> it.compiled().marked().stream())
        .mapToInt(it -> it.marks().slots())
        .sum();
  }

  private void runAll() {
    ProjectOptions options = context.options();
    List<ModuleSource> ofC = context.candidates(Language.C);
    List<ModuleSource> ofCpp = context.candidates(Language.CPP);
    List<ModuleSource> candidates = Stream.concat(ofC.stream(), ofCpp.stream()).toList();
    long measuredC = ofC.stream().filter(context::isMeasured).count();
    boolean isMostlyCpp =
        !ofCpp.isEmpty() && ofCpp.stream().filter(context::isMeasured).count() >= measuredC;
    double share = isMostlyCpp ? CPP_SHARE : SHARE;
    long millis =
        options.totalMillis().isPresent()
            ? (long) (share * options.totalMillis().getAsLong())
            : DEFAULT_MILLIS;
    Budget time = context.time(millis);
    if (!context.isForThisMachine(candidates)) {
      if (isAsked() || context.sources().isTree()) {
        throw LibraryProgram.failure("it is built for another processor");
      }
      return;
    } else if (candidates.stream().noneMatch(context::isMeasured) && unjudged.isEmpty()) {
      return;
    }
    context.user().status("library", "testing through the public interface");
    long total = options.totalMillis().orElse(0);
    Optional<Budget> reading = limit(isMostlyCpp ? (long) (CPP_READING_SHARE * total) : millis);
    ArrivingFiles.Limits limits =
        new ArrivingFiles.Limits(
            reading.orElse(context.whole()),
            limit(isMostlyCpp ? (long) (CPP_JOINING_SHARE * total) : millis)
                .orElse(context.whole()));
    // C files that only serve the C++ code get the time that this leaves.
    boolean onlyServes = isMostlyCpp && measuredC == 0;
    List<LibraryFile> files =
        new ArrayList<>(onlyServes ? List.of() : new LibraryCompiler(context, reading).all(ofC, 0));
    int cSlots = LibraryFile.endSlot(files);
    List<LibraryFile> cppFiles = new ArrayList<>();
    ProjectTexts texts = new ProjectTexts(context);
    try (ArrivingFiles arriving = new ArrivingFiles(context, limits, cSlots)) {
      if (wants(Language.CPP) && ofCpp.stream().anyMatch(context::isMeasured)) {
        // Only the symbols of all files show which targets make one program.
        boolean opensEarly = reading.isPresent() && ofC.isEmpty() && isOneLibrary(ofCpp);
        attempt("the C++ code", () -> cppFiles.addAll(arriving.first(ofCpp, opensEarly)));
      }
      if (onlyServes) {
        try (ArrivingFiles serving =
            new ArrivingFiles(context, limits, LibraryFile.endSlot(cppFiles))) {
          files.addAll(serving.first(ofC, /* opensEarly= */ false));
        }
      }
      DebugLog.log("the libraries are compiled after %d ms", time.elapsedMillis());
      long left = Math.max(millis / 4, time.remainingMillis());
      ToDoubleFunction<List<LibraryFile>> part =
          group -> slots(group) / (double) Math.max(1, cSlots + slots(cppFiles));
      if (wants(Language.C)) {
        LibraryGroups.of(
                files.stream()
                    .filter(it -> !(it.hasMain() && context.isForCeedling(it.source())))
                    .toList(),
                context.sources().targets())
            .forEach(
                (target, group) ->
                    runOne(
                        new Group(target, group, List.of(), false, Optional.empty()),
                        texts,
                        left,
                        part.applyAsDouble(group)));
      }
      Optional<ArrivingFiles> late = Optional.of(arriving).filter(it -> !it.pending().isEmpty());
      LibraryGroups.of(cppFiles, context.sources().targets())
          .forEach(
              (target, group) ->
                  runOne(
                      new Group(
                          target, LibraryGroups.withNeeded(group, files), List.of(), false, late),
                      texts,
                      left,
                      part.applyAsDouble(group)));
    }
    internals.forEach(it -> attempt("the internal code", () -> runInternal(it)));
    List<LibraryFile> all = Stream.of(ofCppSuites, cppFiles, files).flatMap(List::stream).toList();
    int firstSlot = LibraryFile.endSlot(all);
    if (wants(Language.C)) {
      attempt("a program", () -> runPrograms(Language.C, ofC, files, firstSlot, texts));
    }
    if (wants(Language.CPP)) {
      attempt("a program", () -> runPrograms(Language.CPP, candidates, all, firstSlot, texts));
    }
  }

  /** The time for compiling. A committed suite needs all its files, so it has no such limit. */
  private Optional<Budget> limit(long millis) {
    return Optional.of(context.whole().slice(Math.max(millis, LEAST_COMPILE_MILLIS)))
        .filter(_ -> context.hasDeadline() && unjudged.isEmpty());
  }

  private boolean isOneLibrary(List<ModuleSource> sources) {
    List<BuildTarget> targets =
        sources.stream().map(context.sources().targets()).distinct().toList();
    return targets.size() == 1 && targets.getFirst().kind() == BuildTarget.Kind.LIBRARY;
  }

  /** The committed suites of a library's internal code, and then new ones while there is time. */
  private void runInternal(InternalSuites suites) {
    for (StoredLibrary each : unjudged.stream().filter(suites::owns).toList()) {
      unjudged.remove(each);
      attempt(each.unit(), () -> result.reports.add(suites.judge(each)))
          .ifPresent(problem -> notCompared(each, problem));
    }
    for (Optional<LibraryFile> next = suites.next(); next.isPresent(); next = suites.next()) {
      LibraryFile file = next.get();
      String unit = freeName(suites.stem());
      try {
        Optional.of(suites.add(unit, file))
            .filter(it -> !it.passed().isEmpty())
            .ifPresent(result.reports::add);
      } catch (DiagnosticException e) {
        // The direct tests of these files still follow.
        DebugLog.log("%s gets no tests: %s", unit, e.diagnostic().message());
      }
    }
  }

  /** Programs come after the libraries, and leave the direct searches their share of the time. */
  private void runPrograms(
      Language language,
      List<ModuleSource> sourcesOfLibraries,
      List<LibraryFile> ofLibraries,
      int firstSlot,
      ProjectTexts texts) {
    List<ModuleSource> sources = context.programs(language, sourcesOfLibraries);
    boolean hasSuite =
        unjudged.stream()
            .anyMatch(it -> it.language() == language && it.unit().contains(OF_PROGRAM));
    if (sources.isEmpty() || !(addsLanguages || hasSuite)) {
      return;
    }
    boolean isCpp = language == Language.CPP;
    long leastMillis = leastProgramMillis(language);
    long reserve = isCpp ? 0 : SearchRounds.reserveMillis(slots(ofLibraries));
    long left =
        context.hasDeadline()
            ? context.remainingMillis() - reserve
            : context.options().totalMillis().orElse(DEFAULT_MILLIS);
    if (!hasSuite && context.hasDeadline() && left < leastMillis) {
      throw noTimeForProgram();
    }
    Budget time = context.time(Math.max(leastMillis, (long) ((isCpp ? CPP_SHARE : SHARE) * left)));
    List<LibraryFile> files =
        new LibraryCompiler(
                context, Optional.of(time).filter(_ -> context.hasDeadline() && !hasSuite))
            .all(sources, firstSlot);
    long millis = Math.max(leastMillis / 2, time.remainingMillis());
    LibraryGroups.of(files, context.sources().targets())
        .forEach(
            (target, group) -> {
              group.sort(Comparator.comparing(it -> it.language() != language));
              List<LibraryFile> all = LibraryGroups.withNeeded(group, ofLibraries);
              if (group.stream().anyMatch(it -> it.hasMain() && it.language() == language)) {
                runOne(
                    new Group(
                        target,
                        group,
                        all.subList(group.size(), all.size()),
                        true,
                        Optional.empty()),
                    texts,
                    millis,
                    slots(group) / (double) Math.max(1, slots(files)));
              }
            });
  }

  private static long leastProgramMillis(Language language) {
    return language == Language.CPP ? LEAST_CPP_PROGRAM_MILLIS : LEAST_PROGRAM_MILLIS;
  }

  private static DiagnosticException noTimeForProgram() {
    return LibraryProgram.failure("no time is left; give it a larger --total-budget");
  }

  private boolean wants(Language language) {
    return addsLanguages || storedLanguages.contains(language);
  }

  private boolean isAsked() {
    return wishes.mode() == LibraryOptions.Mode.ON || !unjudged.isEmpty();
  }

  /**
   * The files of one suite.
   *
   * @param linked further files that it needs. They have a suite of their own.
   * @param isProgram whether it is a program beside the project's libraries
   * @param late has the files that are still being compiled
   */
  private record Group(
      String target,
      List<LibraryFile> own,
      List<LibraryFile> linked,
      boolean isProgram,
      Optional<ArrivingFiles> late) {}

  private void runOne(Group files, ProjectTexts texts, long allMillis, double part) {
    List<LibraryFile> group = files.own;
    long millis = (long) (part * allMillis);
    List<String> names =
        group.stream()
            .flatMap(it -> it.sources().stream())
            .map(it -> HeaderHosts.portable(it.file().toString()))
            .toList();
    Optional<StoredLibrary> stored =
        unjudged.stream()
            .filter(it -> it.language() == group.getFirst().language())
            .filter(it -> it.unit().contains(OF_PROGRAM) == files.isProgram)
            .filter(it -> it.includedSources().isEmpty())
            .filter(
                it ->
                    it.header().sources().stream()
                        .map(HeaderHosts::portable)
                        .anyMatch(names::contains))
            .findFirst();
    if (stored.isEmpty() && (slots(group) == 0 || !context.options().writesSuites())) {
      return;
    }
    stored.ifPresent(unjudged::remove);
    String unit = stored.map(StoredLibrary::unit).orElseGet(() -> newName(files));
    attempt(
            unit,
            () -> {
              if (files.isProgram
                  && stored.isEmpty()
                  && context.hasDeadline()
                  && context.remainingMillis() < leastProgramMillis(group.getFirst().language())) {
                throw noTimeForProgram();
              }
              Budget share = context.time(millis);
              OpenLibrary library =
                  context.run(
                      it ->
                          it.getFirst().language() == Language.C
                              ? new CLibrary(
                                  unit, it, choices(stored, files.linked), texts, context)
                              : new CppLibrary(
                                  unit, it, files.late, cppChoices(stored, files), texts, context),
                      group);
              if (stored.isPresent() || isWorthSearching(library)) {
                LibrarySeeds seeds = new LibrarySeeds(library, texts);
                List<List<Step>> early =
                    library instanceof CppLibrary cpp
                        ? context.run(it -> EarlySearch.untilComplete(it, seeds), cpp)
                        : List.of();
                LibraryRun run = context.run(it -> new LibraryRun(it, stored, part), library);
                LibraryReport report =
                    context.run(
                        it ->
                            run.run(
                                seeds.after(early),
                                () ->
                                    searchMillis(it, millis, share)
                                        - InternalSuites.reserveMillis(it, share),
                                result.credit,
                                wishes.installs() && !files.isProgram && !it.isOnlyProgram()),
                        library);
                result.reports.add(report);
                if (library.language == Language.CPP) {
                  ofCppSuites.addAll(library.own);
                }
                if (library instanceof CppLibrary cpp && InternalSuites.mayHaveAny(cpp)) {
                  boolean adds =
                      (stored.isEmpty() || wishes.mode() == LibraryOptions.Mode.ON)
                          && report.changes().isEmpty()
                          && context.options().writesSuites();
                  internals.add(
                      new InternalSuites(
                          cpp, run.scenarios().toList(), adds, texts, result.credit));
                }
                result.models.add(library);
                result
                    .credit
                    .kills()
                    .survivors()
                    .forEach(
                        it ->
                            result.suitesOfSurvivors.putIfAbsent(
                                it, result.reports.getLast().suite()));
              } else if (context.sources().isTree()) {
                throw LibraryProgram.failure("it has no public function that a test can call");
              }
            })
        .ifPresent(problem -> stored.ifPresent(it -> notCompared(it, problem)));
  }

  /** In C++, the builds before a search and its trial would overrun a total budget. */
  static long searchMillis(OpenLibrary library, long millis, Budget share) {
    library.trialCosts().ifPresent(it -> DebugLog.log("the trial is expected to take %s", it));
    return library
        .trialCosts()
        .map(it -> Math.max(millis / 8, share.remainingMillis() - it.fixedMillis()))
        .orElse(millis);
  }

  /** No committed test reaches a function without a stub, so a new suite may run it for real. */
  private CLibrary.Choices choices(Optional<StoredLibrary> stored, List<LibraryFile> linked) {
    Map<String, String> stubs =
        new TreeMap<>(stored.map(it -> it.terms().stubs()).orElse(Map.of()));
    if (context.options().writesSuites()) {
      stubs.values().removeIf(Externals.UNEXPECTED::equals);
    }
    return new CLibrary.Choices(
        fixturesIn(Language.C), wishes.tolerated(), stored.map(_ -> stubs), Set.of(), linked);
  }

  private CppLibrary.Choices cppChoices(Optional<StoredLibrary> stored, Group files) {
    CppSurroundings surroundings = CppSurroundings.of(stored, context);
    return new CppLibrary.Choices(
        Optional.of(CppHeaders.NONE).filter(_ -> files.isProgram),
        files.isProgram ? List.of() : fixturesIn(Language.CPP),
        wishes.tolerated(),
        stored.map(it -> it.build().framework()),
        _ -> true,
        files.isProgram ? surroundings.beside(files.linked) : surroundings);
  }

  private List<LibraryOptions.Fixture> fixturesIn(Language language) {
    return wishes.fixtures().stream()
        .filter(it -> it.file().toString().endsWith(".c") == (language == Language.C))
        .toList();
  }

  /** A single file needs a second suite only if its callers pass objects or callbacks. */
  private boolean isWorthSearching(OpenLibrary library) {
    return library.api().operations().stream()
            .anyMatch(
                it ->
                    it.purpose() == ApiOperation.Purpose.CALL
                        || it.purpose() == ApiOperation.Purpose.PROGRAM)
        && (context.sources().isTree()
            || isAsked()
            || library.api().has(ApiParameter.Role.OBJECT)
            || library.api().has(ApiParameter.Role.CALLBACK));
  }

  private String newName(Group files) {
    String target = files.target;
    List<LibraryFile> group = files.own;
    String plain =
        (group.size() == 1 && group.getFirst().sources().size() == 1) || !context.sources().isTree()
            ? group.getFirst().source().name()
            : "project";
    String stem =
        (target.isEmpty()
                ? plain
                : target.replaceFirst("^lib(.+?)\\.(so|l?a)\\b.*", "$1").replaceAll("\\W", "_"))
            + (files.isProgram ? OF_PROGRAM : "_library");
    return freeName(stem);
  }

  private String freeName(String stem) {
    return IntStream.iterate(1, i -> i + 1)
        .mapToObj(i -> i == 1 ? stem : stem + i)
        .filter(taken::add)
        .findFirst()
        .orElseThrow();
  }
}
