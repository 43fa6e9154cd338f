package org.farkas.cli.release;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.farkas.app.c.ClangEngine;
import org.farkas.base.Budget;
import org.farkas.cli.Cli;
import org.farkas.cli.Session;
import org.farkas.cli.TerminalConsole;
import org.farkas.cli.manual.ManPage;
import org.farkas.job.Version;
import org.farkas.report.console.Style;
import org.jspecify.annotations.NullMarked;
import picocli.AutoComplete;
import picocli.CommandLine;

/**
 * Makes the documents that describe the command line: the shell completion and the man page of a
 * release (see {@code scripts/package}).
 */
@NullMarked
public final class CommandDocuments {
  private CommandDocuments() {}

  /** Takes the paths of the completion script and of the man page. */
  public static void main(String[] arguments) throws IOException {
    CommandLine program = program();
    Files.writeString(Path.of(arguments[0]), AutoComplete.bash("farkas", program));
    Files.writeString(Path.of(arguments[1]), ManPage.of(program, Version.text()));
  }

  /** The program with all its commands, in a session that never runs one. */
  public static CommandLine program() {
    PrintWriter out = new PrintWriter(Writer.nullWriter());
    TerminalConsole console = new TerminalConsole(out, out, Style.PLAIN, List.of());
    return Cli.program(
        new Session(console, ClangEngine::open, Budget.ofMillis(Long.MAX_VALUE), List.of()));
  }
}
