package org.farkas.cli;

import static org.farkas.job.options.Values.bad;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.farkas.app.committed.StoredOptions;
import org.farkas.app.config.ConfigurationFile;
import org.farkas.app.config.RunConfiguration;
import org.farkas.app.jvm.JavaInput;
import org.farkas.app.jvm.JavaSettings;
import org.farkas.app.project.sources.ProjectSources;
import org.farkas.base.DiagnosticException;
import org.farkas.job.options.Option;
import org.farkas.job.options.Options;
import org.farkas.job.options.Settings;
import org.jspecify.annotations.NullMarked;

/**
 * The code that a command names, and the options that apply to it.
 *
 * @param path empty if only {@code --class} names the code
 */
@NullMarked
record CodeUnderTest(Optional<Path> path, boolean isJava, RunConfiguration configuration) {
  /** Finds the language, and reads {@code farkas.yaml}. */
  static CodeUnderTest of(FileArguments file, Settings given) {
    if (file.file == null && given.has(Options.CLASS)) {
      return java(Optional.empty(), given);
    }
    Path path = file.path();
    if (given.has(Options.CLASS) || JavaInput.isJava(path)) {
      return java(Optional.of(path), given);
    }
    if (given.has(Options.CLASS_PATH)) {
      throw Files.exists(path)
          ? bad("--class-path is for Java, and %s holds no Java code".formatted(path), "")
          : DiagnosticException.user("file-missing", "there is no file " + path, "");
    }
    Optional<ConfigurationFile> found =
        OptionSources.configuration(given, path, Optional.of(ProjectSources.home(path)));
    return new CodeUnderTest(
        Optional.of(path), false, RunConfiguration.of(Option.Language.C, given, found));
  }

  private static CodeUnderTest java(Optional<Path> path, Settings given) {
    Optional<ConfigurationFile> found =
        OptionSources.configuration(given, path.orElse(Path.of("")), Optional.empty());
    return new CodeUnderTest(path, true, RunConfiguration.of(Option.Language.JAVA, given, found));
  }

  CodeUnderTest with(StoredOptions stored) {
    return new CodeUnderTest(path, isJava, configuration.withStored(stored.byFunction()));
  }

  Option.Language language() {
    return isJava ? Option.Language.JAVA : Option.Language.C;
  }

  /** Whether the user chooses functions or classes, whose results the console shows in detail. */
  boolean isFiltered(Session session) {
    return isJava ? javaInput().isFiltered() : cOptions(session).choosesFunctions();
  }

  JavaInput javaInput() {
    return JavaSettings.input(path, configuration.settings());
  }

  CRunOptions cOptions(Session session) {
    return new CRunOptions(
        configuration, path.orElseThrow(), session.clangFlags(), session.console()::note);
  }
}
