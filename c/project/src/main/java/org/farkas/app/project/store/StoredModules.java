package org.farkas.app.project.store;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.app.committed.RecordFile;
import org.farkas.app.delivery.ModuleState;
import org.farkas.base.ProjectFiles;
import org.farkas.job.output.EditableFiles;
import org.farkas.job.output.ResultFolders;
import org.farkas.job.project.ProjectOptions;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.report.ModuleReport;
import org.jspecify.annotations.NullMarked;

/**
 * Gives the source files of a run their committed modules. The results of files that the run merely
 * leaves out are kept.
 */
@NullMarked
public final class StoredModules {
  private final ProjectLayout layout;
  private final List<CommittedModule> all;
  private final Map<Path, CommittedModule> byFile = new HashMap<>();
  private final List<CommittedModule> orphans = new ArrayList<>();
  private final List<CommittedModule> leftOut = new ArrayList<>();

  /**
   * Reads the output folder, and moves the cached results of modules that have other names now.
   *
   * @param names of the modules of this run, by their files from the root
   */
  public StoredModules(ProjectLayout layout, Map<Path, String> names) {
    this.layout = layout;
    moveCaches(names);
    this.all = CommittedModule.in(layout.resolve(""));
    for (CommittedModule each : all) {

      Path stored = layout.resolve(each.header().root()).resolve(each.header().file());
      Path file =
          Files.exists(stored)
              ? layout.root().relativize(stored.normalize())
              : Path.of(each.header().file());
      if (names.containsKey(file) || !isGone(file.toString())) {
        byFile.putIfAbsent(file, each);
      } else {
        orphans.add(each);
      }
    }
    for (CommittedModule each : List.copyOf(orphans)) {
      successor(each, names)
          .ifPresent(
              file -> {
                byFile.put(file, each);
                orphans.remove(each);
              });
    }
    // Another file of that name would overwrite the suite.
    names.forEach(
        (file, name) ->
            all.stream()
                .filter(it -> it.name().equals(name))
                .filter(
                    it -> names.keySet().stream().noneMatch(other -> it.equals(byFile.get(other))))
                .findFirst()
                .filter(it -> byFile.putIfAbsent(file, it) == null)
                .ifPresent(orphans::remove));
    leftOut.addAll(byFile.values());
    names.keySet().forEach(file -> leftOut.removeIf(it -> it.equals(byFile.get(file))));
  }

  /** The sources and headers that have tests in an output folder, named from the project's root. */
  public static List<String> testedFiles(Path out) {
    return CommittedModule.in(out).stream()
        .map(CommittedModule::header)
        .filter(it -> !it.build().isEmpty())
        .flatMap(it -> Stream.concat(Stream.of(it.file()), it.headers().stream()))
        .distinct()
        .toList();
  }

  private boolean isGone(String file) {
    return !Files.exists(layout.root().resolve(file));
  }

  /** A run of one file may have had another root, so a record tells best which file is meant. */
  private void moveCaches(Map<Path, String> names) {
    Map<String, Path> recorded = RecordFile.sources(layout.resolve(""));
    for (Path folder : ResultFolders.in(layout.resolve(ProjectLayout.MODULES))) {
      String name = String.valueOf(folder.getFileName());
      Optional.of(folder)
          .filter(_ -> !names.containsValue(name))
          .flatMap(ModuleState::read)
          .map(
              it ->
                  Optional.ofNullable(recorded.get(name))
                      .filter(Files::exists)
                      .map(layout.root()::relativize)
                      .orElse(Path.of(it.report().file())))
          .map(names::get)
          .ifPresent(
              it -> layout.out().rename(ProjectLayout.module(name), ProjectLayout.module(it)));
    }
  }

  /** The only file without a suite that defines most functions of a file which is gone. */
  private Optional<Path> successor(CommittedModule orphan, Map<Path, String> names) {
    List<Pattern> definitions =
        orphan.record().sections().stream()
            .filter(it -> !it.entries().isEmpty())
            .map(
                it ->
                    Pattern.compile(
                        "\\b" + Pattern.quote(it.function().word()) + "\\s*\\([^;{}]*\\{"))
            .toList();
    List<Path> found =
        names.keySet().stream()
            .filter(file -> !byFile.containsKey(file))
            .filter(
                file -> {
                  String text =
                      ProjectFiles.text(layout.root().resolve(file), StandardCharsets.ISO_8859_1);
                  return 2 * definitions.stream().filter(it -> it.matcher(text).find()).count()
                      > definitions.size();
                })
            .toList();
    return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
  }

  public Optional<CommittedModule> of(Path file) {
    return Optional.ofNullable(byFile.get(file));
  }

  /** The builds of all suites before the run. */
  public List<SuiteBuild> builds() {
    return all.stream().flatMap(it -> it.build().stream()).toList();
  }

  /**
   * Deletes the modules whose files are gone, as far as the user accepts that. Returns the rest.
   */
  public List<ModuleReport.Change> deleteOrphans(
      ProjectOptions options, EditableFiles files, Consumer<String> notes) {
    List<ModuleReport.Change> left = new ArrayList<>();
    for (CommittedModule each : List.copyOf(orphans)) {
      if (!left.addAll(
              each.objections(each.header().file() + " no longer exists", layout, options, notes))
          && options.writesSuites()) {
        each.delete(layout, files);
        orphans.remove(each);
      }
    }
    for (Path folder : ResultFolders.in(layout.resolve(ProjectLayout.MODULES))) {
      String name = String.valueOf(folder.getFileName());
      if (left.isEmpty()
          && !Files.exists(layout.resolve(RecordFile.path(name)))
          && ModuleState.read(folder).filter(it -> isGone(it.report().file())).isPresent()) {
        layout.out().deleteFolder(ProjectLayout.module(name));
      }
    }
    return left;
  }

  /**
   * The builds of the suites that stay although their files are gone, or are no part of the run.
   */
  public List<SuiteBuild> otherBuilds(Predicate<Path> excluded) {
    return Stream.concat(
            orphans.stream(),
            leftOut.stream().filter(it -> !excluded.test(Path.of(it.header().file()))))
        .flatMap(it -> it.build().stream())
        .toList();
  }
}
