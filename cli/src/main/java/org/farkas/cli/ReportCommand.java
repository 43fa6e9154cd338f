package org.farkas.cli;

import java.util.List;
import org.farkas.app.report.FormatArguments;
import org.farkas.app.requirements.RequirementsFile;
import org.farkas.base.DiagnosticException;
import org.farkas.cli.options.OptionSpecs;
import org.farkas.job.ExitStatus;
import org.farkas.job.options.Options;
import org.farkas.job.options.Settings;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;

/** {@code farkas report}. */
@Command(
    name = "report",
    description =
        "Writes an HTML report of stored results, and files for CI servers, into OUT/report.",
    customSynopsis = "farkas report [OPTION]... [OUT]")
@NullMarked
final class ReportCommand extends Subcommand {

  @Mixin
  CommandSpec options =
      OptionSpecs.of(List.of(Options.FORMAT, Options.ALL_FINDINGS, Options.REQUIREMENTS));

  @Mixin ResultArguments results = new ResultArguments();

  ReportCommand(Session session) {
    super(session);
  }

  @Override
  ExitStatus call() {
    OptionSpecs.given(options)
        .find(Options.REQUIREMENTS)
        .ifPresent(it -> RequirementsFile.read(it, session.console()::note));
    Settings given = OptionSpecs.given(options);
    if (FormatArguments.none(given)) {
      throw DiagnosticException.user("bad-option", "--format none is for generate", "leave it out");
    }
    session
        .console()
        .print(
            FormatArguments.lines(
                results
                    .job(session)
                    .withRequirements(given)
                    .write(FormatArguments.formats(given), given.get(Options.ALL_FINDINGS))));
    return session.budget().cancelled() ? ExitStatus.INTERRUPTED : ExitStatus.DECIDED;
  }
}
