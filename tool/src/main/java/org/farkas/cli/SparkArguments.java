package org.farkas.cli;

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
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.job.UserInterface;
import org.farkas.job.project.Cluster;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/** The options of campaigns. */
@NullMarked
final class SparkArguments {
  private static final Pattern MASTER =
      Pattern.compile("local(\\[([1-9]\\d{0,3}|\\*)])?|spark://[^\\s/]+:\\d{1,5}");

  /** Options that the driver has dealt with, because they name its files or its cluster. */
  private static final Set<String> DRIVER_ONLY =
      Set.of("--spark", "--spark-conf", "--out", "--config", "--with", "--class-path", "--jobs");

  @Option(
      names = "--spark",
      paramLabel = "MASTER",
      description = "Run the modules as tasks of Apache Spark: local[N] or spark://HOST:PORT.")
  Optional<String> master = Optional.empty();

  @Option(
      names = "--spark-conf",
      paramLabel = "KEY=VALUE",
      description = "Set a property of Spark, such as spark.cores.max=100 (repeatable).")
  List<String> settings = new ArrayList<>();

  /**
   * The cluster, if one is named.
   *
   * @param given the options that tasks get
   * @param configuration the file that tasks read besides
   */
  Optional<Supplier<Cluster>> cluster(
      ParseResult given, Optional<Path> configuration, Path out, UserInterface user) {
    if (master.isEmpty()) {
      if (!settings.isEmpty()) {
        throw DiagnosticException.user(
            "bad-option", "--spark-conf needs --spark", "add --spark MASTER");
      }
      return Optional.empty();
    }
    if (!MASTER.matcher(master.get()).matches() && !SparkDriver.isSubmitted()) {
      throw DiagnosticException.user(
          "bad-option",
          "--spark must be local[N] or spark://HOST:PORT, not '%s'".formatted(master.get()),
          "use spark-submit for Kubernetes and YARN; see docs/campaigns.md");
    }
    SparkOptions options = new SparkOptions(master.get(), properties());
    SparkDriver.requireInstalled();
    return Optional.of(
        () ->
            new Campaign(
                options,
                new Campaign.Command(
                    TaskMain.class.getName(),
                    forTasks(given),
                    configuration.map(
                        file ->
                            ProjectFiles.real(file.toAbsolutePath().resolveSibling(""))
                                .resolve(file.getFileName())),
                    ProjectFiles.real(out)),
                user));
  }

  private Map<String, String> properties() {
    Map<String, String> properties = new HashMap<>();
    for (String each : settings) {
      if (!each.matches("(?s)spark\\.[^\\s=]+=.*")) {
        throw DiagnosticException.user(
            "bad-option",
            "--spark-conf '%s' is not a property of Spark".formatted(each),
            "write it like spark.cores.max=100");
      }
      properties.put(each.substring(0, each.indexOf('=')), each.substring(each.indexOf('=') + 1));
    }
    return properties;
  }

  /** A task is one of Spark's, so it uses one processor unless the user says otherwise. */
  private static List<String> forTasks(ParseResult given) {
    List<String> arguments =
        new ArrayList<>(List.of("--jobs=" + given.matchedOptionValue("--jobs", 1)));
    for (OptionSpec option : given.matchedOptionsSet()) {
      String name = option.longestName();
      if (option.arity().max() == 0) {
        arguments.add(name);
      } else if (!DRIVER_ONLY.contains(name)) {
        option.originalStringValues().forEach(value -> arguments.add(name + "=" + value));
      }
    }
    return arguments;
  }
}
