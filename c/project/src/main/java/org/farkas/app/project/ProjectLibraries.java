package org.farkas.app.project;

import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.farkas.app.ScratchFolder;
import org.farkas.app.c.ClangEngine;
import org.farkas.app.project.buildsystem.TrialBuild;
import org.farkas.app.project.existing.HeaderHosts;
import org.farkas.app.project.library.Libraries;
import org.farkas.app.project.library.LibraryContext;
import org.farkas.app.project.library.LibraryOptions;
import org.farkas.app.project.module.ModuleOptions;
import org.farkas.app.project.sources.BuildTarget;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.app.run.StoredLibrary;
import org.farkas.base.Budget;
import org.farkas.base.DiagnosticException;
import org.farkas.job.project.ProjectOptions;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.report.LibraryReport;
import org.farkas.report.coverage.Printable;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/** Gives the files of a project to the library search. */
@NullMarked
final class ProjectLibraries {
  private ProjectLibraries() {}

  static List<SuiteBuild> builds(CProject project) {
    return StoredLibrary.in(project.layout.resolve("")).stream().map(StoredLibrary::build).toList();
  }

  /** Empty if the run has no library suites. */
  static Optional<Libraries.Result> run(
      CProject project, LibraryOptions wishes, ProjectOptions options, Budget whole) {
    Optional<LibraryAttempt> possible =
        Optional.of(project)
            .filter(_ -> wishes.mode() == LibraryOptions.Mode.AUTO && options.writesSuites())
            .map(
                it ->
                    LibraryAttempt.of(
                        it,
                        wishes.fixtures()
                            + " "
                            + wishes.tolerated()
                            + (wishes.installs() ? " install" : "")
                            + " "
                            + options.askedMillis()));
    Optional<LibraryAttempt> attempt = possible.filter(it -> !it.wasMade());
    boolean wanted =
        attempt.isPresent() || (wishes.mode() == LibraryOptions.Mode.ON && options.writesSuites());
    if (wishes.mode() == LibraryOptions.Mode.OFF || (builds(project).isEmpty() && !wanted)) {
      possible.stream().flatMap(LibraryAttempt::warnings).forEach(project.user::note);
      return Optional.empty();
    }
    project.chosen().forEach(CModule::expectReading);
    try (LibraryContext context = context(project, options, whole)) {
      Libraries.Result result = Libraries.run(context, wishes, wanted);
      attempt.filter(_ -> !whole.cancelled()).ifPresent(it -> it.remember(result.warnings()));
      return Optional.of(result).filter(it -> !it.reports().isEmpty());
    }
  }

  /**
   * The files of the project, the hosts of C++ headers, and the files that the user links them
   * with.
   */
  private static Map<Path, ModuleSource> linkable(CProject project) {
    Map<Path, ModuleSource> all = new LinkedHashMap<>();
    project.all.stream()
        .filter(it -> project.tree.isEmpty() || project.inventory.isLinkable(it))
        .forEach(it -> all.put(it.file(), it));
    if (project.tree.isPresent()) {
      all.keySet().removeAll(unusedCopies(project, all.values()));
    }
    project.chosen.stream()
        .filter(it -> HeaderHosts.isHost(it.file()) && Language.of(it.file()) == Language.CPP)
        .forEach(it -> all.put(it.file(), it));
    for (ModuleSource each : List.copyOf(all.values())) {
      new ModuleRequest(project, each, project.optionsOf.apply(project.root().resolve(each.file())))
          .namedOthers()
          .forEach(it -> all.putIfAbsent(it, new ModuleSource("", it, each.validFlags())));
    }
    return all;
  }

  /** The files of a committed suite and the chosen ones count as used. */
  private static List<Path> unusedCopies(CProject project, Collection<ModuleSource> sources) {
    Set<Path> kept = project.chosen.stream().map(ModuleSource::file).collect(Collectors.toSet());
    StoredLibrary.in(project.layout.resolve(""))
        .forEach(it -> it.header().sources().stream().map(Path::of).forEach(kept::add));
    List<Path> copies =
        sources.stream()
            .filter(it -> project.inventory.targetOf(it).equals(BuildTarget.UNKNOWN))
            .filter(
                it ->
                    project.inventory.isBundled(project.root().resolve(it.file()))
                        && !kept.contains(it.file()))
            .map(ModuleSource::file)
            .toList();
    sources.stream().map(ModuleSource::file).filter(it -> !copies.contains(it)).forEach(kept::add);
    Set<Path> used = UsedCopies.among(copies, kept, project.root());
    return copies.stream().filter(it -> !used.contains(it)).toList();
  }

  static LibraryContext context(CProject project, ProjectOptions options, Budget whole) {

    Supplier<List<ModuleSource>> files =
        () ->
            linkable(project).values().stream()
                .map(
                    it ->
                        new ModuleSource(
                            it.name(),
                            it.file(),
                            ModuleRequest.joined(
                                it.validFlags(),
                                project
                                    .optionsOf
                                    .apply(project.root().resolve(it.file()))
                                    .general()
                                    .source()
                                    .clangFlags(),
                                it.file(),
                                project.root())))
                .toList();
    Set<Path> chosen = project.chosen.stream().map(ModuleSource::file).collect(Collectors.toSet());
    Predicate<Path> measured =
        file -> {
          Path own = project.layout.relative(file);
          return project.filter.takes(own) || project.isOwnHeader(own) || chosen.contains(own);
        };
    Map<Path, ModuleOptions> known = new ConcurrentHashMap<>();
    return new LibraryContext(
        new LibraryContext.Sources(
            files,
            project.inventory::targetOf,
            measured,
            it -> project.inventory.isBundled(it) && !measured.test(it),
            project.all.stream().map(ModuleSource::name).collect(Collectors.toSet()),
            project.tree.isPresent(),
            it -> open(project, linkable(project).getOrDefault(it.file(), it)),
            project.linked.readings,
            new TrialBuild.Setup(
                project.root(),
                project.inventory.build().origin(),
                project.inventory.selection.build(),
                project.all.stream().map(it -> project.root().resolve(it.file())).toList())),
        project.layout,
        options,
        it -> known.computeIfAbsent(it, project.optionsOf),
        project.files,
        project.user,
        whole,
        whole.nowMillis(),
        ScratchFolder.create());
  }

  private static ClangEngine open(CProject project, ModuleSource source) {
    ModuleOptions options = project.optionsOf.apply(project.root().resolve(source.file()));
    return project
        .linked
        .open(new ModuleRequest(project, source, options).program(), options)
        .engine();
  }

  /** Why rows that the user wants in the project are not there, or have not run. */
  static List<DiagnosticException> installErrors(
      LibraryOptions wishes, ProjectOptions options, List<LibraryReport> reports) {
    List<LibraryReport.Installed> all =
        reports.stream().map(LibraryReport::installed).filter(it -> !it.file().isEmpty()).toList();
    if (wishes.installs() && options.writesSuites() && all.isEmpty()) {
      return List.of(
          DiagnosticException.user(
              "install-failed",
              "nothing is installed, because the project has no library that a test can call",
              "use the suites in the output folder, and pass --forget install"));
    }
    return all.stream()
        .filter(it -> !it.problem().isEmpty())
        .map(
            it ->
                DiagnosticException.user(
                    "install-failed",
                    Printable.line("%s: %s".formatted(it.file(), it.problem())),
                    "the project's files are as before; --verbose shows the builds"))
        .toList();
  }
}
