package org.farkas.cli.options;

import org.farkas.cli.manual.OptionTable;
import org.farkas.job.options.Option.Group;
import org.farkas.report.console.Style;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Ansi;

/** The help of {@code farkas generate}: the common options first, then the others by topic. */
@NullMarked
public final class GenerateHelp {
  private GenerateHelp() {}

  /** Only the first screen of {@link #full}. */
  public static String brief(CommandLine command, Style style) {
    return firstScreen(command, style) + "\nAll options: farkas help generate\n";
  }

  /** All options but those for research. */
  public static String full(CommandLine command, Style style) {
    StringBuilder text = new StringBuilder(firstScreen(command, style));
    for (Group group : Group.values()) {
      if (group != Group.COMMON && !group.isForResearch()) {
        text.append(OptionTable.of(command.getCommandSpec(), group, style));
      }
    }
    return text
        + "\nAll criteria, and the options of single strategies: farkas help strategies\n"
        + "More about each option: docs/reference/commands.md\n";
  }

  private static String firstScreen(CommandLine command, Style style) {
    Help help = new Help(command.getCommandSpec(), Help.defaultColorScheme(Ansi.OFF));
    return help.synopsisHeading()
        + help.synopsis(help.synopsisHeadingLength())
        + help.description()
        + "The second column gives the languages that an option is for.\n"
        + OptionTable.of(command.getCommandSpec(), Group.COMMON, style);
  }
}
