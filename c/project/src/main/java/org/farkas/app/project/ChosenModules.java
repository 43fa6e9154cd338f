package org.farkas.app.project;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.app.project.sources.ProjectSources;
import org.farkas.base.Budget;
import org.farkas.base.DiagnosticException;
import org.farkas.frontend.scan.IncludeGraph;
import org.farkas.job.UserInterface;
import org.farkas.job.output.OutputFolder;
import org.farkas.job.project.FileFilter;
import org.farkas.job.project.ProjectOptions;
import org.jspecify.annotations.NullMarked;

/**
 * The modules of a run: the sources in scope, or generated hosts for headers.
 *
 * @param sources all files of the project
 * @param own present if the project's own tests were measured
 */
@NullMarked
record ChosenModules(ProjectSources sources, List<ModuleSource> modules, Optional<OwnTests> own) {
  /**
   * Chooses them, and measures the project's own tests if the options ask for that.
   *
   * @throws DiagnosticException if there are none, or the output folder cannot be written
   */
  static ChosenModules of(
      CProject.Selection selection,
      ProjectInventory inventory,
      ProjectOptions options,
      UserInterface user,
      Budget whole) {
    OutputFolder out = new OutputFolder(options.out(), "", true);
    ProjectSources listed = inventory.sources;
    FileFilter filter = inventory.filter;
    List<Path> library = inventory.headerLibrary;
    boolean measures = options.existing().isPresent();
    if (measures ? !OwnTests.hasHeaders(listed, filter) : library.isEmpty()) {
      requireSources(listed.chosen(filter), listed, selection);
    }
    out.check();
    ProjectSources found = listed;
    Optional<OwnTests> own = Optional.empty();
    List<ModuleSource> chosen;
    if (measures) {
      own = Optional.of(OwnTests.measure(selection, inventory, options, user, whole));
      found = own.get().sources();
      chosen = own.get().modules();
    } else if (selection.needsHost()) {
      found = new ProjectSources(listed.root(), List.of());
      chosen = HeaderLibrary.host(found, listed.files().getFirst().file(), out);
    } else if (!library.isEmpty()) {
      chosen =
          Stream.concat(
                  HeaderLibrary.hosts(found, library, out).stream().map(inventory::asHost),
                  found.chosen(filter).stream())
              .toList();
    } else {
      chosen = found.chosen(filter);
    }
    requireSources(chosen, found, selection);
    filter
        .unusedIncludes(
            measures || !library.isEmpty()
                ? IncludeGraph.files(found.root())
                : found.files().stream().map(ModuleSource::file).toList())
        .forEach(user::note);
    return new ChosenModules(found, chosen, own);
  }

  static void requireSources(
      List<ModuleSource> chosen, ProjectSources found, CProject.Selection selection) {
    if (chosen.isEmpty()) {
      throw DiagnosticException.user(
          "no-sources",
          found.files().isEmpty()
              ? selection.path() + " has no C or C++ files"
              : "--include and --exclude leave none of the source files of " + selection.path(),
          found.files().isEmpty()
              ? "give a compile_commands.json, a folder with C or C++ files, or such a file;"
                  + " files in the folder of --out do not count"
              : "globs match paths from the project's root, such as "
                  + found.files().getFirst().file());
    }
  }
}
