package org.farkas.app.project.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.farkas.app.delivery.ModuleState;
import org.farkas.job.output.EditableFiles;
import org.farkas.job.output.ResultFolders;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.report.ModuleReport;
import org.jspecify.annotations.NullMarked;

/**
 * The modules of earlier runs that this run does not have under the same name. The results of files
 * that it merely leaves out are kept.
 *
 * @param names of all modules of the project now
 * @param sources all source files of the project now, from its root
 */
@NullMarked
public record StoredModules(ProjectLayout layout, Set<String> names, Set<Path> sources) {
  /** The sources and headers that have tests in an output folder, named from the project's root. */
  public static List<String> testedFiles(Path out) {
    return ResultFolders.in(out.resolve(ProjectLayout.MODULES)).stream()
        .flatMap(folder -> ModuleState.read(folder).stream())
        .map(ModuleState::report)
        .filter(report -> !report.suite().isEmpty())
        .flatMap(
            report ->
                Stream.concat(
                    Stream.of(report.file()),
                    report.functions().stream().map(ModuleReport.FunctionEntry::file)))
        .distinct()
        .toList();
  }

  /** Moves the results of files whose modules have other names now, so that their tests stay. */
  public void followRenamings(Map<Path, String> nameOfFile) {
    others()
        .forEach(
            (folder, state) -> {
              String name = nameOfFile.get(Path.of(state.report().file()));
              if (name != null && !Files.exists(folder.resolveSibling(name))) {
                try {
                  Files.move(folder, folder.resolveSibling(name));
                } catch (IOException e) {
                  throw layout.out().notWritable(e);
                }
              }
            });
  }

  /** The tests of the modules whose files no longer exist. */
  public List<ModuleReport.Change> orphanedTests() {
    List<ModuleReport.Change> tests = new ArrayList<>();
    withoutSource().forEach((folder, state) -> tests.addAll(orphanedTests(folder, state)));
    return tests;
  }

  private static List<ModuleReport.Change> orphanedTests(Path folder, ModuleState state) {
    return allTests(folder, state, state.report().file() + " no longer exists");
  }

  /** All tests of a module as dropped; the whole suite as one, if its tests are not known. */
  public static List<ModuleReport.Change> allTests(Path folder, ModuleState state, String reason) {
    List<ModuleReport.Change> tests = new CommittedTests(folder).droppedBesides(Set.of(), reason);
    return !tests.isEmpty()
        ? tests
        : state.build().stream()
            .map(it -> ModuleReport.Change.dropped(state.report().file(), it.program(), reason))
            .toList();
  }

  /**
   * Deletes the modules whose files no longer exist; those with a suite only if the user accepts
   * that. Returns the builds of the suites that stay.
   */
  public List<SuiteBuild> deleteOrphans(
      boolean accept, EditableFiles files, Consumer<String> notes) {
    List<SuiteBuild> builds = new ArrayList<>();
    withoutSource()
        .forEach(
            (folder, state) -> {
              List<ModuleReport.Change> tests = orphanedTests(folder, state);
              if (accept || tests.isEmpty()) {
                ModuleReport.Change.accepted(state.report().file(), tests).forEach(notes);
                state.outputs().forEach(files::delete);
                layout
                    .out()
                    .deleteFolder(ProjectLayout.module(String.valueOf(folder.getFileName())));
              } else {
                builds.addAll(state.build());
              }
            });
    return builds;
  }

  /** Their states by their folders. */
  private SequencedMap<Path, ModuleState> withoutSource() {
    SequencedMap<Path, ModuleState> all = others();
    all.values()
        .removeIf(
            state ->
                sources.contains(Path.of(state.report().file()))
                    || Files.exists(layout.root().resolve(state.report().file())));
    return all;
  }

  private SequencedMap<Path, ModuleState> others() {
    SequencedMap<Path, ModuleState> all = new LinkedHashMap<>();
    for (Path folder : ResultFolders.in(layout.resolve(ProjectLayout.MODULES))) {
      if (!names.contains(String.valueOf(folder.getFileName()))) {
        ModuleState.read(folder).ifPresent(state -> all.put(folder, state));
      }
    }
    return all;
  }
}
