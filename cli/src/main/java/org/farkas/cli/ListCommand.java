package org.farkas.cli;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.farkas.app.SourceRequest;
import org.farkas.app.c.ListJob;
import org.farkas.app.jvm.ClassList;
import org.farkas.app.project.ProjectListing;
import org.farkas.cli.options.OptionSpecs;
import org.farkas.criteria.catalog.Criteria;
import org.farkas.job.ExitStatus;
import org.farkas.job.options.Options;
import org.farkas.job.options.Settings;
import org.farkas.model.Decision;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;

/** {@code farkas list}. */
@Command(
    name = "list",
    description = {
      "Lists the functions, decisions, conditions and targets of a C or C++ file, or the methods of"
          + " a Java class.",
      "For a C or C++ project, lists the files in scope and the expected time.",
      "For a Java project, lists its classes with their targets.",
      "Everything after -- goes to clang."
    },
    customSynopsis = "farkas list [OPTION]... PATH [-- CLANG-FLAG...]")
final class ListCommand extends Subcommand {

  @Mixin FileArguments file = new FileArguments();

  @Mixin
  CommandSpec options =
      OptionSpecs.of(
          List.of(
              Options.CLASS,
              Options.CLASS_PATH,
              Options.FUNCTION,
              Options.CONFIG,
              Options.INCLUDE,
              Options.EXCLUDE,
              Options.ALSO,
              Options.BUILD,
              Options.PRESET,
              Options.CMAKE_ARG),
          Map.of(
              Options.CLASS,
              "List only this class, such as com.acme.Account.",
              Options.FUNCTION,
              "List only this function (repeatable).",
              Options.CONFIG,
              "Read flags for clang, or the class path, from FILE."));

  /** What any criterion asks for, to be counted. */
  private static final Set<Decision.Kind> ALL =
      Criteria.ALL.stream()
          .flatMap(criterion -> criterion.onRequest().stream())
          .collect(Collectors.toSet());

  ListCommand(Session session) {
    super(session);
  }

  @Override
  ExitStatus call() {
    Settings given = OptionSpecs.given(options);
    List<String> functions = given.all(Options.FUNCTION);
    CodeUnderTest code =
        CodeUnderTest.of(file, given.filter(each -> !each.option().equals(Options.FUNCTION)));
    if (code.isJava()) {
      session.console().status("", "reading the classes");
      session.console().print(ClassList.of(code.javaInput(), session.console()::note));
      return ExitStatus.DECIDED;
    }
    CRunOptions own = code.cOptions(session);
    TerminalConsole console = session.console();
    if (!own.isSourceFile() && functions.isEmpty()) {
      Path out = own.configuration().settings().get(Options.OUT);
      console.print(
          ProjectListing.of(
              own.selection(), out, own::flags, console.style(), console, session.budget()));
      return ExitStatus.DECIDED;
    }
    SourceRequest source =
        new SourceRequest(file.path(), own.flags(file.path()), ALL, false, false);
    console.print(
        ListJob.run(source, functions, session.engines(), console.style(), console::note));
    return ExitStatus.DECIDED;
  }
}
