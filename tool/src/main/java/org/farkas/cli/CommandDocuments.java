package org.farkas.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Constructor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.farkas.app.c.ClangEngine;
import org.farkas.base.Budget;
import org.farkas.cli.manual.ManPage;
import org.farkas.job.Version;
import org.farkas.report.console.Style;
import org.jspecify.annotations.NullMarked;
import picocli.AutoComplete;
import picocli.CommandLine;

/** Writes the shell completion and the man page of a release; see {@code scripts/package}. */
@NullMarked
public final class CommandDocuments {
  private static final Pattern LISTED_COMMAND = Pattern.compile("(?m)^  ([a-z]+)  ");

  private CommandDocuments() {}

  /** Takes the paths of the completion script and of the man page. */
  public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
    CommandLine program = program();
    Files.writeString(Path.of(arguments[0]), AutoComplete.bash("farkas", program));
    Files.writeString(Path.of(arguments[1]), ManPage.of(program, Version.text()));
  }

  /**
   * The program with the commands that {@code farkas --help} lists: NAME is {@code NameCommand}.
   */
  static CommandLine program() throws ReflectiveOperationException {
    StringWriter help = new StringWriter();
    PrintWriter out = new PrintWriter(help);
    TerminalConsole console = new TerminalConsole(out, out, Style.PLAIN, List.of());
    Budget budget = Budget.ofMillis(Long.MAX_VALUE);
    Cli.run(List.of("--help"), console, ClangEngine::open, budget);
    Session session = new Session(console, ClangEngine::open, budget, List.of(), List.of());

    CommandLine program = new CommandLine(new FarkasCommand());
    for (String name :
        LISTED_COMMAND.matcher(help.toString()).results().map(each -> each.group(1)).toList()) {
      String type = name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1) + "Command";
      Constructor<?> constructor =
          Class.forName(Cli.class.getPackageName() + "." + type)
              .getDeclaredConstructor(Session.class);
      program.addSubcommand(constructor.newInstance(session));
    }
    if (program.getSubcommands().isEmpty()) {
      throw new IllegalStateException("farkas --help lists no commands: " + help);
    }
    return program;
  }
}
