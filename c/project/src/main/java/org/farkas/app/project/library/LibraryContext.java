package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.farkas.app.ScratchFolder;
import org.farkas.app.c.ClangEngine;
import org.farkas.app.project.buildsystem.TrialBuild;
import org.farkas.app.project.module.ModuleOptions;
import org.farkas.app.project.sources.BuildTarget;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.base.Budget;
import org.farkas.base.Parallel;
import org.farkas.job.UserInterface;
import org.farkas.job.output.EditableFiles;
import org.farkas.job.project.ProjectOptions;
import org.farkas.library.engine.LibraryProgram;
import org.farkas.replay.build.NativeBuild;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/** What all libraries of a run share. */
@NullMarked
public record LibraryContext(
    Sources sources,
    ProjectLayout layout,
    ProjectOptions options,
    Function<Path, ModuleOptions> optionsOf,
    EditableFiles files,
    UserInterface user,
    Budget whole,
    long startMillis,
    ScratchFolder folder)
    implements AutoCloseable {
  /**
   * The files of a project that may be linked, with all their flags.
   *
   * @param measured whether a file with an absolute path is in scope
   * @param isBundled whether it belongs to a copy of another project
   * @param taken the names of the project's modules and their suites
   * @param isTree false if the user names a single file
   * @param engines opens a file for the solvers
   * @param readings takes what the searches of functions need not read again
   */
  public record Sources(
      Supplier<List<ModuleSource>> files,
      Function<ModuleSource, BuildTarget> targets,
      Predicate<Path> measured,
      Predicate<Path> isBundled,
      Set<String> taken,
      boolean isTree,
      Function<ModuleSource, ClangEngine> engines,
      SharedReadings readings,
      TrialBuild.Setup build) {}

  @Override
  public void close() {
    folder.close();
  }

  Budget time(long millis) {
    return options.deterministic() ? whole.ofWork(millis) : whole.slice(millis);
  }

  /** Whether there is a total budget in real time. */
  boolean hasDeadline() {
    return options.totalMillis().isPresent() && !options.deterministic();
  }

  /** What is left of that budget. */
  long remainingMillis() {
    return options.totalMillis().orElse(Long.MAX_VALUE) - (whole.nowMillis() - startMillis);
  }

  Path scratch() {
    return folder.path();
  }

  /**
   * Ceedling compiles the sources of a Unity suite with its own flags, and leaves out a file with
   * main().
   */
  boolean isForCeedling(ModuleSource source) {
    return of(source).general().format().filter(it -> it.name().equals("unity")).isPresent();
  }

  List<ModuleSource> candidates(Language language) {
    return LibraryGroups.candidates(
        sources.files.get().stream().filter(it -> Language.of(it.file()) == language).toList(),
        sources.targets,
        this::isMeasured);
  }

  /**
   * The files of the programs that the project delivers beside some libraries. A C++ program may
   * have C files too.
   */
  List<ModuleSource> programs(Language language, List<ModuleSource> ofLibraries) {
    List<ModuleSource> all =
        sources.files.get().stream()
            .filter(
                it ->
                    (language == Language.CPP || Language.of(it.file()) == Language.C)
                        && !ofLibraries.contains(it)
                        && !isForCeedling(it))
            .filter(it -> sources.targets.apply(it).kind() == BuildTarget.Kind.PROGRAM)
            .toList();
    Set<BuildTarget> wanted =
        all.stream()
            .filter(it -> isMeasured(it) && Language.of(it.file()) == language)
            .map(sources.targets)
            .collect(Collectors.toSet());
    return all.stream().filter(it -> wanted.contains(sources.targets.apply(it))).toList();
  }

  boolean isForThisMachine(List<ModuleSource> all) {
    return all.stream()
        .map(it -> LibraryFile.flags(it, this))
        .noneMatch(
            it ->
                it.target().isPresent()
                    || it.toolchain().cross()
                    || it.original().contains("-m32"));
  }

  boolean isMeasured(ModuleSource source) {
    return sources.measured.test(root().resolve(source.file()));
  }

  /** Work in the scratch folder. */
  interface Task<T, R> {
    R run(T input) throws IOException;
  }

  Path root() {
    return layout.root();
  }

  Path tests() {
    return layout.resolve(ProjectLayout.TESTS);
  }

  Path newFolder() throws IOException {
    return Files.createTempDirectory(scratch(), "library");
  }

  ModuleOptions of(ModuleSource source) {
    return optionsOf.apply(root().resolve(source.file()));
  }

  /** Runs a task for each input, on all processors. */
  <T, R> List<R> map(List<T> inputs, Task<T, R> task) {
    return Parallel.map(inputs, options.cores(), it -> run(task, it));
  }

  <T, R> R run(Task<T, R> task, T input) {
    try {
      if (whole.cancelled()) {
        throw LibraryProgram.failure("the run was interrupted");
      }
      return task.run(input);
    } catch (IOException e) {
      throw NativeBuild.scratchFailure(scratch(), e);
    }
  }
}
