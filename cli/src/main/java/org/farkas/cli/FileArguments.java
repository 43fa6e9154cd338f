package org.farkas.cli;

import java.nio.file.Path;
import org.farkas.base.DiagnosticException;
import org.farkas.job.options.Values;
import picocli.CommandLine.Parameters;

/** The source file. */
final class FileArguments {
  @Parameters(
      arity = "0..1",
      paramLabel = "PATH",
      description =
          "A source file, a jar or a folder; for generate, check and measure also a"
              + " compile_commands.json.")
  String file;

  Path path() {
    if (file == null) {
      throw DiagnosticException.user(
          "bad-option",
          "Missing required parameter: 'PATH'",
          "name a file or folder, or a Java class with --class");
    }
    return Values.path(file);
  }
}
