package org.farkas.cli;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.OptionSpec;

/** The help of {@code farkas generate}: the common options first, then the others by topic. */
@NullMarked
final class GenerateHelp {
  private record Group(String title, List<String> options) {}

  private static final Group COMMON =
      group(
          "Common options",
          "--function --all --class --class-path --criterion --budget --framework --out");

  /** An option that no group names is listed under "Other options". */
  private static final List<Group> GROUPS =
      List.of(
          COMMON,
          group("Code under test", "--with --scope --postcondition --wrap --config"),
          group(
              "Project runs",
              "--include --exclude --callees --total-budget --require --accept --format --spark"
                  + " --spark-conf"),
          group(
              "Inputs (C)",
              "--range --length --string --buffer --not-null --alias --globals --precondition"
                  + " --calls --volatile-reads --variadic"),
          group(
              "Search",
              "--strategy --minimise --seeds --seed --deterministic --jobs --workers"
                  + " --count-paths"),
          group(
              "With --criterion paths or k-paths (C)",
              "--aliases --external-aliases --oracle --measure --kept-tests --resume"),
          group(
              "Tuning of single strategies",
              "--coarsening --top-paths --retries --tree-solver --tree-repeats --loop-count"
                  + " --export-lp --without --algorithm --fitness --hybrid"));

  /** Longer option names get a line of their own. */
  private static final int NAME_COLUMNS = 22;

  private GenerateHelp() {}

  private static Group group(String title, String options) {
    return new Group(title, List.of(options.split(" ", -1)));
  }

  /** Only the first screen of {@link #full}. */
  static String brief(CommandLine command, Ansi ansi) {
    Help help = help(command, ansi);
    return head(help)
        + section(help, COMMON.title(), options(command, COMMON))
        + "\nAll options: farkas help generate\n";
  }

  static String full(CommandLine command, Ansi ansi) {
    Help help = help(command, ansi);
    StringBuilder text = new StringBuilder(head(help));
    List<OptionSpec> others = new ArrayList<>(command.getCommandSpec().options());
    others.removeIf(OptionSpec::hidden);
    for (Group group : GROUPS) {
      List<OptionSpec> options = options(command, group);
      others.removeAll(options);
      text.append(section(help, group.title(), options));
    }
    return text.append(section(help, "Other options", others)).toString();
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

  private static List<OptionSpec> options(CommandLine command, Group group) {
    return group.options().stream().map(command.getCommandSpec()::findOption).toList();
  }

  private static String section(Help help, String title, List<OptionSpec> options) {
    Help.Layout layout = help.createDefaultLayout();
    options.forEach(option -> layout.addOption(option, help.parameterLabelRenderer()));
    return "\n" + title + ":\n" + layout;
  }
}
