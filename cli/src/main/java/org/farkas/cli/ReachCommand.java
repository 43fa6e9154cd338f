package org.farkas.cli;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.farkas.app.questions.Answers;
import org.farkas.cli.mcp.Tools;
import org.farkas.cli.options.OptionSpecs;
import org.farkas.job.ExitStatus;
import org.farkas.job.options.Options;
import org.farkas.job.options.Settings;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code farkas reach}. */
@Command(
    name = "reach",
    description =
        "Gives each target of one line a test, a checked proof, or the reason why it is open. It"
            + " changes no file.",
    customSynopsis = "farkas reach [OPTION]... FILE:LINE [PATH] [-- CLANG-FLAG...]")
@NullMarked
final class ReachCommand extends Subcommand {
  @Parameters(index = "0", paramLabel = "FILE:LINE", description = "From the project's root.")
  String place = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "PATH",
      description = "The project (default: .).")
  String path = ".";

  @Option(names = "--json", description = "Print the answer as farkas mcp gives it.")
  boolean json;

  @Mixin
  CommandSpec options =
      OptionSpecs.of(
          Stream.concat(Stream.of(Options.BUDGET), QuietJobs.OPTIONS.stream()).toList(),
          Map.of(Options.BUDGET, "Time for the search (default: 10s)."));

  ReachCommand(Session session) {
    super(session);
  }

  @Override
  ExitStatus call() {
    Matcher parts = ExplainCommand.parts(place);
    Settings given = OptionSpecs.given(options);
    QuietJobs jobs =
        QuietJobs.of(session, path, given.filter(it -> !it.option().equals(Options.BUDGET)));
    Answers.Reach answer =
        jobs.open()
            .reach(
                parts.group(1),
                Integer.parseInt(parts.group(2)),
                given.find(Options.BUDGET).orElse(Tools.SEARCH_MILLIS),
                jobs.within(session.budget(), _ -> {}));
    session.console().print(json ? Answers.json(answer) + "\n" : text(answer));
    return answer.isDecided() ? ExitStatus.DECIDED : ExitStatus.OPEN;
  }

  private static String text(Answers.Reach answer) {
    StringBuilder text = new StringBuilder(answer.file() + ":" + answer.line() + "\n");
    for (Answers.Verdict each : answer.targets()) {
      text.append("  %s  %s\n".formatted(each.verdict(), each.target()));
      text.append((each.test() + each.proof() + each.reason()).indent(6));
    }
    answer.tests().stream()
        .filter(it -> !it.isNew() || answer.patch().isEmpty())
        .forEach(it -> text.append("\n" + it.code() + "\n"));
    if (!answer.patch().isEmpty()) {
      text.append("\nTo keep the new tests, pass this output to git apply:\n\n" + answer.patch());
    }
    return text + (answer.advice().isEmpty() ? "" : "\nNote: " + answer.advice() + "\n");
  }
}
