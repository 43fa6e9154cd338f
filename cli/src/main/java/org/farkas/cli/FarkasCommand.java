package org.farkas.cli;

import java.util.concurrent.Callable;
import org.farkas.base.DiagnosticException;
import org.farkas.job.ExitStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The program without a command. */
@Command(
    name = "farkas",
    customSynopsis = "farkas COMMAND [OPTION]... [-- CLANG-FLAG...]",
    description =
        "Generates unit tests for C, C++ and Java that reach every reachable coverage target,"
            + " and proves which targets no input can reach.",
    footer =
        "%nThe options of a command: farkas help COMMAND%nOptions for research: farkas help"
            + " strategies",
    sortOptions = false,
    mixinStandardHelpOptions = true)
final class FarkasCommand implements Callable<ExitStatus> {
  /** Only for the help and the completion: {@link VerboseLog} takes it before parsing. */
  @Option(
      names = VerboseLog.OPTION,
      scope = ScopeType.INHERIT,
      arity = "0",
      description = "Write a debug log to standard error, to attach to a bug report.")
  boolean verbose;

  @Override
  public ExitStatus call() {
    throw DiagnosticException.user(
        "no-command",
        "no command given",
        "use generate, check, diff, measure, run, report, explain, list, replay, certify or doctor;"
            + " see farkas --help");
  }
}
