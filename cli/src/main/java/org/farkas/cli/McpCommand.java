package org.farkas.cli;

import java.io.PrintStream;
import org.farkas.cli.mcp.ToolServer;
import org.farkas.cli.mcp.Tools;
import org.farkas.cli.options.OptionSpecs;
import org.farkas.job.ExitStatus;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;

/** {@code farkas mcp}. */
@Command(
    name = "mcp",
    description = "Serves the tools gaps, reach, judge and compare by the Model Context Protocol.",
    customSynopsis = "farkas mcp [OPTION]... [PATH] [-- CLANG-FLAG...]")
@NullMarked
final class McpCommand extends Subcommand {
  @Parameters(arity = "0..1", paramLabel = "PATH", description = "The project (default: .).")
  String path = ".";

  @Mixin CommandSpec options = OptionSpecs.of(QuietJobs.OPTIONS);

  McpCommand(Session session) {
    super(session);
  }

  @Override
  ExitStatus call() {
    QuietJobs jobs = QuietJobs.of(session, path, OptionSpecs.given(options));
    jobs.open(); // bad options end the command before it serves
    PrintStream protocol = System.out;
    System.setOut(System.err);
    ToolServer.serve(System.in, protocol, new Tools(jobs::open, jobs::within), session.budget());
    return session.budget().cancelled() ? ExitStatus.INTERRUPTED : ExitStatus.DECIDED;
  }
}
