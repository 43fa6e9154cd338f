package org.farkas.cli.manual;

import java.util.List;
import org.farkas.job.options.Option;
import org.farkas.job.options.Option.Group;
import org.farkas.report.console.Style;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Lays out a group of the options of {@code generate} in columns: flag, languages and text. */
@NullMarked
public final class OptionTable {
  /** Longer flags get a line of their own. */
  private static final int FLAG_COLUMNS = 26;

  private static final String ROW = "  %-" + FLAG_COLUMNS + "s%-7s";

  private OptionTable() {}

  /** The group with its heading. Options for research have their details, the others do not. */
  public static String of(CommandSpec generate, Group group, Style style) {
    StringBuilder text = new StringBuilder(heading(group.title, style));
    for (OptionSpec spec : members(generate, group)) {
      String flag = usage(spec);
      if (flag.length() >= FLAG_COLUMNS) {
        text.append("  ").append(flag).append('\n');
        flag = "";
      }
      String languages = "all";
      String help = String.join(" ", spec.description());
      if (spec.userObject() instanceof Option<?> option) {
        languages = label(option.languages());
        help = group.isForResearch() ? option.help() : option.summary();
      }
      text.append(style.wrap(help, ROW.formatted(flag, languages), ROW.formatted("", "")));
    }
    return text.toString();
  }

  public static String heading(String title, Style style) {
    return "\n" + (style.ansi() ? Ansi.ON : Ansi.OFF).string("@|bold " + title + ":|@") + "\n";
  }

  /** The options that all commands have are in the group {@code OTHER}. */
  static List<OptionSpec> members(CommandSpec generate, Group group) {
    return generate.options().stream()
        .filter(
            each ->
                group
                    == (each.userObject() instanceof Option<?> option
                        ? option.group()
                        : Group.OTHER))
        .toList();
  }

  /** All spellings of a flag, and its value. */
  static String usage(OptionSpec spec) {
    return String.join(", ", spec.names())
        + (spec.arity().max() == 0 ? "" : "=" + spec.paramLabel());
  }

  /** Such as {@code C/C++}, or {@code all}. */
  public static String label(List<String> languages) {
    return languages.equals(Option.ALL_LANGUAGES) ? "all" : String.join("/", languages);
  }
}
