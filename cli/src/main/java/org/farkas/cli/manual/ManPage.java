package org.farkas.cli.manual;

import java.util.Locale;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Renders a program and its commands as one page of roff. Picocli's own generator writes AsciiDoc,
 * which would make Asciidoctor a requirement of the build.
 */
@NullMarked
public final class ManPage {
  private final StringBuilder page = new StringBuilder();

  private ManPage() {}

  /** Returns the page, with every option of every command. */
  public static String of(CommandLine program, String version) {
    ManPage man = new ManPage();
    man.request(".TH FARKAS 1 \"\" \"Farkas " + version + "\" \"User Commands\"");
    man.request(".nh\n.ad l\n.SH NAME");
    man.text("farkas - generate test suites and prove the remaining targets infeasible");
    man.request(".SH SYNOPSIS");
    man.synopsis(program);
    man.request(".SH DESCRIPTION");
    man.text(program.getCommandSpec().usageMessage().description());
    program.getSubcommands().values().forEach(man::command);
    man.request(".SH SEE ALSO");
    man.text(
        "The folder docs of the installation holds the manual. See docs/exit-codes.md for exit"
            + " codes, and docs/install.md for environment variables and the cache.");
    return man.page.toString();
  }

  private void command(CommandLine command) {
    CommandSpec spec = command.getCommandSpec();
    request(".SH FARKAS " + spec.name().toUpperCase(Locale.ROOT));
    synopsis(command);
    request(".PP");
    text(spec.usageMessage().description());
    spec.positionalParameters().forEach(each -> argument(each.paramLabel(), each));
    for (OptionSpec option : spec.options()) {
      String value = option.arity().max() == 0 ? "" : " " + option.paramLabel();
      argument(String.join(", ", option.names()) + value, option);
    }
  }

  private void synopsis(CommandLine command) {
    request(".nf");
    text(command.getHelp().synopsis(0));
    request(".fi");
  }

  private void argument(String name, ArgSpec argument) {
    request(".TP\n.B");
    text(name);
    text(argument.description());
  }

  private void request(String line) {
    page.append(line).append('\n');
  }

  private void text(String... paragraphs) {
    CommandLine.Help.Ansi.OFF
        .string(String.join("\n", paragraphs).replace("%n", "\n").replace("%%", "%"))
        .lines()
        .map(String::strip)
        .filter(line -> !line.isEmpty())
        .forEach(line -> request(escaped(line)));
  }

  /** The leading zero-width character keeps a line that starts with a dot from being a request. */
  private static String escaped(String line) {
    StringBuilder result = new StringBuilder("\\&");
    line.codePoints()
        .forEach(
            character ->
                result.append(
                    switch (character) {
                      case '\\' -> "\\e";
                      case '-' -> "\\-";
                      case '\'' -> "\\(aq";
                      case '`' -> "\\(ga";
                      default ->
                          character < 128
                              ? Character.toString(character)
                              : "\\[u%04X]".formatted(character);
                    }));
    return result.toString();
  }
}
