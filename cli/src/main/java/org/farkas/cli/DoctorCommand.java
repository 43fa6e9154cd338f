package org.farkas.cli;

import java.util.ArrayList;
import java.util.List;
import org.farkas.app.board.Boards;
import org.farkas.app.c.DoctorJob;
import org.farkas.base.DiagnosticException;
import org.farkas.job.ExitStatus;
import org.farkas.job.Installation;
import org.farkas.replay.EnvironmentCheck;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code farkas doctor}. */
@Command(
    name = "doctor",
    description = "Checks that this machine has everything that Farkas needs.",
    customSynopsis = {
      "farkas doctor",
      "   or: farkas doctor --qualify [OPTION]... [-- CLANG-FLAG...]"
    })
final class DoctorCommand extends Subcommand {

  @Option(
      names = "--qualify",
      description =
          "Run programs with known verdicts through Farkas and your compiler, and store the outcome"
              + " for farkas report --format evidence. The options below need it.")
  boolean qualify;

  @Mixin QualifyArguments qualification = new QualifyArguments();
  @Spec CommandSpec command;

  DoctorCommand(Session session) {
    super(session);
  }

  @Override
  ExitStatus call() {
    if (qualify) {
      return qualification.qualify(session);
    }
    List<OptionSpec> given = command.commandLine().getParseResult().matchedOptions();
    if (!given.isEmpty()) {
      throw DiagnosticException.user(
          "bad-option", given.getFirst().longestName() + " needs --qualify", "add --qualify");
    }
    List<EnvironmentCheck> checks = new ArrayList<>(DoctorJob.run());
    checks.addAll(Boards.checks());
    StringBuilder text = new StringBuilder("farkas " + Installation.version() + "\n");
    int width = checks.stream().mapToInt(check -> check.name().length()).max().orElse(0);
    for (EnvironmentCheck check : checks) {
      text.append(
          ("%-8s %-" + width + "s  %s\n")
              .formatted(word(check.status()), check.name(), check.detail()));
      if (!check.advice().isEmpty()) {
        text.append(" ".repeat(9)).append(check.advice()).append('\n');
      }
    }
    boolean healthy = DoctorJob.healthy(checks);
    String languages = DoctorJob.containsJava(checks) ? "" : " for C and C++";
    text.append(
        healthy ? "Farkas works here" + languages + ".\n" : "Farkas does not work here yet.\n");
    session.console().print(text.toString());
    return healthy ? ExitStatus.DECIDED : ExitStatus.RESOURCES;
  }

  private static String word(EnvironmentCheck.Status status) {
    return switch (status) {
      case OK -> "ok";
      case OPTIONAL_MISSING -> "without";
      case MISSING -> "MISSING";
    };
  }
}
