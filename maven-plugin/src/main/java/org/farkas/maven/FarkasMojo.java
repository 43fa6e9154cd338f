package org.farkas.maven;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.StringWriter;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;
import org.apache.maven.artifact.Artifact;
import org.apache.maven.artifact.DependencyResolutionRequiredException;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.model.Plugin;
import org.apache.maven.model.io.xpp3.MavenXpp3Writer;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.project.MavenProject;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Runs Farkas on all modules of the build. {@code farkas.yaml} has the other options. */
@NullMarked
abstract class FarkasMojo extends AbstractMojo {

  private static final String ALLOW_UNCONTAINED = "farkas.allowUncontained";

  /** Farkas reports its exit code 1 as this one, because a JVM that fails also exits with 1. */
  private static final int INCOMPLETE = 101;

  /** The exit codes for which Farkas has printed an error. */
  private static final List<Integer> REPORTED_ERRORS = List.of(2, 3, 4, 5);

  /** The exit codes after SIGILL, SIGTRAP, SIGABRT, SIGBUS, SIGFPE and SIGSEGV. */
  private static final List<Integer> CRASHES = List.of(132, 133, 134, 135, 136, 139);

  @Parameter(defaultValue = "${session}", readonly = true)
  @Nullable MavenSession session;

  @Parameter(defaultValue = "${reactorProjects}", readonly = true)
  List<MavenProject> projects = List.of();

  /** Also those that {@code --projects} leaves out. */
  @Parameter(defaultValue = "${session.allProjects}", readonly = true)
  List<MavenProject> allProjects = List.of();

  @Parameter(defaultValue = "${project.basedir}", readonly = true)
  File root = new File("");

  @Parameter(defaultValue = "${plugin.artifacts}", readonly = true)
  List<Artifact> artifacts = List.of();

  /** The folder of a JDK 25 or newer, which runs Farkas. By default it is searched. */
  @Parameter(property = "farkas.jdk")
  @Nullable File jdk;

  /** Globs of the classes to test. */
  @Parameter(property = "farkas.include")
  List<String> include = List.of();

  /** Globs of the classes to leave out. */
  @Parameter(property = "farkas.exclude")
  List<String> exclude = List.of();

  /** The coverage below which the build fails, such as {@code branch=90}. */
  @Parameter(property = "farkas.require")
  List<String> require = List.of();

  /** The stored options to remove, such as {@code require}. */
  @Parameter(property = "farkas.forget")
  List<String> forget = List.of();

  /** Whether to measure the project's own tests first, and to generate only what they miss. */
  @Parameter(property = "farkas.existing")
  @Nullable String existing;

  /**
   * The shell command that runs those tests in a copy of the project; {@code mvn test} by default.
   */
  @Parameter(property = "farkas.run")
  @Nullable String run;

  /** The time limit of that command, such as {@code 10m}. */
  @Parameter(property = "farkas.runTimeout")
  @Nullable String runTimeout;

  /** Like {@code require}, but only the project's own tests count. */
  @Parameter(property = "farkas.requireExisting")
  List<String> requireExisting = List.of();

  /** The longest search for one class, such as {@code 10s}. */
  @Parameter(property = "farkas.budget")
  @Nullable String budget;

  /** The longest search for all classes together, such as {@code 5m}. */
  @Parameter(property = "farkas.totalBudget")
  @Nullable String totalBudget;

  /** The folder for results; {@code farkas-out} by default. */
  @Parameter(property = "farkas.out")
  @Nullable String out;

  /** Whether to do nothing. */
  @Parameter(property = "farkas.skip", defaultValue = "false")
  boolean skip;

  /** The flags that tell the goals apart, with their values. */
  abstract Map<String, String> ownOptions();

  @Override
  public void execute() throws MojoFailureException {
    if (skip) {
      getLog().info("Farkas is skipped.");
      return;
    }
    requirePlatform();
    try {
      int status = run(request());
      if (status != 0) {
        throw new MojoFailureException(failure(status));
      }
    } catch (IOException | DependencyResolutionRequiredException e) {
      throw new MojoFailureException("Farkas could not be run: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new MojoFailureException("Farkas was interrupted.", e);
    }
  }

  private static String failure(int status) {
    if (status == INCOMPLETE) {
      return "Behaviour has changed, a test fails, or the required coverage is not reached;"
          + " see above.";
    }
    if (REPORTED_ERRORS.contains(status)) {
      return "Farkas ended with exit code " + status + "; see its message above.";
    }
    if (CRASHES.contains(status)) {
      return "Farkas's JVM crashed. This is a bug in Farkas; please report it and attach the hs_err"
          + " file that Java names above. [jvm-crashed]";
    }
    return "Farkas's JVM could not start or was stopped, with exit code "
        + status
        + ". See Java's message above, if there is one, and check the free memory. [jvm-failed]";
  }

  /** Comes before the search for a JDK, whose advice would not help. Farkas checks the rest. */
  private static void requirePlatform() throws MojoFailureException {
    String system = System.getProperty("os.name", "");
    String processor = System.getProperty("os.arch", "");
    if (!system.equals("Linux") || !List.of("amd64", "x86_64").contains(processor)) {
      throw new MojoFailureException(
          String.format(
              "%s on %s is not supported: Farkas needs Linux on x86-64 with glibc"
                  + " [unsupported-platform]",
              system, processor));
    }
  }

  /**
   * Only whoever starts Maven may give up the sandbox. So this is no parameter, as a POM sets
   * those.
   */
  private boolean allowsUncontained() throws IOException, MojoFailureException {
    if (session == null
        || !Boolean.parseBoolean(session.getUserProperties().getProperty(ALLOW_UNCONTAINED))) {
      return false;
    }
    // Maven treats the words of this file as part of the command line.
    File config =
        new File(session.getRequest().getMultiModuleProjectDirectory(), ".mvn/maven.config");
    if (config.isFile()
        && Files.readAllLines(config.toPath(), ISO_8859_1).stream()
            .anyMatch(line -> !line.startsWith("#") && line.contains(ALLOW_UNCONTAINED))) {
      throw new MojoFailureException(
          "-D"
              + ALLOW_UNCONTAINED
              + " is allowed only on the command line. Remove it from "
              + config
              + ".");
    }
    return true;
  }

  /** The form that {@code org.farkas.plugin.PluginRequest} reads. */
  private Properties request()
      throws DependencyResolutionRequiredException, IOException, MojoFailureException {
    Properties request = new Properties();
    ownOptions().forEach((flag, value) -> put(request, flag, List.of(value)));
    put(request, "--include", include);
    put(request, "--exclude", exclude);
    put(request, "--require", require);
    put(request, "--forget", forget);
    putIfSet(request, "--existing", existing);
    putIfSet(request, "--run", run);
    putIfSet(request, "--run-timeout", runTimeout);
    put(request, "--require-existing", requireExisting);
    putIfSet(request, "--budget", budget);
    putIfSet(request, "--total-budget", totalBudget);
    putIfSet(request, "--out", out);
    putIfSet(request, "--allow-uncontained", allowsUncontained() ? "true" : null);
    putIfSet(request, "jdk", System.getProperty("java.home"));
    putIfSet(request, "partial", projects.size() < allProjects.size() ? "true" : null);
    put(request, "maven", session == null ? List.of() : NestedMaven.command(session));
    int count = 0;
    for (MavenProject each : projects) {
      // The lifecycle that has compiled the module ran on a copy of it.
      MavenProject built = each.getExecutionProject();
      if (!built.getPackaging().equals("pom")) {
        describe(built, "modules." + count++ + ".", request);
      }
    }
    return request;
  }

  private static void describe(MavenProject module, String prefix, Properties request)
      throws DependencyResolutionRequiredException, IOException {
    StringWriter pom = new StringWriter();
    new MavenXpp3Writer().write(pom, module.getModel());
    putIfSet(request, prefix + "pom", pom.toString());
    putIfSet(request, prefix + "name", module.getArtifactId());
    putIfSet(request, prefix + "classes", module.getBuild().getOutputDirectory());
    putIfSet(request, prefix + "tests", module.getBuild().getTestSourceDirectory());
    put(request, prefix + "class-path", module.getTestClasspathElements());
    put(request, prefix + "sources", module.getCompileSourceRoots());
    put(
        request,
        prefix + "plugins",
        module.getBuildPlugins().stream().map(Plugin::getKey).collect(Collectors.toList()));
  }

  private static void put(Properties request, String key, List<String> values) {
    for (int i = 0; i < values.size(); i++) {
      request.setProperty(key + "." + i, values.get(i));
    }
  }

  private static void putIfSet(Properties request, String key, @Nullable String value) {
    put(request, key, value == null ? List.of() : List.of(value));
  }

  private int run(Properties request)
      throws IOException, InterruptedException, MojoFailureException {
    String classPath =
        artifacts.stream()
            .map(each -> each.getFile().getPath())
            .collect(Collectors.joining(File.pathSeparator));
    ProcessBuilder command =
        new ProcessBuilder(
            new File(home(), "bin/java").getPath(),
            "-XX:+UseSerialGC",
            "-XX:MaxRAMPercentage=60",
            "--enable-native-access=ALL-UNNAMED",
            "-Dstdout.encoding=UTF-8",
            "-cp",
            classPath,
            "org.farkas.plugin.PluginMain");
    Process farkas = command.directory(root).redirectErrorStream(true).start();
    try (BufferedReader output =
        new BufferedReader(new InputStreamReader(farkas.getInputStream(), UTF_8))) {
      try (OutputStream input = farkas.getOutputStream()) {
        request.store(input, null);
      } catch (IOException e) {
        // The JVM has ended already. Its output and its exit code say why.
        getLog().debug(e);
      }
      output.lines().forEach(getLog()::info);
      return farkas.waitFor();
    } finally {
      farkas.destroy();
    }
  }

  private File home() throws MojoFailureException {
    Optional<File> home = jdk == null ? Jdks.find() : Optional.of(jdk).filter(Jdks::suits);
    return home.orElseThrow(
        () ->
            new MojoFailureException(
                "Farkas needs a JDK "
                    + Jdks.REQUIRED
                    + " or newer, and "
                    + (jdk == null ? "none was found" : jdk + " is none")
                    + ". Install one, and name its folder with -Dfarkas.jdk=FOLDER."));
  }
}
