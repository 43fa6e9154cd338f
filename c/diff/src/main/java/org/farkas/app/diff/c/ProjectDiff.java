package org.farkas.app.diff.c;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.diff.DiffJob;
import org.farkas.app.project.CProject;
import org.farkas.app.project.buildsystem.BuildChoices;
import org.farkas.app.project.kept.CommittedScenarios;
import org.farkas.app.project.module.ModuleOptions;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.app.project.sources.ProjectSources;
import org.farkas.base.Background;
import org.farkas.base.Budget;
import org.farkas.frontend.clang.lowering.Demangler;
import org.farkas.job.project.ProjectOptions;
import org.farkas.report.DiffReport.Compared;
import org.farkas.report.DiffReport.Place;
import org.farkas.source.language.FileKind;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/** Compares two versions of a C or C++ project: first the changed files, and then their callers. */
@NullMarked
public final class ProjectDiff {

  final DiffJob job;
  final ProjectVersion before;
  final ProjectVersion after;
  final AffectedFiles files;
  final DifferenceTests tests;
  final BuildChanges build;
  final CommittedScenarios committed;
  final LibraryDiff library;

  /** The symbols that are proved the same. */
  final Set<String> same = ConcurrentHashMap.newKeySet();

  /** The symbols of the functions that modules have matched. */
  final Set<String> paired = ConcurrentHashMap.newKeySet();

  /** The functions with a renumbered enumeration that no header names. */
  final Set<String> renumbered = ConcurrentHashMap.newKeySet();

  /** The functions of headers that a module has taken. */
  final Set<List<Object>> claimed = new HashSet<>();

  private ProjectDiff(
      DiffJob job, CProject old, CProject current, Path suites, boolean withLibrary) {
    this.job = job;
    this.before = new ProjectVersion(old, job);
    this.after = new ProjectVersion(current, job);
    this.tests = new DifferenceTests(job, current.root());
    addDeletedFiles();
    this.files = new AffectedFiles(job, before, after);
    this.build = new BuildChanges(job, before, after, files);
    this.committed = CommittedScenarios.in(suites);
    this.library = new LibraryDiff(this, withLibrary);
  }

  /**
   * Asks both builds, and compares.
   *
   * @param committed the output folder of the suites
   * @param options gives those of the run for an output folder
   */
  public static void run(
      DiffJob job,
      Path committed,
      CProject.Selection selection,
      Function<Path, ProjectOptions> options,
      Function<Path, ModuleOptions> modules,
      boolean withLibrary) {
    Path out = job.out.path().resolve(DiffJob.EVIDENCE);
    OldBuild build = new OldBuild(job, selection);
    try (Background<CProject> old =
            Background.start(
                "old build",
                () ->
                    new CProject(
                        build.old(),
                        options.apply(job.versions.old(out)),
                        file -> build.relocated(modules.apply(job.versions.current(file))),
                        build.quiet(),
                        job.whole));
        CProject current =
            new CProject(build.current(), options.apply(out), modules, job.user, job.whole);
        CProject earlier = old.result()) {
      new ProjectDiff(job, earlier, current, committed, withLibrary)
          .compare(selection.includes().isEmpty() && !selection.isOneFile());
    }
  }

  /**
   * A compilation database of the work tree lacks them. They get the flags of a file beside them.
   */
  private void addDeletedFiles() {
    for (Path file : job.changed) {
      if (!Files.exists(file)
          && FileKind.SOURCE.has(file)
          && !before.sources.containsKey(file)
          && after.project.counts(file)) {
        after.inScope.stream()
            .sorted()
            .filter(
                it ->
                    it.resolveSibling("").equals(file.resolveSibling(""))
                        && Language.of(it) == Language.of(file))
            .findFirst()
            .filter(_ -> !BuildChoices.databases(job.root).isEmpty())
            .ifPresent(
                it -> {
                  before.sources.put(
                      file,
                      new ModuleSource(
                          ProjectSources.identifier(file.getFileName()),
                          after.project.root().relativize(file),
                          after.source(it).flags()));
                  before.inScope.add(file);
                });
      }
    }
  }

  private void compare(boolean wholeProject) {
    long start = job.whole.nowMillis();
    exported(before, after, it -> job.add(Compared.removed(it)));
    exported(after, before, job::added);
    Set<String> stems = job.changed.stream().map(ProjectDiff::stem).collect(Collectors.toSet());
    List<Path> modules =
        after.compiled.keySet().stream()
            .filter(after.inScope::contains)
            .sorted(
                Comparator.comparing((Path it) -> !job.changed.contains(it))
                    .thenComparing(it -> !stems.contains(stem(it))))
            .toList();
    Set<Path> unread = new HashSet<>(job.changed);
    List<ModuleDiff> callers = new ArrayList<>();
    for (Path file : modules) {
      boolean first = unread.removeAll(Set.copyOf(after.code(file).bitcode().files()));
      long waiting = modules.stream().filter(unread::contains).count();
      for (Path old : predecessors(file)) {
        ModuleDiff module = new ModuleDiff(this, old, file);
        if (first || module.hasOwnChanges()) {
          job.attempt(
              job.root.relativize(file).toString(), () -> module.run(job.leavingTimeFor(waiting)));
        } else {
          callers.add(module);
        }
      }
    }
    Budget rest = job.forCallers(start);
    for (ModuleDiff each : callers) {
      if (each.callsChangedCode()) {
        job.attempt(job.root.relativize(each.file).toString(), () -> each.run(rest));
      }
    }
    library.reportRest();
    if (!job.whole.cancelled()) {
      List<Path> touched =
          files.touched.stream()
              .filter(it -> before.inScope.contains(it) || after.inScope.contains(it))
              .toList();
      new DeclarationChanges(this, touched).report();
      new UnreadLines(this, touched).report(wholeProject);
      new LinkChanges(this).report(touched);
      build.report(wholeProject);
    }
  }

  /**
   * Whether only one function or variable has changed, apart from those that are proved the same.
   */
  boolean hasOneEdit() {
    return files.edited.stream().filter(it -> !same.contains(it)).count() == 1;
  }

  private static String stem(Path file) {
    return String.valueOf(file.getFileName()).replaceFirst("\\.\\w+$", "");
  }

  /** The file itself, and those from which it has taken functions. */
  private List<Path> predecessors(Path file) {
    return Stream.concat(
            Stream.of(file).filter(before.compiled::containsKey),
            after.code(file).exportedFunctions().stream()
                .filter(it -> !before.exporters(it).contains(file))
                .flatMap(it -> left(before, after, it).stream()))
        .distinct()
        .toList();
  }

  /** The files that define a symbol in one version, and not in the other. */
  private static List<Path> left(ProjectVersion own, ProjectVersion other, String symbol) {
    return own.exporters(symbol).stream()
        .filter(it -> !other.exporters(symbol).contains(it))
        .toList();
  }

  /** Whether a function is in another file in the other version. */
  static boolean hasMoved(ProjectVersion own, ProjectVersion other, String symbol) {
    return !left(/* own= */ other, /* other= */ own, symbol).isEmpty()
        || other.compiled.values().stream()
            .anyMatch(it -> !it.exports(symbol) && it.definitions().containsKey(symbol));
  }

  /**
   * The public functions of the files that only one version has. After a failed build, a file must
   * be absent to count.
   */
  private void exported(ProjectVersion own, ProjectVersion other, Consumer<Place> action) {
    boolean guessed =
        Stream.of(own, other).anyMatch(it -> it.project.build().problem().isPresent());
    own.compiled.forEach(
        (file, code) -> {
          boolean inBoth = Files.exists(file) && Files.exists(job.versions.old(file));
          if (own.inScope.contains(file)
              && !other.sources.containsKey(file)
              && !(guessed && inBoth)) {
            code.exportedFunctions().stream()
                .filter(it -> !hasMoved(own, other, it))
                .forEach(it -> action.accept(place(code, file, it)));
          }
        });
  }

  Place place(FileCode code, Path file, String symbol) {
    return job.place(
        Demangler.readable(symbol.replace(code.input().prefix(), "")).replace("[abi:cxx11]", ""),
        file,
        Optional.ofNullable(code.definitions().get(symbol)).map(it -> it.where().line()).orElse(0));
  }
}
