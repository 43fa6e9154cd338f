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
 * project. They replace those that Farkas would choose itself.
 */
@NullMarked
public final class RecordedFlags {
  /** The folder of the output that keeps the headers which that build generates. */
  private static final String GENERATED = "generated/build";

  private final Path home;
  private final OutputFolder out;
  private final Map<Path, List<String>> byFile = new HashMap<>();

  /** Starts without flags for the project in a folder. */
  public RecordedFlags(Path home, OutputFolder out) {
    this.home = home;
    this.out = out;
  }

  /** The flags of a compiler's command line that say what the source means, with absolute paths. */
  public static List<String> ofCommand(List<String> words, Path directory) {
    return FlagPaths.beneath(
        new CompileCommand(words, directory).flags(new PrecompiledHeaders()), directory);
  }

  /** Takes the flags of files, named from the root of a copy that is about to be deleted. */
  public void add(Map<Path, List<String>> flags, Path copy) {
    CMakeProject.keepHeaders(copy, file -> !Files.exists(home.resolve(file)), GENERATED, out);
    Path kept = ProjectFiles.real(out.path()).resolve(GENERATED);
    flags.forEach(
        (file, own) -> {
          List<String> all = new ArrayList<>();
          own.forEach(flag -> all.add(moved(flag, copy, kept)));
          Stream<Path> searched =
              new ModuleSource("", file, own)
                  .joinedFlags("-I").stream().map(flag -> Path.of(flag.substring(2)).normalize());
          Stream.concat(Stream.of(copy.resolve(file).resolveSibling("")), searched)
              .filter(folder -> folder.startsWith(copy))
              .map(folder -> kept.resolve(copy.relativize(folder)))
              .filter(folder -> Files.isDirectory(folder) && !all.contains("-I" + folder))
              .distinct()
              .forEach(folder -> all.add("-I" + folder));
          byFile.putIfAbsent(home.resolve(file), all);
        });
  }

  /** A path into the copy becomes the project's, or the kept one if only the build has made it. */
  private String moved(String flag, Path copy, Path kept) {
    int at = flag.indexOf(copy + "/");
    String path = at < 0 ? "" : flag.substring(at + copy.toString().length() + 1);
    boolean generated = !Files.exists(home.resolve(path)) && Files.exists(kept.resolve(path));
    return flag.replace(copy.toString(), (generated ? kept : home).toString());
  }

  /** The flags of a file, with absolute paths; empty if it was not compiled. */
  public List<String> of(Path file) {
    return byFile.getOrDefault(file, List.of());
  }

  /** The same files, each with its recorded flags if it has any. */
  public ProjectSources appliedTo(ProjectSources sources) {
    Path root = sources.root();
    List<ModuleSource> files = new ArrayList<>();
    for (ModuleSource each : sources.files()) {
      List<String> flags = byFile.get(root.resolve(each.file()));
      files.add(
          flags == null
              ? each
              : new ModuleSource(
                  each.name(), each.file(), ProjectSources.portable(flags, root, root)));
    }
    return new ProjectSources(root, files);
  }
}
