package org.farkas.upgrade.c;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.app.project.build.CMakeLists;
import org.farkas.app.project.build.Makefile;
import org.farkas.app.project.store.CommittedModule;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.app.run.StoredLibrary;
import org.farkas.base.ProjectFiles;
import org.farkas.emit.confine.Confinement;
import org.farkas.job.output.EditableFiles;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.upgrade.OldFolder;
import org.farkas.upgrade.Step;
import org.jspecify.annotations.NullMarked;

/**
 * Recognises the unedited build files of releases whose suites did not confine themselves. A clone
 * has no manifest, so they would count as edited, and {@code generate} would not replace them.
 */
@NullMarked
final class UnconfinedBuildFiles implements Step {
  /** Today's files differ only in the rules from this comment on. */
  private static final String NEW_RULES = "\n# Each suite moves to a new temporary folder";

  @Override
  public boolean isNeeded(Path out) {
    return !unedited(out).isEmpty();
  }

  @Override
  public void convert(OldFolder folder) {
    unedited(folder.out()).forEach(new EditableFiles(folder.out(), false)::adopt);
  }

  private static List<String> unedited(Path out) {
    return Stream.of(Makefile.FILE_NAME, CMakeLists.FILE_NAME)
        .filter(name -> Files.isRegularFile(out.resolve(path(name))))
        .filter(name -> !text(out, name).contains(Confinement.SOURCE))
        .filter(name -> !new EditableFiles(out, false).knows(path(name)))
        .filter(
            name ->
                todaysTexts(out, name)
                    .filter(it -> it.contains(NEW_RULES))
                    .map(UnconfinedBuildFiles::withoutNewRules)
                    .anyMatch(text(out, name)::equals))
        .map(UnconfinedBuildFiles::path)
        .toList();
  }

  private static Stream<String> todaysTexts(Path out, String name) {
    String makefile = text(out, Makefile.FILE_NAME);
    List<SuiteBuild> builds =
        Stream.concat(
                CommittedModule.in(out).stream().flatMap(it -> it.build().stream()),
                StoredLibrary.in(out).stream().map(StoredLibrary::build))
            .filter(it -> makefile.contains("\n" + it.program() + ":"))
            .sorted(Comparator.comparing(SuiteBuild::program))
            .toList();
    return name.equals(Makefile.FILE_NAME)
        ? Stream.of(true, false).map(needed -> Makefile.of(builds, needed))
        : Stream.of(CMakeLists.of(builds));
  }

  /** A Makefile for boards closes its switch after the rules. */
  private static String withoutNewRules(String text) {
    return text.substring(0, text.indexOf(NEW_RULES))
        + (text.endsWith("\nendif\n") ? "endif\n" : "");
  }

  private static String path(String name) {
    return ProjectLayout.TESTS + "/" + name;
  }

  private static String text(Path out, String name) {
    return ProjectFiles.text(out.resolve(path(name)), StandardCharsets.UTF_8).replace("\r\n", "\n");
  }
}
