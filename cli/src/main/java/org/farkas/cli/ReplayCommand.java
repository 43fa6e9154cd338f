package org.farkas.cli;

import java.nio.file.Path;
import java.util.List;
import org.farkas.app.committed.OutputCopy;
import org.farkas.app.rerun.ReplayResult;
import org.farkas.app.rerun.ReplayScope;
import org.farkas.app.rerun.ReplayText;
import org.farkas.cli.options.OptionSpecs;
import org.farkas.job.ExitStatus;
import org.farkas.job.options.Options;
import org.farkas.job.options.Setting;
import org.farkas.job.options.Settings;
import org.farkas.job.options.Values;
import org.farkas.job.output.ConflictMarkers;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;

/**
 * {@code farkas replay}: the run of {@code check} without proofs and requirements. It works on a
 * copy of the output folder, so the stored results stay the basis of each comparison.
 */
@Command(
    name = "replay",
    description = "Runs a stored suite again without searching, and reports its coverage.",
    customSynopsis = "farkas replay [OPTION]... [FOLDER]")
final class ReplayCommand extends Subcommand {
  @Parameters(
      paramLabel = "FOLDER",
      defaultValue = "farkas-out",
      description =
          "The whole output folder (default: farkas-out), or the folder of one module or function"
              + " in it.")
  String folder;

  @Mixin CommandSpec options = OptionSpecs.of(List.of(Options.BUILD, Options.ALLOW_UNCONTAINED));

  ReplayCommand(Session session) {
    super(session);
  }

  @Override
  ExitStatus call() {
    return new OutputFolders(session).reading(Values.path(folder), this::replay);
  }

  private ExitStatus replay(Path given) {
    ReplayScope scope = ReplayScope.of(given);
    ConflictMarkers.requireNone(scope.out());
    ExitStatus status = ExitStatus.DECIDED;
    boolean ranAny = false;
    for (String path : scope.paths()) {
      try (OutputCopy copy = OutputCopy.withoutVerdicts(scope.out())) {
        TerminalConsole quiet = session.console().withoutOutput();
        quiet.rename(copy.path(), scope.out());
        ExitStatus checked =
            CheckCommand.checkPath(
                new Session(quiet, session.engines(), session.budget(), session.clangFlags()),
                copy.path(),
                path,
                settings(scope));
        if (checked == ExitStatus.INTERRUPTED) {
          return checked;
        }
        ReplayResult result = ReplayResult.of(scope, copy.path());
        session.console().print(ReplayText.of(result, !scope.isWhole()));
        ranAny |= !result.isEmpty();
        status =
            status
                .and(result.asBefore() ? ExitStatus.DECIDED : ExitStatus.OPEN)
                .and(isError(checked, result) ? checked : ExitStatus.DECIDED);
      }
    }
    if (!ranAny && status == ExitStatus.DECIDED) {
      throw ReplayScope.missing(given);
    }
    return status;
  }

  /** Requirements do not count, and a source with an error is a suite that does not build. */
  private static boolean isError(ExitStatus checked, ReplayResult result) {
    return switch (checked) {
      case DECIDED, OPEN -> false;
      case USER, UNSUPPORTED -> result.failures().isEmpty();
      case RESOURCES, INTERNAL, INTERRUPTED -> true;
    };
  }

  private Settings settings(ReplayScope scope) {
    return OptionSpecs.given(options)
        .followedBy(scope.defaults())
        .followedBy(
            new Settings(
                List.of(
                    new Setting(Options.ONLY_REPLAY, scope.unit()),
                    new Setting(Options.ONLY_OWN_SUITES, "true"),
                    new Setting(Options.EXISTING, "false"),
                    new Setting(Options.FORMAT, "none"))));
  }
}
