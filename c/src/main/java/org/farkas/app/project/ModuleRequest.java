package org.farkas.app.project;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.farkas.app.FlagPaths;
import org.farkas.app.SourceRequest;
import org.farkas.app.project.callees.LinkWrappers;
import org.farkas.app.project.module.ModuleOptions;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.app.project.sources.ProjectSources;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.app.project.store.StoredEntries;
import org.farkas.base.ProjectFiles;
import org.farkas.source.Language;
import org.jspecify.annotations.NullMarked;

/** How to read a module: the flags and files of the project, together with those of the user. */
@NullMarked
record ModuleRequest(CProject project, ModuleSource source, ModuleOptions options) {
  /** The program, with the paths and flags that a user would type in the working folder. */
  SourceRequest fromHere() {
    Path here = ProjectFiles.real(Path.of(""));
    UnaryOperator<Path> typed = file -> here.relativize(project.layout.root().resolve(file));
    ReadTask program = project.linked.link(program(), options);
    return options
        .general()
        .source()
        .withFiles(typed.apply(source.file()), program.linked().stream().map(typed).toList())
        .withFlags(FlagPaths.rebased(program.flags(), project.layout.root(), here));
  }

  /** The module with the user's flags. */
  ModuleSource withFlags() {
    List<String> flags = new ArrayList<>(source.flags());
    flags.addAll(
        ProjectSources.portable(
            options.general().source().clangFlags().stream()
                .filter(Language.of(source.file())::takesFlag)
                .toList(),
            ProjectFiles.real(Path.of("")),
            project.layout.root()));
    return new ModuleSource(source.name(), source.suite(), source.file(), flags);
  }

  /** The files that the user links it with, from the root. */
  List<Path> namedOthers() {
    return options.general().source().others().stream()
        .map(each -> project.layout.relative(ProjectFiles.real(each)))
        .toList();
  }

  /** The module with all its flags, and the files that the user links it with. */
  ReadTask program() {
    List<String> others =
        namedOthers().stream()
            .filter(
                each ->
                    Language.of(source.file()) == Language.CPP || Language.of(each) == Language.C)
            .filter(each -> !each.equals(source.file()))
            .distinct()
            .map(Path::toString)
            .toList();
    Path folder = project.layout.resolve(ProjectLayout.module(source.name()));
    return new ReadTask(
        project.layout.root().toString(),
        source.name(),
        source.suite(),
        source.file().toString(),
        withFlags().flags(),
        others,
        LinkWrappers.NONE,
        StoredEntries.in(folder),
        StubFallback.stored(folder));
  }
}
