package org.farkas.app.diff.c;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.app.SourceRequest;
import org.farkas.app.diff.DiffJob;
import org.farkas.app.existing.TreeCopy;
import org.farkas.app.project.CProject;
import org.farkas.app.project.buildsystem.BuildChoices;
import org.farkas.app.project.module.ModuleOptions;
import org.farkas.app.project.sources.ProjectSources;
import org.farkas.base.Budget;
import org.farkas.base.OwnedFiles;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.frontend.clang.driver.FlagPaths;
import org.farkas.job.ExitStatus;
import org.farkas.job.UserInterface;
import org.farkas.report.Report;
import org.farkas.schedule.Progress;
import org.jspecify.annotations.NullMarked;

/** Lets the options and the compilation database of the work tree describe the old version. */
@NullMarked
record OldBuild(DiffJob job, CProject.Selection given) {
  /** The work tree without the old version, which may be a folder in it. */
  CProject.Selection current() {
    Stream<String> old =
        job.versions.folder.stream()
            .filter(it -> it.startsWith(job.root) && !it.equals(job.root))
            .map(it -> job.root.relativize(it) + "/**");
    return with(given.path(), Stream.concat(given.excludes().stream(), old).toList());
  }

  CProject.Selection old() {
    Path path = ProjectFiles.real(given.path());
    (Files.isDirectory(path)
            ? BuildChoices.databases(path).stream().limit(1)
            : Stream.of(path).filter(ProjectSources::isDatabase))
        .forEach(this::relocate);
    return with(job.versions.old(path), given.excludes());
  }

  private CProject.Selection with(Path path, List<String> excludes) {
    return new CProject.Selection(
        path, given.includes(), excludes, given.also(), given.build(), given.callees(), List.of());
  }

  private void relocate(Path database) {
    Path real = ProjectFiles.real(database);
    Path copy = job.versions.old(database);
    copyIfMissing(real.resolveSibling(""));
    RecordJson.tree(real).findValuesAsText("directory").stream()
        .distinct()
        .map(it -> ProjectFiles.real(real.resolveSibling(it)))
        .filter(it -> it.startsWith(job.versions.top) && Files.isDirectory(it) && isInBuild(it))
        .forEach(this::copyIfMissing);
    String text =
        job.versions.relocated(
            ProjectFiles.text(Files.exists(copy) ? copy : database, StandardCharsets.UTF_8));
    try {
      redirectLinks(copy.resolveSibling(""));
      OwnedFiles.in(copy.resolveSibling(""), OwnedFiles.Evidence.NONE)
          .write(String.valueOf(copy.getFileName()), text.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    job.changed.stream()
        .filter(
            it ->
                it.toString()
                    .matches(".*(CMakeLists\\.txt|meson\\.build|Makefile|\\.(cmake|mk|am|ac|in))"))
        .findFirst()
        .ifPresent(
            it ->
                job.user.note(
                    "warning: %s has changed, but both versions get the flags of %s; pass --build to ask each build"
                        .formatted(job.root.relativize(it), job.root.relativize(database))));
  }

  /** A link that leads out of the old version must lead to the copy of its target instead. */
  private void redirectLinks(Path folder) throws IOException {
    for (Path each :
        Stream.iterate(folder, Objects::nonNull, Path::getParent).toList().reversed()) {
      Path target = ProjectFiles.real(each);
      if (Files.isSymbolicLink(each)
          && OwnedFiles.isTemporary(each)
          && !OwnedFiles.isTemporary(target)) {
        OwnedFiles.remove(each);
        Files.createSymbolicLink(each, job.versions.old(target));
      }
    }
  }

  /** The old version lacks build folders, but a database needs their generated headers. */
  private void copyIfMissing(Path folder) {
    Path parent = folder.resolveSibling("");
    if (Files.exists(job.versions.old(folder))) {
      return;
    }
    if (parent.startsWith(job.versions.top)
        && !Files.exists(job.versions.old(parent))
        && isInBuild(parent)) {
      copyIfMissing(parent);
    } else {
      TreeCopy.copy(folder, job.versions.old(folder), Set.of(job.out.path()));
    }
  }

  private static boolean isInBuild(Path folder) {
    return Stream.iterate(folder, Objects::nonNull, Path::getParent).anyMatch(TreeCopy::isOutput);
  }

  ModuleOptions relocated(ModuleOptions options) {
    SourceRequest request = options.general().source();
    return options.with(
        request
            .withFlags(
                FlagPaths.absolute(request.clangFlags(), ProjectFiles.real(Path.of(""))).stream()
                    .map(job.versions::relocated)
                    .toList())
            .withFiles(
                request.file(),
                request.others().stream()
                    .map(it -> Path.of(job.versions.relocated(ProjectFiles.real(it).toString())))
                    .toList()));
  }

  /** Passes on only warnings, because the work tree gives the same notes. */
  UserInterface quiet() {
    return new UserInterface() {
      @Override
      public Progress progress(String unit, Budget budget) {
        return Progress.NONE;
      }

      @Override
      public void status(String unit, String text) {}

      @Override
      public void unitDone(Report report, List<Path> written) {}

      @Override
      public ExitStatus failed(String unit, Throwable failure) {
        return job.user.failed(unit, failure);
      }

      @Override
      public void note(String text) {
        if (text.startsWith("warning: ")) {
          job.user.note(job.versions.shown(text).replaceFirst(": ", ": in the old version, "));
        }
      }
    };
  }
}
