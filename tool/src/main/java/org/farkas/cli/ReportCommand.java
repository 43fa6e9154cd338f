package org.farkas.cli;

import java.util.concurrent.Callable;
import org.farkas.base.DiagnosticException;
import org.farkas.job.ExitStatus;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code farkas report}. */
@Command(
    name = "report",
    description =
        "Writes an HTML report of stored results, and files for CI servers, into OUT/report.",
    customSynopsis = "farkas report [OPTION]... OUT",
    sortOptions = false,
    mixinStandardHelpOptions = true,
    versionProvider = VersionText.class)
@NullMarked
final class ReportCommand implements Callable<ExitStatus> {
  private final Session session;

  @Mixin FormatArguments format = new FormatArguments();
  @Mixin ResultArguments results = new ResultArguments();

  ReportCommand(Session session) {
    this.session = session;
  }

  @Override
  public ExitStatus call() {
    if (format.none()) {
      throw DiagnosticException.user("bad-option", "--format none is for generate", "leave it out");
    }
    FormatArguments.print(
        results.job(session).write(format.formats(), results.certify(session)), session.console());
    return session.budget().cancelled() ? ExitStatus.INTERRUPTED : ExitStatus.DECIDED;
  }
}
