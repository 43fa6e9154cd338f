package org.farkas.app.committed;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.farkas.base.ProjectFiles;
import org.farkas.job.options.Option;
import org.farkas.job.options.Options;
import org.farkas.job.options.Setting;
import org.jspecify.annotations.NullMarked;

/**
 * Adds the command of a run to those that an output folder stores. The stored scope only grows: a
 * run of some files, functions or classes must not make checks skip the others.
 */
@NullMarked
final class StoredScope {
  /** The options that choose among the code of a path. Without them, all of it is chosen. */
  private static final List<Option<?>> CHOICES =
      List.of(Options.INCLUDE, Options.FUNCTION, Options.CLASS);

  private StoredScope() {}

  /** The stored command that a run of a path continues. */
  static RunRecord of(RunRecord stored, Path path, Path out) {
    Path real = ProjectFiles.real(path);
    return stored.commands().stream()
        .filter(it -> contains(it, real, out))
        .max(
            Comparator.comparing((RunRecord it) -> !isDatabase(it))
                .thenComparingInt(it -> pathOf(it, out).getNameCount()))
        .orElseGet(
            () ->
                isSourceFile(stored, out) && Files.isRegularFile(path)
                    ? stored.forOtherFile()
                    : withParts(stored, real, out));
  }

  /** A run of a folder takes over what the commands for its files require, and say of functions. */
  private static RunRecord withParts(RunRecord stored, Path folder, Path out) {
    Map<String, List<String>> options = stored.options();
    Map<String, Map<String, List<String>>> functions = new TreeMap<>(stored.functions());
    for (RunRecord part : stored.otherFiles()) {
      if (pathOf(part, out).startsWith(folder)) {
        Map<String, List<String>> required = new TreeMap<>(part.options());
        required.keySet().retainAll(List.of(Options.REQUIRE.name()));
        options = RunRecord.overridden(required, options);
        part.functions().forEach(functions::putIfAbsent);
      }
    }
    return stored.with(options, functions);
  }

  /** The commands that name a function or class, or else the unfiltered ones, or else all. */
  static List<RunRecord> choosing(List<RunRecord> commands, Setting filter) {
    return Stream.of(
            commands.stream().filter(it -> it.names(filter)).toList(),
            commands.stream().filter(it -> !it.isFiltered()).toList())
        .filter(it -> !it.isEmpty())
        .findFirst()
        .orElse(commands);
  }

  /** What is stored after a run. */
  static RunRecord after(RunRecord stored, RunRecord run, Path out) {
    RunRecord merged = merged(of(stored, pathOf(run, out), out), run, out);
    Collection<Path> tested = RecordFile.sources(out).values();
    return merged.withOtherFiles(
        stored.commands().stream()
            .filter(it -> staysBeside(it, merged, out))
            .filter(it -> !it.path().equals(merged.path()))
            .filter(it -> Files.exists(pathOf(it, out)) || tested.contains(pathOf(it, out)))
            .toList());
  }

  /**
   * A command for some functions or one file replaces no other. A filtered command is replaced only
   * by one that tests its code.
   */
  private static boolean staysBeside(RunRecord earlier, RunRecord later, Path out) {
    return later.isFiltered()
        || isSourceFile(later, out)
        || (earlier.isFiltered() && !pathOf(earlier, out).startsWith(pathOf(later, out)));
  }

  private static RunRecord merged(RunRecord earlier, RunRecord later, Path out) {
    Map<String, Map<String, List<String>>> functions = new TreeMap<>(earlier.functions());
    later.functions().forEach((name, own) -> functions.merge(name, own, RunRecord::overridden));
    boolean isWithin = contains(earlier, pathOf(later, out), out);
    boolean isPart = isWithin && !later.path().equals(earlier.path()) && !isDatabase(later);
    if (!earlier.isFiltered() && (isPart || (isWithin && later.isFiltered()))) {
      // A named class is tested whatever the globs say, so a check must include it.
      Map<String, List<String>> options = new TreeMap<>(earlier.options());
      options.computeIfPresent(
          Options.INCLUDE.name(),
          (_, globs) -> RunRecord.union(globs, values(later, Options.CLASS)));
      return earlier.with(options, functions);
    }
    boolean addsNames = isPart && later.isFiltered();
    Map<String, List<String>> options =
        addsNames
            ? new TreeMap<>(earlier.options())
            : RunRecord.overridden(earlier.options(), later.options());
    for (Option<?> choice : CHOICES) {
      List<String> now = values(later, choice);
      if (now.isEmpty() && (addsNames || choice.equals(Options.INCLUDE))) {
        continue; // later runs apply a stored --include, so this run has used it
      }
      List<String> before = values(earlier, choice);
      if (before.isEmpty()
          && choice.equals(Options.INCLUDE)
          && earlier.isFiltered()
          && !later.isFiltered()) {
        before = chosenFiles(earlier, out);
      }
      if (now.isEmpty() || (isWithin && before.isEmpty())) {
        options.remove(choice.name());
      } else {
        options.put(choice.name(), isWithin ? RunRecord.union(before, now) : now);
      }
    }
    return (addsNames ? earlier : later.orFlagsOf(earlier)).with(options, functions);
  }

  /** Values of {@code --include} that take all code which a filtered command has tested. */
  private static List<String> chosenFiles(RunRecord command, Path out) {
    Path folder = pathOf(command, out);
    return RunRecord.union(
        values(command, Options.CLASS),
        RecordFile.sources(out).values().stream()
            .filter(it -> it.startsWith(folder) && !it.equals(folder))
            .map(it -> folder.relativize(it).toString())
            .toList());
  }

  private static List<String> values(RunRecord command, Option<?> option) {
    return command.options().getOrDefault(option.name(), List.of());
  }

  /** The files of a compilation database may lie anywhere. */
  private static boolean contains(RunRecord command, Path path, Path out) {
    return path.startsWith(pathOf(command, out))
        || (isDatabase(command) && Files.isRegularFile(path) && !path.toString().endsWith(".json"));
  }

  private static boolean isDatabase(RunRecord command) {
    return command.path().endsWith(".json");
  }

  private static Path pathOf(RunRecord command, Path out) {
    return ProjectFiles.real(out).resolve(command.path()).normalize();
  }

  private static boolean isSourceFile(RunRecord command, Path out) {
    return Files.isRegularFile(pathOf(command, out)) && !isDatabase(command);
  }
}
