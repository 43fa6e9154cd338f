package org.farkas.app.committed;

import java.nio.file.Files;
import java.nio.file.Path;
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
    return stored.commands().stream()
        .filter(it -> ProjectFiles.real(path).startsWith(pathOf(it, out)))
        .max(Comparator.comparingInt(it -> pathOf(it, out).getNameCount()))
        .orElseGet(
            () ->
                isSourceFile(stored, out) && Files.isRegularFile(path)
                    ? stored.forOtherFile()
                    : stored);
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
    return merged.withOtherFiles(
        stored.commands().stream()
            .filter(it -> staysBeside(it, merged, out))
            .filter(it -> !it.path().equals(merged.path()))
            .toList());
  }

  /** A filtered command replaces no other, and is replaced only by one that tests its code. */
  private static boolean staysBeside(RunRecord earlier, RunRecord later, Path out) {
    return later.isFiltered()
        || (earlier.isFiltered() && !pathOf(earlier, out).startsWith(pathOf(later, out)))
        || (isSourceFile(earlier, out) && isSourceFile(later, out));
  }

  private static RunRecord merged(RunRecord earlier, RunRecord later, Path out) {
    Map<String, Map<String, List<String>>> functions = new TreeMap<>(earlier.functions());
    later.functions().forEach((name, own) -> functions.merge(name, own, RunRecord::overridden));
    boolean isWithin = pathOf(later, out).startsWith(pathOf(earlier, out));
    boolean isPart = !later.path().equals(earlier.path()) && !later.path().endsWith(".json");
    boolean isNarrower = isWithin && (isPart || (later.isFiltered() && !earlier.isFiltered()));
    if (isNarrower && !earlier.isFiltered()) {
      return earlier.with(earlier.options(), functions);
    }
    RunRecord kept = isNarrower ? earlier : later.orFlagsOf(earlier);
    Map<String, List<String>> options =
        isNarrower
            ? new TreeMap<>(earlier.options())
            : RunRecord.overridden(earlier.options(), later.options());
    for (Option<?> choice : CHOICES) {
      List<String> before = earlier.options().getOrDefault(choice.name(), List.of());
      List<String> now = later.options().getOrDefault(choice.name(), List.of());
      if (now.isEmpty() && (isNarrower || choice.equals(Options.INCLUDE))) {
        continue; // later runs apply a stored --include, so this run has used it
      }
      boolean isAll = now.isEmpty() || (isWithin && before.isEmpty());
      if (isAll) {
        options.remove(choice.name());
      } else {
        options.put(
            choice.name(),
            isWithin ? Stream.concat(before.stream(), now.stream()).distinct().toList() : now);
      }
    }
    return kept.with(options, functions);
  }

  private static Path pathOf(RunRecord command, Path out) {
    return ProjectFiles.real(out).resolve(command.path()).normalize();
  }

  private static boolean isSourceFile(RunRecord command, Path out) {
    return Files.isRegularFile(pathOf(command, out)) && !command.path().endsWith(".json");
  }
}
