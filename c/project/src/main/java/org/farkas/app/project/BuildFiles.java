package org.farkas.app.project;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.app.project.build.CMakeLists;
import org.farkas.app.project.build.Makefile;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.base.ProjectFiles;
import org.farkas.emit.SharedRuntimeStyle;
import org.farkas.emit.confine.Confinement;
import org.farkas.emit.cpp.CppSuite;
import org.farkas.job.ExitStatus;
import org.farkas.job.output.OutputFile;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/** The files of the tests folder that all suites share. */
@NullMarked
record BuildFiles(CProject project) {
  private static OutputFile text(String name, String content) {
    return OutputFile.text(ProjectLayout.TESTS + "/" + name, content, true);
  }

  /** Writes the headers that suites may include, and the file that they are linked with. */
  ExitStatus writeHeaders() {
    ExitStatus status =
        writeHeader(text(SharedRuntimeStyle.HEADER, SharedRuntimeStyle.header()))
            .and(writeHeader(text(Confinement.SOURCE, Confinement.text())));
    return project.chosen().stream().anyMatch(it -> Language.of(Path.of(it.file())) == Language.CPP)
        ? status.and(writeHeader(text(CppSuite.SHARED_STUBS, CppSuite.sharedStubs())))
        : status;
  }

  /** Without a manifest, nothing tells an edited header from that of another version. It stays. */
  private ExitStatus writeHeader(OutputFile header) {
    if (!project.files.knows(header.path())) {
      project.files.expect(header);
      if (project.files.isEdited(header.path())) {
        project.user.note(
            header.path() + " was edited, or is from another version; delete it to get a new one");
      }
    }
    return project.write(List.of(header));
  }

  private void deleteUnusedHeader() {
    Path tests = project.layout.resolve(ProjectLayout.TESTS);
    if (Files.exists(tests.resolve(CppSuite.SHARED_STUBS))
        && ProjectFiles.entries(tests).stream()
            .filter(it -> it.toString().matches(".*\\.(h|cpp)"))
            .noneMatch(
                it ->
                    ProjectFiles.text(it, StandardCharsets.ISO_8859_1)
                        .contains(CppSuite.SHARED_STUBS))) {
      project.files.delete(ProjectLayout.TESTS + "/" + CppSuite.SHARED_STUBS);
    }
  }

  /**
   * Writes the build files.
   *
   * @param before the builds of the committed suites, which tell what these files held
   * @param needed whether it is an error that there is no suite
   */
  ExitStatus write(List<SuiteBuild> before, List<SuiteBuild> now, boolean needed) {
    String makefile =
        ProjectFiles.text(
            project.layout.resolve(ProjectLayout.TESTS).resolve(Makefile.FILE_NAME),
            StandardCharsets.UTF_8);
    List<SuiteBuild> listed =
        before.stream().filter(it -> makefile.contains("\n" + it.program() + ":")).toList();
    Stream.of(true, false).flatMap(it -> files(listed, it).stream()).forEach(project.files::expect);

    deleteUnusedHeader();
    ExitStatus status = project.write(files(now, needed));
    if (!now.isEmpty()) {
      Stream.of(Makefile.FILE_NAME, CMakeLists.FILE_NAME).forEach(this::warnIfUnconfined);
    }
    return status;
  }

  /** Farkas does not change a build file that the user has edited. */
  private void warnIfUnconfined(String name) {
    String path = ProjectLayout.TESTS + "/" + name;
    if (!ProjectFiles.text(project.layout.resolve(path), StandardCharsets.ISO_8859_1)
        .contains(Confinement.SOURCE)) {
      project.user.note(
          "warning: the edited %s builds suites that can change your files; link %s into each, or delete %1$s to get a new one"
              .formatted(path, Confinement.SOURCE));
    }
  }

  private static List<SuiteBuild> sorted(List<SuiteBuild> suites) {
    return suites.stream().sorted(Comparator.comparing(SuiteBuild::program)).toList();
  }

  private static List<OutputFile> files(List<SuiteBuild> suites, boolean needed) {
    List<SuiteBuild> builds = sorted(suites);
    List<OutputFile> outputs = new ArrayList<>();
    outputs.add(text(Makefile.FILE_NAME, Makefile.of(builds, needed)));
    outputs.add(text(CMakeLists.FILE_NAME, CMakeLists.of(builds)));
    Makefile.boardFiles(builds).forEach((name, content) -> outputs.add(text(name, content)));
    return outputs;
  }
}
