package org.farkas.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.app.c.ClangEngine;
import org.farkas.app.campaign.TaskOrder;
import org.farkas.app.campaign.TaskPlace;
import org.farkas.app.campaign.TaskRun;
import org.farkas.app.config.ConfigurationFile;
import org.farkas.app.jvm.ClassTask;
import org.farkas.app.jvm.JavaOptions;
import org.farkas.app.project.ModuleTask;
import org.farkas.base.Budget;
import org.farkas.base.json.RecordJson;
import org.farkas.job.ExitStatus;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/** The child process of a campaign's task: {@code TaskMain MIRROR TASK RESULT NAME}. */
@NullMarked
public final class TaskMain {
  private TaskMain() {}

  /** The last argument only shows in process lists. */
  public static void main(String[] arguments) throws IOException {
    Thread.ofPlatform().daemon().name("executor").start(TaskMain::endWithExecutor);
    TaskRun.run(
        Path.of(arguments[0]), Path.of(arguments[1]), Path.of(arguments[2]), TaskMain::module);
    System.exit(0);
  }

  /** The executor never writes to the standard input, which ends when it is killed. */
  private static void endWithExecutor() {
    try {
      System.in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException _) {
      // An input that cannot be read has ended too.
    }
    ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
    Runtime.getRuntime().halt(ExitStatus.INTERRUPTED.code());
  }

  private static Record module(TaskPlace place) {
    Platform.current().requireSupported();
    TaskOrder order = place.order();
    // The driver has found the sources, so any name of a C file will do.
    List<String> arguments =
        new ArrayList<>(List.of("generate", "task.c", "--out=" + place.of(order.out())));
    arguments.addAll(order.arguments());
    // The driver has printed all notes about options.
    PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
    TerminalConsole console =
        new TerminalConsole(nowhere, nowhere, TerminalStyle.of(null, Map.of()), arguments);
    Session session =
        new Session(
            console, ClangEngine::open, Budget.ofMillis(Long.MAX_VALUE), arguments, List.of());
    GenerateCommand command = new GenerateCommand(session);
    ParseResult given =
        new CommandLine(command)
            .setExpandAtFiles(false)
            .parseArgs(session.ownArguments().toArray(String[]::new));
    if (order.kind().equals(ClassTask.class.getSimpleName())) {
      JavaOptions options = JavaCommand.options(command);
      return RecordJson.parse(order.work(), ClassTask.class)
          .run(
              place,
              ProjectCommand.options(
                  command, given, Optional.empty(), options.criterion().name(), Optional.empty()),
              options);
    }
    Optional<ConfigurationFile> configuration =
        Optional.of(order.configuration())
            .filter(each -> !each.isEmpty())
            .map(place::of)
            .map(ConfigurationFile::readCopy);
    return new ProjectCommand(session, given, configuration, command)
        .run(RecordJson.parse(order.work(), ModuleTask.class), place);
  }
}
