package org.farkas.app.project.library;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.farkas.app.ScratchFolder;
import org.farkas.app.committed.RecordFile;
import org.farkas.app.project.module.ModuleOptions;
import org.farkas.app.project.sources.BuildTarget;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.app.run.StoredLibrary;
import org.farkas.base.Budget;
import org.farkas.base.DiagnosticException;
import org.farkas.job.UserInterface;
import org.farkas.job.existing.Measurement;
import org.farkas.job.output.EditableFiles;
import org.farkas.job.project.ProjectOptions;
import org.farkas.library.engine.LibraryProgram;
import org.farkas.report.LibraryReport;
import org.farkas.report.ModuleReport;
import org.jspecify.annotations.NullMarked;

/**
 * Runs the libraries of a project. One that cannot be built only warns, unless it has a committed
 * suite, which then counts as not compared.
 */
@NullMarked
public final class Libraries {
  /** The share of a total budget for building and searching. */
  private static final double SHARE = 0.3;

  private static final long DEFAULT_MILLIS = 60_000;

  private final LibraryContext context;
  private final Sources sources;
  private final List<LibraryOptions.Fixture> fixtures;
  private final List<StoredLibrary> unjudged;
  private final Result result;

  /**
   * The C files of a project that may be linked, with all their flags.
   *
   * @param measured whether a file with an absolute path is in scope
   * @param taken the names of the project's modules and their suites
   */
  public record Sources(
      List<ModuleSource> files,
      Function<ModuleSource, BuildTarget> targets,
      Predicate<Path> measured,
      Set<String> taken) {}

  /** The suites, and what their passing tests cover. */
  public record Result(List<LibraryReport> reports, Measurement coverage) {}

  private Libraries(
      LibraryContext context, Sources sources, List<LibraryOptions.Fixture> fixtures) {
    this.context = context;
    this.sources = sources;
    this.fixtures = fixtures;
    this.unjudged = new ArrayList<>(StoredLibrary.in(context.layout().resolve("")));
    this.result = new Result(new ArrayList<>(), new Measurement(context.root()));
  }

  public static Result run(
      Sources sources,
      LibraryOptions wishes,
      ProjectLayout layout,
      ProjectOptions options,
      Function<Path, ModuleOptions> optionsOf,
      EditableFiles files,
      UserInterface user,
      Budget whole) {
    Map<Path, ModuleOptions> known = new ConcurrentHashMap<>();
    try (ScratchFolder scratch = ScratchFolder.create()) {
      Libraries all =
          new Libraries(
              new LibraryContext(
                  layout,
                  options,
                  it -> known.computeIfAbsent(it, optionsOf),
                  files,
                  user,
                  whole,
                  scratch.path()),
              sources,
              wishes.fixtures());
      user.status("library", "testing through the public interface");
      String problem =
          all.attempt("the project", all::runAll).orElse("its files no longer make a library");
      all.unjudged.forEach(it -> all.notCompared(it, problem));
      return all.result;
    } finally {
      user.finished("library");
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
        context
            .user()
            .note(
                "warning: %s is not tested through its public interface: %s"
                    .formatted(subject, problem));
      }
      return Optional.of(problem);
    }
  }

  private void notCompared(StoredLibrary stored, String problem) {
    String reason =
        "%s; to start again, delete it and %s".formatted(problem, RecordFile.path(stored.unit()));
    result.reports.add(
        new LibraryReport(
            stored.file(),
            List.of(),
            List.of(ModuleReport.Change.notCompared(stored.unit(), stored.file(), reason)),
            ""));
  }

  static void discard(StoredLibrary stored, LibraryContext context) {
    stored
        .build()
        .ownParts()
        .forEach(it -> context.files().discard(ProjectLayout.TESTS + "/" + it.source()));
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
    long millis =
        options.totalMillis().isPresent()
            ? (long) (SHARE * options.totalMillis().getAsLong())
            : DEFAULT_MILLIS;
    Budget time =
        options.deterministic() ? context.whole().ofWork(millis) : context.whole().slice(millis);
    List<ModuleSource> candidates = LibraryGroups.candidates(sources.files, sources.targets);
    if (candidates.stream()
        .map(it -> LibraryFile.flags(it, context))
        .anyMatch(
            it ->
                it.target().isPresent()
                    || it.toolchain().cross()
                    || it.original().contains("-m32"))) {
      throw LibraryProgram.failure("it is built for another processor");
    }
    List<LibraryFile> files = LibraryFile.of(candidates, sources.measured, context);
    ProjectTexts texts = new ProjectTexts(context.root(), context.layout().resolve(""));
    Set<String> taken = new HashSet<>(sources.taken);
    unjudged.forEach(it -> taken.add(it.unit()));
    long left = Math.max(millis / 3, time.remainingMillis());
    LibraryGroups.of(files, sources.targets)
        .forEach(
            (target, group) -> {
              Optional<StoredLibrary> stored =
                  unjudged.stream()
                      .filter(
                          it ->
                              group.stream()
                                  .anyMatch(
                                      file ->
                                          it.header()
                                              .sources()
                                              .contains(file.source().file().toString())))
                      .findFirst();
              if (stored.isEmpty() && (slots(group) == 0 || !options.writesSuites())) {
                return;
              }
              stored.ifPresent(unjudged::remove);
              String stem =
                  (target.isEmpty()
                          ? (group.size() == 1 ? group.getFirst().source().name() : "project")
                          : target
                              .replaceFirst("^lib(.+?)\\.(so|l?a)\\b.*", "$1")
                              .replaceAll("\\W", "_"))
                      + "_library";
              String unit =
                  stored
                      .map(StoredLibrary::unit)
                      .orElseGet(
                          () ->
                              IntStream.iterate(1, i -> i + 1)
                                  .mapToObj(i -> i == 1 ? stem : stem + i)
                                  .filter(taken::add)
                                  .findFirst()
                                  .orElseThrow());
              attempt(
                      unit,
                      () ->
                          result.reports.add(
                              context.run(
                                  own -> {
                                    OpenLibrary library =
                                        new OpenLibrary(unit, own, fixtures, texts, context);
                                    return new LibraryRun(library, stored)
                                        .run(
                                            new LibrarySeeds(library, texts),
                                            left * slots(own) / Math.max(1, slots(files)),
                                            result.coverage);
                                  },
                                  group)))
                  .ifPresent(problem -> stored.ifPresent(it -> notCompared(it, problem)));
            });
  }
}
