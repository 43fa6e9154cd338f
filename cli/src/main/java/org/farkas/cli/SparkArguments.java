package org.farkas.cli;

import static org.farkas.job.options.Values.bad;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.farkas.app.campaign.Campaign;
import org.farkas.app.campaign.SparkDriver;
import org.farkas.app.campaign.SparkOptions;
import org.farkas.app.config.RunConfiguration;
import org.farkas.base.ProjectFiles;
import org.farkas.job.UserInterface;
import org.farkas.job.existing.ExistingOptions;
import org.farkas.job.options.Option;
import org.farkas.job.options.Options;
import org.farkas.job.options.RunOptions;
import org.farkas.job.options.Setting;
import org.farkas.job.options.Settings;
import org.farkas.job.project.Cluster;
import org.jspecify.annotations.NullMarked;

/** The options of campaigns. */
@NullMarked
final class SparkArguments {
  private static final Pattern MASTER =
      Pattern.compile("local(\\[([1-9]\\d{0,3}|\\*)])?|spark://[^\\s/]+:\\d{1,5}");

  /** Options that the driver has dealt with, because they name its files or its cluster. */
  private static final Set<Option<?>> DRIVER_ONLY =
      Set.of(
          Options.SPARK,
          Options.SPARK_CONF,
          Options.OUT,
          Options.CONFIG,
          Options.WITH,
          Options.CLASS_PATH,
          Options.INSTALL,
          Options.JOBS);

  /** Among the arguments of a task, starts the stored options of a function. */
  private static final String SECTION = "for=";

  private SparkArguments() {}

  /** The cluster, if one is named. Its tasks get the command line, and read the file. */
  static Optional<Supplier<Cluster>> cluster(RunConfiguration configuration, UserInterface user) {
    Settings settings = configuration.settings();
    if (!settings.has(Options.SPARK)) {
      if (settings.of(Options.SPARK_CONF).stream().anyMatch(each -> !each.isFromFile())) {
        throw bad("--spark-conf needs --spark", "add --spark MASTER");
      }
      return Optional.empty();
    }
    SparkOptions options =
        settings.convert(each -> new SparkOptions(master(each), properties(each)));
    var _ = ExistingOptions.of(settings); // installing Spark would not help with a bad option
    SparkDriver.requireInstalled();
    Optional<Path> yaml = configuration.file().map(each -> inRealFolder(each.file()));
    Path out = ProjectFiles.real(settings.get(Options.OUT));
    Campaign.Command command =
        new Campaign.Command(TaskMain.class.getName(), forTasks(configuration), yaml, out);
    return Optional.of(() -> new Campaign(options, command, user));
  }

  private static Path inRealFolder(Path file) {
    return ProjectFiles.real(file.toAbsolutePath().resolveSibling("")).resolve(file.getFileName());
  }

  private static String master(Settings settings) {
    String master = settings.find(Options.SPARK).orElse("local");
    if (!MASTER.matcher(master).matches() && !SparkDriver.isSubmitted()) {
      throw bad(
          "--spark must be local[N] or spark://HOST:PORT, not '%s'".formatted(master),
          "use spark-submit for Kubernetes and YARN; see docs/guides/projects-and-ci.md");
    }
    return master;
  }

  private static Map<String, String> properties(Settings settings) {
    Map<String, String> properties = new HashMap<>();
    for (String each : settings.all(Options.SPARK_CONF)) {
      if (!each.matches("(?s)spark\\.[^\\s=]+=.*")) {
        throw bad(
            "--spark-conf '%s' is not a property of Spark".formatted(each),
            "write it like spark.cores.max=100");
      }
      properties.put(each.substring(0, each.indexOf('=')), each.substring(each.indexOf('=') + 1));
    }
    return properties;
  }

  /** A task is one of Spark's, so it uses one processor unless the user says otherwise. */
  private static List<String> forTasks(RunConfiguration configuration) {
    List<String> arguments = new ArrayList<>();
    arguments.add(Options.JOBS.name() + "=" + RunOptions.jobs(configuration.settings(), 1));
    for (Setting each : configuration.given().entries()) {
      if (!DRIVER_ONLY.contains(each.option())) {
        arguments.add(each.option().name() + "=" + each.text());
      }
    }
    configuration
        .stored()
        .forEach(
            (function, own) -> {
              arguments.add(SECTION + function);
              own.entries()
                  .forEach(each -> arguments.add(each.option().name() + "=" + each.text()));
            });
    return arguments;
  }

  /** The settings that the driver has sent to a task, with the task's output folder. */
  static Settings ofTask(List<String> arguments, Path out) {
    List<Setting> settings = new ArrayList<>(List.of(new Setting(Options.OUT, out.toString())));
    arguments.stream()
        .takeWhile(it -> !it.startsWith(SECTION))
        .forEach(it -> settings.add(setting(it)));
    return new Settings(settings);
  }

  /** The stored options of functions among those arguments. */
  static Map<String, Settings> storedOfTask(List<String> arguments) {
    Map<String, Settings> stored = new HashMap<>();
    String function = "";
    for (String each : arguments) {
      if (each.startsWith(SECTION)) {
        function = each.substring(SECTION.length());
      } else if (!function.isEmpty()) {
        stored.merge(function, new Settings(List.of(setting(each))), Settings::followedBy);
      }
    }
    return stored;
  }

  private static Setting setting(String argument) {
    String[] parts = argument.split("=", 2);
    return new Setting(Options.named(parts[0]).orElseThrow(), parts[1]);
  }
}
