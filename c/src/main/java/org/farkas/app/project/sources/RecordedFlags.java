package org.farkas.app.project.sources;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.farkas.app.FlagPaths;
import org.farkas.base.ProjectFiles;
import org.farkas.job.output.OutputFolder;
import org.jspecify.annotations.NullMarked;

/**
 * The flags with which the build of the project's tests has compiled its files, in a copy of the
 * project. They replace guessed flags.
 */
@NullMarked
public final class RecordedFlags {
  /** The folder of the output that keeps the headers which that build generates. */
  private static final String GENERATED = "generated/build";

  private final Path home;
  private final OutputFolder out;
  private final boolean wanted;
  private final Map<Path, List<String>> byFile = new HashMap<>();

  /** Starts without flags for the project that a path names. */
  public RecordedFlags(Path given, OutputFolder out) {
    this.home = ProjectSources.home(given);
    this.out = out;
    this.wanted = !ProjectSources.statesFlags(given);
  }

  /** The flags of a compiler's command line that say what the source means, with absolute paths. */
  public static List<String> of(List<String> words, Path directory) {
    return FlagPaths.beneath(
        new CompileCommand(words, directory).flags(new PrecompiledHeaders()), directory);
  }

  /** Takes the flags of files, named from the root of a copy that is about to be deleted. */
  public void add(Map<Path, List<String>> flags, Path copy) {
    if (!wanted) {
      return;
    }
    CMakeProject.keepHeaders(copy, file -> !Files.exists(home.resolve(file)), GENERATED, out);
    Path kept = ProjectFiles.real(out.path()).resolve(GENERATED);
    flags.forEach(
        (file, own) -> {
          List<String> all = new ArrayList<>();
          own.forEach(flag -> all.add(flag.replace(copy.toString(), home.toString())));
          Stream<Path> searched =
              new ModuleSource("", file, own)
                  .joinedFlags("-I").stream().map(flag -> Path.of(flag.substring(2)).normalize());
          Stream.concat(Stream.of(copy.resolve(file).resolveSibling("")), searched)
              .filter(folder -> folder.startsWith(copy))
              .map(folder -> kept.resolve(copy.relativize(folder)))
              .filter(Files::isDirectory)
              .distinct()
              .forEach(folder -> all.add("-I" + folder));
          byFile.putIfAbsent(home.resolve(file), all);
        });
  }

  /** A module of the project at a root, with its recorded flags if there are any. */
  public ModuleSource appliedTo(ModuleSource module, Path root) {
    List<String> flags = byFile.get(root.resolve(module.file()));
    return flags == null
        ? module
        : new ModuleSource(
            module.name(), module.file(), ProjectSources.portable(flags, root, root));
  }
}
