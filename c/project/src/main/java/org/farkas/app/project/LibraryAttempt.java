package org.farkas.app.project;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.delivery.ModuleState;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.base.ContentHash;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.job.Version;
import org.jspecify.annotations.NullMarked;

/**
 * Remembers for which code a run has looked for libraries to test. Finding out that there is none,
 * or that it does not build, takes a compilation, which a run of unchanged code need not repeat.
 *
 * @param key a hash of the files, their flags, and the options of the search
 */
@NullMarked
record LibraryAttempt(CProject project, String key) {
  private static final String FILE = ProjectLayout.MODULES + "/.farkas-library";

  static LibraryAttempt of(CProject project, String options) {
    ContentHash hash = new ContentHash().add(Version.text()).add(options);
    for (ModuleSource each : project.chosen) {
      hash.add(each.file().toString()).add(ContentHash.ofFile(project.root().resolve(each.file())));
      try {
        each.validFlags().forEach(it -> hash.add(project.layout.portable(it)));
      } catch (DiagnosticException _) {
        hash.add("no flags"); // the run of the file reports why
      }
    }
    return new LibraryAttempt(project, hash.toString());
  }

  /** The results of the modules tell whether a header has changed since. */
  boolean wasMade() {
    return lines().limit(1).anyMatch(key::equals)
        && project.chosen.stream()
            .flatMap(
                it ->
                    ModuleState.read(project.layout.resolve(ProjectLayout.module(it.name())))
                        .stream())
            .allMatch(it -> it.inputs().isEmpty() || it.hasSameSources(project.root()));
  }

  private Stream<String> lines() {
    return ProjectFiles.text(project.layout.resolve(FILE), StandardCharsets.UTF_8).lines();
  }

  /** Those of the attempt that was made. */
  Stream<String> warnings() {
    return lines().skip(1);
  }

  void remember(List<String> warnings) {
    project.layout.store(
        FILE, Stream.concat(Stream.of(key), warnings.stream()).collect(Collectors.joining("\n")));
  }
}
