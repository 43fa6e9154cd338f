package org.farkas.benchmarks.campaign;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.benchmarks.Arguments;
import org.farkas.benchmarks.Results;
import org.jspecify.annotations.NullMarked;

/** Compares campaigns with local runs. Run through {@code benchmarks/benchmark campaign}. */
@NullMarked
public final class Campaigns {
  private static final int WORKERS = 2;

  private final Path root;
  private final Path scratch;
  private final LoopbackCluster cluster;
  private final StringBuilder runs = new StringBuilder();
  private boolean failed;

  private Campaigns(Path root, Path scratch, LoopbackCluster cluster) {
    this.root = root;
    this.scratch = scratch;
    this.cluster = cluster;
    Results.header(runs, "project | local run | campaign | ratio | files that differ");
  }

  public static void main(String[] arguments) throws Exception {
    Arguments given = new Arguments("campaign --modules=N --classes=N --keep=FOLDER", arguments);
    Path root = Arguments.ROOT;
    int modules = given.number("--modules", 8);
    int classes = given.number("--classes", 2);
    Optional<Path> keep = given.path("--keep");
    Path scratch =
        keep.isPresent()
            ? Files.createDirectories(keep.get())
            : Files.createTempDirectory("farkas-campaign");
    Campaigns benchmark;
    String text;
    try (LoopbackCluster cluster =
        new LoopbackCluster(root.resolve("spark/target/jars"), scratch)) {
      benchmark = new Campaigns(root, scratch, cluster);
      text = benchmark.measure(modules, classes);
    }
    System.out.println(text);
    if (keep.isEmpty() && !benchmark.failed) {
      new ProcessBuilder("rm", "-rf", scratch.toString()).start().waitFor();
    }
    System.exit(benchmark.failed ? 1 : 0);
  }

  private String measure(int modules, int classes) throws Exception {
    for (int i = 0; i < WORKERS; i++) {
      cluster.addWorker();
    }
    Path local = CampaignProjects.c(scratch.resolve("c-local"), modules);
    compare(
        "C",
        "%d C modules".formatted(modules),
        modules,
        local,
        CampaignProjects.c(scratch.resolve("c-spark"), modules));
    compare(
        "Java",
        "%d Java classes".formatted(classes),
        classes,
        CampaignProjects.java(scratch.resolve("java-local"), classes),
        CampaignProjects.java(scratch.resolve("java-spark"), classes));
    String kills = kills(modules, local, CampaignProjects.c(scratch.resolve("c-killed"), modules));
    return "One run each, on %d processors with a load average of %.1f at the end. Times are in seconds.\n\n%s\n%s"
        .formatted(
            Runtime.getRuntime().availableProcessors(),
            ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage(),
            runs,
            kills);
  }

  private WatchedCampaign start(Path project, String... more) throws Exception {
    List<String> command =
        new ArrayList<>(
            List.of(
                root.resolve("farkas").toString(),
                "generate",
                ".",
                "--deterministic",
                "--budget=1s"));
    command.addAll(List.of(more));
    return new WatchedCampaign(command, project);
  }

  private WatchedCampaign campaign(Path project, String... more) throws Exception {
    return start(
        project,
        Stream.concat(
                Stream.of(
                    "--verbose",
                    "--spark=" + cluster.address(),
                    "--spark-conf=spark.executor.extraJavaOptions=-XX:TieredStopAtLevel=1"),
                Stream.of(more))
            .toArray(String[]::new));
  }

  /**
   * The Java campaign gets its archives through a Hadoop file system, the C campaign from the
   * driver.
   */
  private void compare(String language, String name, int modules, Path local, Path remote)
      throws Exception {
    double alone = start(local, "--jobs=" + WORKERS).whole().seconds();
    WatchedCampaign run =
        (language.equals("C")
                ? campaign(remote)
                : campaign(
                    remote,
                    "--spark-conf=spark.farkas.staging=" + scratch.resolve("staging").toUri()))
            .whole();
    if (language.equals("C")) {
      String first = run.firstSearched();
      failed |=
          run.readings().size() != modules || (modules >= 6 && !CampaignProjects.isLargest(first));
    }
    Results.row(
        runs,
        name,
        alone,
        run.seconds(),
        decimals(run.seconds() / alone),
        differences(local, remote));
  }

  private String kills(int modules, Path local, Path project) throws Exception {
    WatchedCampaign first = campaign(project);
    failed |= !first.until(() -> stored(project).size() >= modules / 4);
    cluster.killWorker();
    failed |= !first.until(() -> stored(project).size() >= modules / 2);
    first.kill();
    Set<String> before = stored(project);
    cluster.addWorker();
    WatchedCampaign second = campaign(project).whole();
    List<WatchedCampaign.Task> tasks = second.searches();
    long again = tasks.stream().filter(task -> before.contains(task.file())).count();
    failed |= again > 0 || tasks.size() != modules - before.size();
    return ("In a second C campaign, a worker was killed after %d modules, and the driver after"
            + " %d.\n"
            + "The same command then searched %d modules, %d of them finished before. Files"
            + " that differ from the local run: %s.")
        .formatted(modules / 4, before.size(), tasks.size(), again, differences(local, project));
  }

  /** The source files of the modules whose results are complete. */
  private static Set<String> stored(Path project) {
    try (Stream<Path> folders = Files.list(project.resolve("farkas-out/modules"))) {
      return folders
          .filter(each -> Files.exists(each.resolve("module.json")))
          .map(each -> "src/" + each.getFileName() + ".c")
          .collect(Collectors.toSet());
    } catch (IOException _) {
      return Set.of(); // there are none yet
    }
  }

  private String differences(Path local, Path remote) throws IOException {
    Map<String, String> expected = CampaignProjects.results(local);
    Map<String, String> found = CampaignProjects.results(remote);
    Set<String> names = new TreeSet<>(expected.keySet());
    names.addAll(found.keySet());
    List<String> differing =
        names.stream()
            .filter(name -> !expected.getOrDefault(name, "").equals(found.get(name)))
            .toList();
    differing.forEach(
        name -> System.err.println("differs: " + remote.resolve("farkas-out").resolve(name)));
    failed |= !differing.isEmpty();
    return "%d of %d".formatted(differing.size(), names.size());
  }

  private static String decimals(double value) {
    return String.format(Locale.ROOT, "%.2f", value);
  }
}
