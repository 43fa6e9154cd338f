package org.farkas.app.jvm.existing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.existing.ExistingTests;
import org.farkas.app.existing.TestWorkspace;
import org.farkas.app.jvm.builds.BuildTool;
import org.farkas.app.jvm.builds.JavaBuild;
import org.farkas.base.DiagnosticException;
import org.farkas.base.Resources;
import org.farkas.base.Shell;
import org.farkas.job.existing.Measurement;
import org.farkas.jvm.classes.ClassModel;
import org.farkas.jvm.classes.ClassUnit;
import org.farkas.jvm.existing.AgentFolder;
import org.farkas.jvm.existing.Hits;
import org.farkas.jvm.existing.TestResults;
import org.farkas.report.coverage.Printable;
import org.farkas.trace.Observations;
import org.farkas.trace.TraceReader;
import org.jspecify.annotations.NullMarked;

/**
 * Runs the tests of a Maven or Gradle project with JaCoCo's probes. The agent comes from {@code
 * JAVA_TOOL_OPTIONS}, so it reaches every JVM that the command starts, whatever the build
 * configures.
 */
@NullMarked
public final class JavaMeter implements ExistingTests.Meter {
  private static final String GRADLE_SCRIPT = "tests.gradle";

  /** The project's own JaCoCo would see classes with our probes, and fail its checks. */
  private static final String MAVEN_OPTIONS = "-Dmaven.test.failure.ignore=true -Djacoco.skip=true";

  /** A daemon would outlive the agent's files, and cached tests would not run. */
  private static final String GRADLE_OPTIONS =
      "-Dorg.gradle.daemon=false -Dorg.gradle.caching=false -Dorg.gradle.continue=true";

  private final JavaBuild build;
  private final List<MeasuredClass> classes;
  private final Path log;

  /** One class file of a measured class. */
  private record Slot(MeasuredClass owner, int firstProbe) {}

  /** Measures these classes for a run with this output folder. */
  public JavaMeter(JavaBuild build, List<MeasuredClass> classes, Path out) {
    this.build = build;
    this.classes = classes;
    this.log = out.resolve(TestWorkspace.LOG);
  }

  @Override
  public void run(TestWorkspace workspace, Optional<String> command, Measurement into) {
    try {
      CopiedBuild.prepare(workspace.copy());
      measure(workspace, command.isPresent() ? command.get() : usualCommand(workspace), into);
    } catch (IOException e) {
      throw CopiedBuild.failure(workspace.scratch(), e);
    }
  }

  private String usualCommand(TestWorkspace workspace) throws IOException {
    List<String> words = new ArrayList<>(build.tests().words());
    if (build.tool() == BuildTool.GRADLE) {
      Path script = workspace.scratch().resolve(GRADLE_SCRIPT);
      Files.writeString(script, Resources.text(JavaMeter.class, GRADLE_SCRIPT));
      words.addAll(List.of("--init-script", script.toString()));
    }
    return commandLine(words);
  }

  private static String commandLine(List<String> words) {
    return words.stream().map(Shell::word).collect(Collectors.joining(" "));
  }

  private void measure(TestWorkspace workspace, String command, Measurement into)
      throws IOException {
    AgentFolder agent = new AgentFolder(workspace.scratch().resolve("agent"));
    Map<Integer, Slot> slots = instrument(agent, into);
    long logged = Files.size(log);
    int exitCode = workspace.run(command, environment(agent.finish()));
    BuildOutput output = BuildOutput.of(log, logged);
    TestResults results = agent.results();
    SortedMap<String, Hits> passed = new TreeMap<>(results.passed());
    boolean succeeded = exitCode == 0 && !output.hasFailures();
    if (succeeded && !results.unnamed().bySlot().isEmpty()) {
      passed.put(command, results.unnamed());
    }
    boolean noResults =
        passed.isEmpty() && results.failed().isEmpty() && results.skipped().isEmpty();
    if (output.compilerFailed() || (noResults && exitCode == 0 && !succeeded)) {
      throw workspace.error(
          "test-command-failed",
          "'%s' %s"
              .formatted(
                  Printable.line(command),
                  output.compilerFailed()
                      ? "cannot compile the project or its tests"
                      : "failed, and no test has a result"),
          "check that it works in a fresh copy of the project, or give another with --run");
    }
    if (noResults) {
      throw workspace.noResults(command, exitCode, commandLine(build.tests().words()));
    }
    results.failed().forEach(into::fail);
    results.skipped().forEach(into::skipTest);
    output
        .failedSteps()
        .forEach(each -> into.fail(each, "its build failed, so some tests may not have run"));
    if (exitCode != 0 && results.failed().isEmpty() && output.failedSteps().isEmpty()) {
      into.fail(command, "it exits with " + exitCode);
    }
    results.differing().stream()
        .mapToObj(slot -> Objects.requireNonNull(slots.get(slot)).owner())
        .forEach(
            each -> skip(each, "tests loaded other class files than the build had written", into));
    credit(passed, slots, into);
  }

  private Map<Integer, Slot> instrument(AgentFolder agent, Measurement into) throws IOException {
    Map<Integer, Slot> slots = new HashMap<>();
    for (MeasuredClass each : classes) {
      ClassUnit unit;
      try {
        unit = each.unit().get();
      } catch (DiagnosticException e) {
        skip(each, e.diagnostic().message(), into);
        continue;
      }
      for (String name : unit.classNames()) {
        agent
            .add(unit, name)
            .ifPresentOrElse(
                slot -> slots.put(slot, new Slot(each, unit.firstProbe(name))),
                () -> skip(each, "JaCoCo cannot instrument " + name, into));
      }
    }
    return slots;
  }

  private static void skip(MeasuredClass measured, String reason, Measurement into) {
    into.skip(into.root().relativize(measured.source()).toString(), reason);
  }

  private Map<String, String> environment(String agentOption) {
    Map<String, String> environment = new HashMap<>(build.tests().environment());
    // First, so that no other agent changes the classes before ours sees them.
    environment.put("JAVA_TOOL_OPTIONS", before("JAVA_TOOL_OPTIONS", '"' + agentOption + '"'));
    environment.put("MAVEN_OPTS", before("MAVEN_OPTS", MAVEN_OPTIONS));
    environment.put("GRADLE_OPTS", before("GRADLE_OPTS", GRADLE_OPTIONS));
    // The class files must be those of Farkas's own build, which reads sources as UTF-8.
    boolean utf8 =
        Stream.of("LC_ALL", "LC_CTYPE", "LANG")
            .flatMap(each -> Stream.ofNullable(System.getenv(each)))
            .filter(each -> !each.isEmpty())
            .limit(1)
            .anyMatch(each -> each.matches("(?i).*utf-?8.*"));
    if (!utf8) {
      environment.put("LC_ALL", "C.UTF-8");
    }
    return environment;
  }

  private static String before(String variable, String options) {
    return (options + " " + Objects.requireNonNullElse(System.getenv(variable), "")).strip();
  }

  private void credit(SortedMap<String, Hits> passed, Map<Integer, Slot> slots, Measurement into) {
    Map<MeasuredClass, Map<String, BitSet>> probes = new HashMap<>();
    for (Map.Entry<String, Hits> test : passed.entrySet()) {
      into.pass(test.getKey());
      for (Map.Entry<Integer, BitSet> hits : test.getValue().bySlot().entrySet()) {
        Slot slot = Objects.requireNonNull(slots.get(hits.getKey()));
        BitSet ofUnit =
            probes
                .computeIfAbsent(slot.owner(), _ -> new HashMap<>())
                .computeIfAbsent(test.getKey(), _ -> new BitSet());
        hits.getValue().stream().forEach(probe -> ofUnit.set(slot.firstProbe() + probe));
      }
    }
    probes.forEach((measured, byTest) -> credit(measured, byTest, into));
  }

  private static void credit(MeasuredClass measured, Map<String, BitSet> byTest, Measurement into) {
    ClassUnit unit = measured.unit().get();
    ClassModel model = measured.model(unit);
    TraceReader reader = new TraceReader(model);
    // The agent has compared the class files, so the copy's sources need no check.
    BiConsumer<String, Observations> recorder = into.recorder(model, into.root());
    byTest.forEach(
        (test, hit) -> {
          BitSet covered = new BitSet();
          for (int i = 0; i < unit.goals().size(); i++) {
            covered.set(i, unit.goals().get(i).probes().intersects(hit));
          }
          recorder.accept(test, reader.read(model.trace(covered)));
        });
  }
}
