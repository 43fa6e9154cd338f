package org.farkas.cli;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.base.DiagnosticException;
import org.farkas.job.ExitStatus;
import org.farkas.job.options.Values;
import org.farkas.report.console.LineText;
import org.farkas.report.coverage.LineExplanation;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code farkas explain}. */
@Command(
    name = "explain",
    description = "Shows the targets, truth tables, tests and proofs of one source line.",
    customSynopsis = "farkas explain [OPTION]... OUT FILE:LINE")
@NullMarked
final class ExplainCommand extends Subcommand {
  /** A column is allowed, so that a place can be copied from a message. */
  private static final Pattern PLACE = Pattern.compile("(.+?):(\\d{1,9})(?::\\d+)?:?");

  @Mixin ResultArguments results = new ResultArguments();

  @Parameters(
      index = "1",
      paramLabel = "FILE:LINE",
      description = "Such as src/pump.c:58. The end of the path is enough if it is unique.")
  String place = "";

  ExplainCommand(Session session) {
    super(session);
  }

  /** The file and the line, as the first two groups. */
  static Matcher parts(String place) {
    Matcher parts = PLACE.matcher(place);
    if (!parts.matches()) {
      throw DiagnosticException.user(
          "bad-option", "'" + place + "' is not FILE:LINE", "write it like src/pump.c:58");
    }
    return parts;
  }

  @Override
  ExitStatus call() {
    Matcher parts = parts(place);
    LineExplanation line =
        results
            .job(session)
            .explain(Values.path(parts.group(1)).toString(), Integer.parseInt(parts.group(2)));
    session.console().print(LineText.of(line, session.console().style()));
    return session.budget().cancelled() ? ExitStatus.INTERRUPTED : ExitStatus.DECIDED;
  }
}
