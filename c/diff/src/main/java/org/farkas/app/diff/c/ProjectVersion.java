package org.farkas.app.diff.c;

import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import org.farkas.app.diff.DiffJob;
import org.farkas.app.project.CProject;
import org.farkas.app.project.ProjectModules;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.frontend.clang.SourceOutline;
import org.jspecify.annotations.NullMarked;

/**
 * One version of a project, with the files that are compiled so far. They go by their places in the
 * work tree.
 */
@NullMarked
final class ProjectVersion {
  final ProjectModules project;
  final NavigableMap<Path, ModuleSource> sources = new TreeMap<>();
  final Set<Path> inScope = new HashSet<>();
  final NavigableMap<Path, FileCode> compiled = new ConcurrentSkipListMap<>();

  private final DiffJob job;
  private final Map<Path, SourceOutline> outlines = new ConcurrentHashMap<>();

  ProjectVersion(CProject project, DiffJob job) {
    this.project = new ProjectModules(project);
    this.job = job;
    this.project.inScope().forEach(it -> inScope.add(key(it)));
    Stream.concat(this.project.code().files().stream(), this.project.inScope().stream())
        .forEach(it -> sources.put(key(it), it));
  }

  Path key(ModuleSource source) {
    return job.versions.current(project.root().resolve(source.file()).normalize());
  }

  ModuleSource source(Path file) {
    return Objects.requireNonNull(sources.get(file));
  }

  FileCode code(Path file) {
    return Objects.requireNonNull(compiled.get(file));
  }

  List<FileCode> code(Collection<Path> files) {
    return files.stream().flatMap(it -> Stream.ofNullable(compiled.get(it))).toList();
  }

  /** Empty if the version lacks the file. */
  Optional<List<String>> flags(Path file) {
    return Optional.ofNullable(sources.get(file))
        .map(
            it ->
                project.flags(new ModuleSource(it.name(), it.file(), it.validFlags())).stream()
                    .map(job.versions::shown)
                    .toList());
  }

  void compile(Path file) {
    ModuleSource source = sources.get(file);
    if (source != null) {
      FileCode code =
          FileCode.of(
              new FileCode.Input(
                  source.file().toString(), project.flags(source), job.root.relativize(file) + ":"),
              project.root(),
              job.versions.scratch());
      compiled.put(file, code);
      if (inScope.contains(file)) {
        code.bitcode().files().forEach(job::read);
      }
    }
  }

  List<Path> exporters(String symbol) {
    return compiled.keySet().stream().filter(it -> code(it).exports(symbol)).toList();
  }

  /** That of a compiled file. Its paths are those of this version. */
  SourceOutline outline(Path file) {
    return outlines.computeIfAbsent(file, _ -> code(file).outline(project.root()));
  }

  Stream<SourceOutline> outlines(Collection<Path> files) {
    return files.stream().filter(compiled::containsKey).map(this::outline);
  }
}
