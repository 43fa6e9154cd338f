package org.farkas.cli;

import org.farkas.job.options.Option;
import org.farkas.job.options.Option.Group;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.OptionSpec;

/** The help of {@code farkas generate}: the common options first, then the others by topic. */
@NullMarked
final class GenerateHelp {
  /** Longer option names get a line of their own. */
  private static final int NAME_COLUMNS = 22;

  private GenerateHelp() {}

  /** Only the first screen of {@link #full}. */
  static String brief(CommandLine command, Ansi ansi) {
    Help help = help(command, ansi);
    return head(help) + section(help, Group.COMMON) + "\nAll options: farkas help generate\n";
  }

  static String full(CommandLine command, Ansi ansi) {
    Help help = help(command, ansi);
    StringBuilder text = new StringBuilder(head(help));
    for (Group group : Group.values()) {
      text.append(section(help, group));
    }
    return text.toString();
  }

  private static Help help(CommandLine command, Ansi ansi) {
    command.setUsageHelpLongOptionsMaxWidth(NAME_COLUMNS);
    return new Help(command.getCommandSpec(), Help.defaultColorScheme(ansi));
  }

  private static String head(Help help) {
    return help.synopsisHeading()
        + help.synopsis(help.synopsisHeadingLength())
        + help.description();
  }

  /** The options that all commands have are in the last group. */
  private static String section(Help help, Group group) {
    Help.Layout layout = help.createDefaultLayout();
    for (OptionSpec spec : help.commandSpec().options()) {
      if (group == (spec.userObject() instanceof Option<?> option ? option.group() : Group.OTHER)) {
        layout.addOption(spec, help.parameterLabelRenderer());
      }
    }
    return "\n" + group.title + ":\n" + layout;
  }
}
