package org.farkas.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.farkas.app.SourceRequest;
import org.farkas.app.c.ListJob;
import org.farkas.app.jvm.ClassJobs;
import org.farkas.app.jvm.JavaInput;
import org.farkas.criteria.Criterion;
import org.farkas.job.ExitStatus;
import org.farkas.model.Decision;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code farkas list}. */
@Command(
    name = "list",
    description = {
      "Lists the functions, decisions, conditions and targets of a C file, or the methods of a Java"
          + " class.",
      "For a Java project, lists its classes with their targets.",
      "Everything after -- goes to clang."
    },
    customSynopsis = "farkas list [OPTION]... FILE [-- CLANG-FLAG...]",
    sortOptions = false,
    mixinStandardHelpOptions = true,
    versionProvider = VersionText.class)
final class ListCommand implements Callable<ExitStatus> {
  private final Session session;

  @Mixin FileArguments file = new FileArguments();

  @Mixin JavaArguments java = new JavaArguments();

  @Option(
      names = "--function",
      paramLabel = "NAME",
      description = "List only this function (repeatable).")
  List<String> functions = new ArrayList<>();

  /** What any criterion asks for, to be counted. */
  private static final Set<Decision.Kind> ALL =
      Criterion.ALL.stream()
          .flatMap(criterion -> criterion.onRequest().stream())
          .collect(Collectors.toSet());

  @Option(
      names = "--config",
      paramLabel = "FILE|none",
      description =
          "Also read flags for clang, or the class path, from this file (default: farkas.yaml next"
              + " to the source).")
  String config = "";

  ListCommand(Session session) {
    this.session = session;
  }

  @Override
  public ExitStatus call() {
    Optional<JavaInput> classes = java.input(file);
    if (classes.isPresent()) {
      session.console().status("", "reading the classes");
      if (java.classPath.isEmpty()) {
        JavaCommand.configuration(config, classes.get().path()).stream()
            .flatMap(each -> each.projectEntries().stream())
            .filter(entry -> entry.option().equals("class-path"))
            .forEach(entry -> java.classPath.add(entry.value()));
      }
      session.console().print(ClassJobs.list(java.input(file).orElseThrow()));
      return ExitStatus.DECIDED;
    }
    List<String> flags = new ArrayList<>();
    Configured.find(config, file.path()).ifPresent(each -> flags.addAll(each.flags(file.path())));
    flags.addAll(session.clangFlags());
    SourceRequest source = new SourceRequest(file.path(), flags, ALL, false, false);
    TerminalConsole console = session.console();
    console.print(
        ListJob.run(source, functions, session.engines(), console.style(), console::note));
    return ExitStatus.DECIDED;
  }
}
