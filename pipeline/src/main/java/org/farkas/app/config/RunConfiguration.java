package org.farkas.app.config;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.job.existing.ExistingOptions;
import org.farkas.job.options.Option;
import org.farkas.job.options.Options;
import org.farkas.job.options.RunOptions;
import org.farkas.job.options.Setting;
import org.farkas.job.options.Settings;
import org.farkas.job.options.Values;
import org.farkas.job.project.Cluster;
import org.farkas.job.project.ProjectOptions;
import org.farkas.job.project.SuitePolicy;
import org.jspecify.annotations.NullMarked;

/**
 * The layers of options of one run.
 *
 * @param given the command line, which overrides everything in the file
 * @param top the top level of the file, without the options of other languages
 * @param stored by function, the options that override its section in the file
 */
@NullMarked
public record RunConfiguration(
    Settings given, Settings top, Optional<ConfigurationFile> file, Map<String, Settings> stored) {
  public RunConfiguration(Settings given, Settings top, Optional<ConfigurationFile> file) {
    this(given, top, file, Map.of());
  }

  /** The same with the options that the output folder stores for some functions. */
  public RunConfiguration withStored(Map<String, Settings> byFunction) {
    return new RunConfiguration(given, top, file, byFunction);
  }

  public RunConfiguration withGiven(Settings others) {
    return new RunConfiguration(others, top, file, stored);
  }

  /** Refuses given options of another language. The file may have them: projects can be mixed. */
  public static RunConfiguration of(
      Option.Language language, Settings given, Optional<ConfigurationFile> file) {
    for (Setting each : given.entries()) {
      if (!each.option().isFor(language)) {
        throw each.option().wrongLanguage();
      }
    }
    Settings top = file.map(ConfigurationFile::top).orElse(Settings.NONE);
    return new RunConfiguration(given, top.filter(each -> each.isFor(language)), file);
  }

  /**
   * Finds the file that {@code --config} names. Without that option, a folder has only its own
   * {@code farkas.yaml}. Any other path has the first one that is beside it, in the root of its
   * project, or in a folder above it in its repository.
   *
   * @param path the code under test
   * @param root absolute; empty if the language does not derive a root from the path
   */
  public static Optional<Path> find(Settings given, Path path, Optional<Path> root) {
    String named = given.get(Options.CONFIG);
    if (named.equals("none")) {
      return Optional.empty();
    }
    if (named.isEmpty()) {
      return folders(path, root.map(RunConfiguration::fromWorkingFolder))
          .map(folder -> folder.resolve(ConfigurationFile.NAME))
          .filter(Files::isRegularFile)
          .findFirst();
    }
    if (!Files.isRegularFile(Values.path(named))) {
      throw DiagnosticException.user(
          "file-missing",
          "there is no file " + Values.path(named),
          "use --config none to run without a configuration file");
    }
    return Optional.of(Values.path(named));
  }

  private static Stream<Path> folders(Path path, Optional<Path> root) {
    if (Files.isDirectory(path)) {
      return Stream.of(root.orElse(path));
    }
    Stream<Path> above = ProjectFiles.upwards(path.toAbsolutePath()).skip(1);
    return Stream.concat(Stream.concat(Stream.of(path.resolveSibling("")), root.stream()), above);
  }

  private static Path fromWorkingFolder(Path folder) {
    Path here = ProjectFiles.real(Path.of(""));
    return folder.startsWith(here) ? here.relativize(folder) : folder;
  }

  /** The settings of the whole run. */
  public Settings settings() {
    return top.overriddenBy(given);
  }

  /**
   * For a run of one file's functions, the keys that choose files and share out time do not apply.
   */
  public RunConfiguration ofOneFile() {
    return ignoring(
        List.of(Options.INCLUDE, Options.EXCLUDE, Options.CALLEES, Options.TOTAL_BUDGET));
  }

  /** The same as if the top level of the file did not have these options. */
  public RunConfiguration ignoring(Collection<Option<?>> options) {
    return new RunConfiguration(
        given, top.filter(each -> !options.contains(each.option())), file, stored);
  }

  /**
   * The options that mean the same in every language.
   *
   * @param criterion the names of the criteria, with the required ones
   */
  public ProjectOptions projectOptions(String criterion, Optional<Supplier<Cluster>> cluster) {

    return settings()
        .convert(
            all ->
                new ProjectOptions(
                    all.get(Options.OUT),
                    criterion,
                    all.find(Options.TOTAL_BUDGET)
                        .map(OptionalLong::of)
                        .orElse(OptionalLong.empty()),
                    all.find(Options.TOTAL_BUDGET).orElse(0L),
                    RunOptions.jobs(all, Runtime.getRuntime().availableProcessors()),
                    all.get(Options.DETERMINISTIC),
                    SuitePolicy.of(all),
                    all.get(Options.FORCE) && !all.get(Options.ONLY_CHECK),
                    RunOptions.requirements(all),
                    file.map(ConfigurationFile::justifications).orElse(List.of()),
                    cluster,
                    ExistingOptions.of(all)));
  }
}
