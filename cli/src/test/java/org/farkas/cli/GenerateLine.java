package org.farkas.cli;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.farkas.app.config.RunConfiguration;
import org.farkas.app.project.CProject;
import org.farkas.base.Budget;
import org.farkas.cli.options.OptionSpecs;
import org.farkas.job.ExitStatus;
import org.farkas.job.UserInterface;
import org.farkas.job.project.ProjectOptions;
import picocli.CommandLine;

/** The arguments of {@code generate} for C, for tests that take the place of the console. */
record GenerateLine(List<String> arguments) {
  CRunOptions options(String... clangFlags) {
    GenerateCommand command = new GenerateCommand(null);
    new CommandLine(command).parseArgs(arguments.toArray(String[]::new));
    RunConfiguration configuration =
        CodeUnderTest.of(command.file, OptionSpecs.given(command.options)).configuration();
    return new CRunOptions(
        configuration, Path.of(arguments.getFirst()), List.of(clangFlags), _ -> {});
  }

  ExitStatus run(UserInterface user, Budget whole) {
    CRunOptions options = options();
    ProjectOptions project =
        options.configuration().projectOptions(options.criterion(), Optional.empty());
    try (CProject files =
        new CProject(options.selection(), project, options::module, user, whole)) {
      return files.run(whole).status();
    }
  }
}
