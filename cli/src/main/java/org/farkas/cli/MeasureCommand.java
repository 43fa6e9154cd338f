package org.farkas.cli;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.farkas.app.committed.CommittedFolder;
import org.farkas.cli.options.OptionSpecs;
import org.farkas.job.ExitStatus;
import org.farkas.job.options.Options;
import org.farkas.job.options.Setting;
import org.farkas.job.options.Settings;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;

/** {@code farkas measure}. */
@Command(
    name = "measure",
    description = {
      "Runs the project's own tests on an instrumented copy, and reports what they cover.",
      "The test command is your own code. It runs outside the sandbox, with your rights."
    },
    customSynopsis = "farkas measure [OPTION]... PATH [-- CLANG-FLAG...]")
@NullMarked
final class MeasureCommand extends Subcommand {
  private static final Settings MEASURING =
      new Settings(
          List.of(
              new Setting(Options.EXISTING, "true"),
              new Setting(Options.ONLY_MEASURE, "true"),
              new Setting(Options.STRENGTHEN, "off")));

  @Mixin FileArguments file = new FileArguments();

  @Mixin
  CommandSpec options =
      OptionSpecs.of(
          List.of(
              Options.TEST_COMMAND,
              Options.RUN_TIMEOUT,
              Options.MERGE,
              Options.CRITERION,
              Options.INCLUDE,
              Options.EXCLUDE,
              Options.ALSO,
              Options.BUILD,
              Options.REQUIRE,
              Options.REQUIRE_EXISTING,
              Options.OUT,
              Options.FORMAT,
              Options.CONFIG,
              Options.JOBS),
          Map.of(
              Options.CRITERION,
              "What to measure; separate several with commas. C and C++: mcdc (default),"
                  + " mcdc-unique-cause, statement, branch, condition, condition-decision,"
                  + " multiple-condition, values, unconstrained-edges. Java: branch (default),"
                  + " mcdc, condition.",
              Options.REQUIRE,
              "Exit with 1 unless the tests cover this percentage of the targets, such as"
                  + " mcdc=100,branch=95.",
              Options.REQUIRE_EXISTING,
              "The same as --require.",
              Options.JOBS,
              "Files to read in parallel (default: all processors)."));

  MeasureCommand(Session session) {
    super(session);
  }

  @Override
  ExitStatus call() {
    Settings given = OptionSpecs.given(options).overriddenBy(MEASURING);
    Path out = CodeUnderTest.of(file, given).configuration().settings().get(Options.OUT);
    OutputFolders folders = new OutputFolders(session);
    if (!new CommittedFolder(out).exists()) {
      folders.openToWrite(out);
    }
    return folders.reading(
        out,
        it -> {
          Settings in = new Settings(List.of(new Setting(Options.OUT, it.toString())));
          return new GenerateCommand.Line(file, given.overriddenBy(in)).run(session);
        });
  }
}
