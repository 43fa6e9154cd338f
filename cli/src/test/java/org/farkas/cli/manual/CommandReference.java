package org.farkas.cli.manual;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.farkas.job.options.Option.Group;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** The generated part of {@code docs/reference/commands.md}. */
@NullMarked
public final class CommandReference {
  private final StringBuilder page = new StringBuilder();
  private final CommandSpec generate;

  private CommandReference(CommandSpec generate) {
    this.generate = generate;
  }

  /** Describes each option once: other commands refer to {@code generate}. */
  public static String of(CommandLine program) {
    CommandReference reference = new CommandReference(generate(program));
    program
        .getSubcommands()
        .values()
        .forEach(each -> reference.command(each, program.getCommandSpec()));
    Topic.ALL.forEach(reference::topic);
    return reference.page.toString().replaceAll("\n{3,}", "\n\n").strip() + "\n";
  }

  static CommandSpec generate(CommandLine program) {
    return Objects.requireNonNull(program.getSubcommands().get("generate")).getCommandSpec();
  }

  private void command(CommandLine command, CommandSpec program) {
    CommandSpec spec = command.getCommandSpec();
    paragraph("## " + spec.qualifiedName());
    paragraph("```text\n" + command.getHelp().synopsis(0).replace("   or: ", "") + "```");
    for (String line : spec.usageMessage().description()) {
      paragraph(Markdown.text(line));
    }
    if (spec.equals(generate)) {
      for (Group group : Group.values()) {
        paragraph("### " + Markdown.text(group.title));
        OptionTable.members(spec, group).stream()
            .filter(each -> program.findOption(each.longestName()) == null)
            .forEach(this::option);
      }
      return;
    }
    spec.positionalParameters().stream()
        .filter(each -> !isOfGenerate(each))
        .forEach(each -> page.append(Markdown.item(each.paramLabel(), each.description())));
    List<String> shared = new ArrayList<>();
    for (OptionSpec option : spec.options().stream().filter(it -> !it.hidden()).toList()) {
      OptionSpec same = generate.findOption(option.longestName());
      if (same == null || !Arrays.equals(same.description(), option.description())) {
        option(option);
      } else if (program.findOption(option.longestName()) == null) {
        shared.addAll(List.of(option.names()));
      }
    }
    if (!shared.isEmpty()) {
      page.append("* As for `generate`: ").append(Markdown.codes(shared)).append(".\n");
    }
  }

  private boolean isOfGenerate(PositionalParamSpec parameter) {
    return generate.positionalParameters().stream()
        .anyMatch(each -> Arrays.equals(each.description(), parameter.description()));
  }

  private void option(OptionSpec option) {
    page.append(Markdown.item(OptionTable.usage(option), option.description()));
  }

  private void topic(Topic topic) {
    paragraph("## " + topic.title());
    paragraph(Markdown.text(topic.text()));
    topic.entries().forEach(each -> page.append(Markdown.item(each.term(), each.text())));
  }

  private void paragraph(String text) {
    page.append('\n').append(text).append("\n\n");
  }
}
