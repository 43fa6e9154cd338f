package org.farkas.cli.strategy;

import org.farkas.cli.manual.OptionTable;
import org.farkas.cli.manual.Topic;
import org.farkas.job.options.Option.Group;
import org.farkas.job.options.PublishedSystem;
import org.farkas.report.console.Style;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Model.CommandSpec;

/** The text of {@code farkas help strategies}: the options of {@code generate} for research. */
@NullMarked
public final class StrategyHelp {
  public static final String TOPIC = "strategies";

  private StrategyHelp() {}

  public static String text(CommandSpec generate, Style style) {
    StringBuilder text =
        new StringBuilder(
            """
            Further options of farkas generate, mostly for research.
            The default strategy, portfolio, suits most code.
            """);
    text.append(OptionTable.heading("Values of --criterion", style));
    for (Topic.Entry each : Topic.CRITERIA.entries()) {
      text.append(style.wrap(each.text(), "  %-7s".formatted(each.term()), " ".repeat(9)));
    }
    for (Group group : Group.values()) {
      if (group.isForResearch()) {
        text.append(OptionTable.of(generate, group, style));
      }
    }
    text.append(OptionTable.heading("Published systems", style))
        .append(
            """
            --strategy also takes the name of a published system. The name stands for
            the options below it; options that you give yourself take precedence.

            """);
    for (PublishedSystem each : PublishedSystem.ALL) {
      text.append("%s (%s) - %s\n".formatted(each.name(), each.languages(), each.title()));
      text.append(style.wrap(each.commandLine(), "    ", "      "));
    }
    return text.append("\nThe other options: farkas help generate\n").toString();
  }
}
