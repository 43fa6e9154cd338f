package org.farkas.upgrade.c;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.committed.CommittedFolder;
import org.farkas.app.committed.RunRecord;
import org.farkas.app.config.ConfigurationFile;
import org.farkas.app.config.RunConfiguration;
import org.farkas.app.project.sources.ProjectSources;
import org.farkas.app.project.store.CommittedModule;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.frontend.clang.driver.BuildFlags;
import org.farkas.frontend.clang.driver.FlagPaths;
import org.farkas.job.options.Options;
import org.farkas.job.options.Settings;
import org.farkas.job.output.Manifest;
import org.farkas.upgrade.OldFolder;
import org.farkas.upgrade.RemovedOptions;
import org.jspecify.annotations.NullMarked;

/**
 * Stores the commands that would write the results of some {@link FunctionFolder}s today: one for
 * each source file, with the functions that the user has chosen.
 */
@NullMarked
record FunctionCommands(OldFolder folder) {
  /**
   * Adds them to the stored options. Those of a project that has the file stay as they are.
   *
   * @param modules those that the folder already has
   */
  void store(Collection<List<FunctionFolder>> bySource, List<CommittedModule> modules) {
    CommittedFolder committed = new CommittedFolder(folder.out());
    List<RunRecord> commands =
        new ArrayList<>(committed.exists() ? committed.command().commands() : ofProject(modules));
    int before = commands.size();
    for (List<FunctionFolder> functions : bySource) {
      Path source = functions.getFirst().source();
      if (commands.stream().noneMatch(it -> source.startsWith(codeOf(it)))) {
        commands.add(command(functions));
      }
    }
    if (commands.size() > before) {
      RunRecord all = commands.getFirst().withOtherFiles(commands.subList(1, commands.size()));
      folder.store(folder.out().resolve(Manifest.OPTIONS_FILE), RecordJson.write(all));
    }
  }

  /** The first releases stored no options, so their projects were checked as a whole. */
  private static List<RunRecord> ofProject(List<CommittedModule> modules) {
    return modules.stream()
        .limit(1)
        .map(
            it ->
                new RunRecord(
                    RunRecord.FORMAT, it.header().root(), Map.of(), List.of(), Map.of(), List.of()))
        .toList();
  }

  private Path out() {
    return ProjectFiles.real(folder.out());
  }

  private Path codeOf(RunRecord command) {
    Path path = out().resolve(command.path()).normalize();
    return ProjectSources.isDatabase(path) ? ProjectSources.home(path) : path;
  }

  private RunRecord command(List<FunctionFolder> functions) {
    Path source = functions.getFirst().source();
    Optional<ConfigurationFile> file =
        RunConfiguration.find(
                Settings.NONE, source, Optional.of(functions.getFirst().workingFolder()))
            .map(RemovedOptions::readConfiguration);
    Map<String, List<String>> options = new TreeMap<>();
    Map<String, Map<String, List<String>>> ofFunctions = new TreeMap<>();
    for (FunctionFolder each : functions) {
      FunctionOptions found = new FunctionOptions(each, out());
      file.ifPresent(it -> found.removeThoseOf(settings(it, each)));
      found.ofFile.forEach(
          (name, values) -> options.merge(name, values, (one, other) -> both(name, one, other)));
      if (!found.ofFunction.isEmpty()) {
        ofFunctions.put(each.function(), found.ofFunction);
      }
    }
    options.remove(Options.CRITERION.name(), List.of("mcdc"));
    options.put(Options.FUNCTION.name(), functions.stream().map(FunctionFolder::function).toList());
    return new RunRecord(
        RunRecord.FORMAT,
        out().relativize(source).toString(),
        options,
        flags(functions, file),
        ofFunctions,
        List.of());
  }

  private static Settings settings(ConfigurationFile file, FunctionFolder old) {
    return file.top()
        .followedBy(file.settings(old.source()))
        .followedBy(file.functions(old.source()).getOrDefault(old.function(), Settings.NONE));
  }

  /** The value of a file's option that two of its functions have. */
  private static List<String> both(String option, List<String> one, List<String> other) {
    List<String> all = Stream.concat(one.stream(), other.stream()).distinct().toList();
    if (option.equals(Options.CRITERION.name())) {
      return List.of(
          all.stream()
              .flatMap(it -> Stream.of(it.split(",", -1)))
              .distinct()
              .collect(Collectors.joining(",")));
    }
    return option.equals(Options.WITH.name()) || option.equals(Options.INSTANTIATE.name())
        ? all
        : one;
  }

  /** Those that most functions have, without those that {@code farkas.yaml} adds again. */
  private List<String> flags(List<FunctionFolder> functions, Optional<ConfigurationFile> file) {
    List<List<String>> all =
        functions.stream().map(it -> BuildFlags.normalize(it.flagsIn(out()), out())).toList();
    List<String> flags =
        new ArrayList<>(
            Collections.max(all, Comparator.comparingInt(it -> Collections.frequency(all, it))));
    file.ifPresent(
        it -> {
          List<String> own =
              BuildFlags.normalize(it.flags(functions.getFirst().source()), it.folder());
          int start = Collections.indexOfSubList(flags, FlagPaths.rebased(own, it.folder(), out()));
          if (start >= 0) {
            flags.subList(start, start + own.size()).clear();
          }
        });
    return flags;
  }
}
