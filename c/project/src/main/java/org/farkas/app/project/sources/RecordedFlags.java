package org.farkas.app.project.sources;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.farkas.frontend.clang.driver.FlagPaths;
import org.farkas.frontend.clang.driver.InstalledCompilers;
import org.farkas.job.output.OutputFolder;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * The flags with which the build of the project's tests has compiled its files, in a copy of the
 * project. They replace those that Farkas would choose itself.
 */
@NullMarked
public final class RecordedFlags {

  private final Path home;
  private final OutputFolder out;
  private final Map<Path, List<String>> byFile = new HashMap<>();

  /** Starts without flags for the project in a folder. */
  public RecordedFlags(Path home, OutputFolder out) {
    this.home = home;
    this.out = out;
  }

  /** The flags of a compiler's command line that say what the source means, with absolute paths. */
  public static List<String> ofCommand(List<String> words, Path directory, Language language) {
    CompileCommand command = new CompileCommand(words, directory);
    command.compilerFile().ifPresent(InstalledCompilers::trust);
    return FlagPaths.beneath(command.flags(new PrecompiledHeaders(), language), directory);
  }

  /** A compilation of a file, whose flags are worked out when they are read. */
  public static SourceFile ofCommand(
      List<String> words, Path directory, Path file, BuildTarget target) {
    return new SourceFile(
        file,
        directory,
        new LazyFlags(() -> ofCommand(words, directory, Language.of(file))),
        target);
  }

  /** Takes the flags of files, named from the root of a copy that is about to be deleted. */
  public void add(Map<Path, List<String>> flags, Path copy) {
    GeneratedHeaders headers = GeneratedHeaders.ofCopy(copy, home, out);
    flags.forEach(
        (file, own) -> byFile.putIfAbsent(home.resolve(file), headers.inProject(file, own, home)));
  }

  /** Whether the build has compiled a file, which has an absolute path. */
  public boolean has(Path file) {
    return byFile.containsKey(file);
  }

  /** The flags of a file, with absolute paths; empty if it was not compiled. */
  public List<String> of(Path file) {
    return byFile.getOrDefault(file, List.of());
  }

  /**
   * The same files, each with its recorded flags if it has any.
   *
   * @param fixed holds for the absolute paths of the files that keep their flags
   */
  public ProjectSources appliedTo(ProjectSources sources, Predicate<Path> fixed) {
    Path root = sources.root();
    List<ModuleSource> files = new ArrayList<>();
    for (ModuleSource each : sources.files()) {
      List<String> flags = byFile.get(root.resolve(each.file()));
      files.add(
          flags == null || fixed.test(root.resolve(each.file()))
              ? each
              : new ModuleSource(
                  each.name(), each.file(), ProjectSources.portable(flags, root, root)));
    }
    return new ProjectSources(root, files);
  }
}
