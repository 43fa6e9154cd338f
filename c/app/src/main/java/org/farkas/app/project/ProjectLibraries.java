package org.farkas.app.project;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.farkas.app.project.library.Libraries;
import org.farkas.app.project.library.LibraryOptions;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.app.run.StoredLibrary;
import org.farkas.base.Budget;
import org.farkas.job.project.ProjectOptions;
import org.farkas.replay.trial.SuiteBuild;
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
      CProject project,
      List<ModuleSource> all,
      LibraryOptions wishes,
      ProjectOptions options,
      Budget whole) {
    if (wishes.mode() == LibraryOptions.Mode.OFF
        || (wishes.mode() == LibraryOptions.Mode.KEEP && builds(project).isEmpty())) {
      return Optional.empty();
    } else if (options.cluster().isPresent() || project.tree.isEmpty()) {
      project.user.note(
          "warning: library suites neither run nor count with --spark, or for a single file");
      return Optional.empty();
    }
    List<ModuleSource> files =
        all.stream()
            .filter(it -> Language.of(it.file()) == Language.C && project.inventory.isLinkable(it))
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
    Predicate<Path> measured =
        file -> {
          Path own = project.layout.relative(file);
          return project.filter.takes(own) || project.isOwnHeader(own);
        };
    return Optional.of(
        Libraries.run(
            new Libraries.Sources(
                files,
                project.inventory::targetOf,
                measured,
                all.stream().map(ModuleSource::name).collect(Collectors.toSet())),
            wishes,
            project.layout,
            options,
            project.optionsOf,
            project.files,
            project.user,
            whole));
  }
}
