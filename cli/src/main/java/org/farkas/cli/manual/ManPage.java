package org.farkas.cli.manual;

import java.util.Locale;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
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
    Topic.ALL.forEach(man::topic);
    man.request(".SH SEE ALSO");
    man.text(
        "The folder docs of the installation holds the manual. See docs/reference/errors.md for"
            + " exit codes, and docs/reference/configuration.md for farkas.yaml.");
    return man.page.toString();
  }

  private void command(CommandLine command) {
    CommandSpec spec = command.getCommandSpec();
    request(".SH FARKAS " + spec.name().toUpperCase(Locale.ROOT));
    synopsis(command);
    request(".PP");
    text(spec.usageMessage().description());
    spec.positionalParameters().forEach(each -> entry(each.paramLabel(), each.description()));
    for (OptionSpec option : spec.options().stream().filter(it -> !it.hidden()).toList()) {
      String value = option.arity().max() == 0 ? "" : " " + option.paramLabel();
      entry(String.join(", ", option.names()) + value, option.description());
    }
  }

  private void synopsis(CommandLine command) {
    request(".nf");
    text(command.getHelp().synopsis(0));
    request(".fi");
  }

  private void topic(Topic topic) {
    request(".SH " + topic.title().toUpperCase(Locale.ROOT));
    for (String paragraph : topic.text().split("\n\n", -1)) {
      request(".PP");
      text(paragraph);
    }
    topic.entries().forEach(each -> entry(each.term(), each.text()));
  }

  private void entry(String name, String... description) {
    request(".TP\n.B");
    text(name);
    text(description);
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
