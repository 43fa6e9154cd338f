package org.farkas.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.farkas.app.campaign.TaskOrder;
import org.farkas.app.campaign.TaskPlace;
import org.farkas.app.campaign.TaskServer;
import org.farkas.app.config.ConfigurationFile;
import org.farkas.app.config.RunConfiguration;
import org.farkas.app.jvm.ClassTask;
import org.farkas.app.jvm.JavaOptions;
import org.farkas.app.jvm.JavaSettings;
import org.farkas.app.project.LinkTask;
import org.farkas.app.project.ModuleTask;
import org.farkas.base.Platform;
import org.farkas.base.json.RecordJson;
import org.farkas.job.ExitStatus;
import org.farkas.job.options.Option;
import org.farkas.job.options.Settings;
import org.farkas.job.project.ProjectOptions;
import org.jspecify.annotations.NullMarked;

/** The child process of a campaign's executor: {@code TaskMain MIRROR}. */
@NullMarked
public final class TaskMain {
  private TaskMain() {}

  /** See {@link TaskServer}. */
  public static void main(String[] arguments) throws IOException {
    TaskServer.serve(Path.of(arguments[0]), TaskMain::module, TaskMain::end);
  }

  private static void end(ExitStatus status) {
    ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
    Runtime.getRuntime().halt(status.code());
  }

  private static Record module(TaskPlace place) {
    Platform.current().requireSupported();
    TaskOrder order = place.order();
    Settings given = SparkArguments.ofTask(order.arguments(), place.of(order.out()));
    if (order.kind().equals(ClassTask.class.getSimpleName())) {
      JavaOptions options = JavaSettings.options(given);
      ProjectOptions project =
          RunConfiguration.of(Option.Language.JAVA, given, Optional.empty())
              .projectOptions(options.criterion().name(), Optional.empty());
      return RecordJson.parse(order.work(), ClassTask.class).run(place, project, options);
    }
    Optional<ConfigurationFile> file =
        Optional.of(order.configuration())
            .filter(each -> !each.isEmpty())
            .map(place::of)
            .map(ConfigurationFile::readCopy);
    // The driver has found the sources and their flags, and has printed all notes about options.
    CRunOptions options =
        new CRunOptions(
            RunConfiguration.of(Option.Language.C, given, file)
                .withStored(SparkArguments.storedOfTask(order.arguments())),
            Path.of(""),
            List.of(),
            _ -> {});
    if (order.kind().equals(LinkTask.class.getSimpleName())) {
      return RecordJson.parse(order.work(), LinkTask.class).run(place, options::module);
    }
    return RecordJson.parse(order.work(), ModuleTask.class)
        .run(
            place,
            options.configuration().projectOptions(options.criterion(), Optional.empty()),
            options::module);
  }
}
