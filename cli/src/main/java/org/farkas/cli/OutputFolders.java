package org.farkas.cli;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.farkas.app.config.RunConfiguration;
import org.farkas.job.options.Option;
import org.farkas.job.options.Options;
import org.farkas.job.options.Setting;
import org.farkas.job.options.Settings;
import org.farkas.job.options.Values;
import org.farkas.upgrade.Upgrade;
import org.farkas.upgrade.c.CSteps;
import org.farkas.upgrade.jvm.JavaSteps;
import org.jspecify.annotations.NullMarked;

/** Opens output folders for the commands, which therefore see only today's formats. */
@NullMarked
record OutputFolders(Session session) {
  private Upgrade upgrade() {
    return new Upgrade(
        Stream.concat(CSteps.all(session.engines()).stream(), JavaSteps.all().stream()).toList(),
        session.console(),
        session.budget());
  }

  /** For a command that may change committed files. */
  void openToWrite(Path out) {
    upgrade().inPlace(out);
  }

  /** The same for {@code generate}. */
  void openToGenerate(Path out) {
    upgrade().adviseOnExitCodes(out);
    openToWrite(out);
  }

  /** For the folder that {@code diff} fills. */
  static void openToCompare(Path folder) {
    Upgrade.ofComparison(folder);
  }

  /** Runs a command that changes no committed file. It must use the path that it is given. */
  <T> T reading(Path path, Function<Path, T> command) {
    return upgrade().reading(path, session.console()::rename, command);
  }

  /**
   * Runs a command with today's form of the folders that {@code --seeds} and {@code --merge} name.
   */
  <T> T readingInputs(CodeUnderTest code, Function<CodeUnderTest, T> command) {
    RunConfiguration run = code.configuration();
    List<Option<?>> options = List.of(Options.SEEDS, Options.MERGE);
    List<Setting> inputs = run.settings().filter(it -> options.contains(it.option())).entries();
    Settings others = run.given().filter(it -> !options.contains(it.option()));
    return readingEach(
        inputs,
        List.of(),
        opened ->
            command.apply(
                opened.equals(inputs)
                    ? code
                    : new CodeUnderTest(
                        code.path(),
                        code.isJava(),
                        run.ignoring(options).withGiven(others.followedBy(new Settings(opened))))));
  }

  private <T> T readingEach(
      List<Setting> inputs, List<Setting> opened, Function<List<Setting>, T> command) {
    if (opened.size() == inputs.size()) {
      return command.apply(opened);
    }
    Setting next = inputs.get(opened.size());
    Function<Setting, T> rest =
        it -> readingEach(inputs, Stream.concat(opened.stream(), Stream.of(it)).toList(), command);
    if (next.text().isEmpty()) {
      return rest.apply(next);
    }
    Path named = Values.path(next.text());
    return reading(
        named,
        it -> rest.apply(it.equals(named) ? next : new Setting(next.option(), it.toString())));
  }
}
