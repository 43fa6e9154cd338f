package org.farkas.app.jvm;

import static org.farkas.job.options.Values.bad;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.farkas.app.committed.RecordFile;
import org.farkas.app.jvm.builds.BuiltModule;
import org.farkas.app.jvm.builds.JavaBuild;
import org.farkas.app.jvm.install.BuildTrial;
import org.farkas.app.jvm.install.JUnitSetup;
import org.farkas.app.jvm.install.TestFolder;
import org.farkas.app.jvm.kept.ClassFiles;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.job.ExitStatus;
import org.farkas.job.UserInterface;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.job.project.ProjectJob;
import org.farkas.job.project.SuitePolicy;
import org.farkas.jvm.classes.ClassUnit;
import org.farkas.jvm.run.JUnit;
import org.farkas.jvm.trial.Javac;
import org.farkas.report.ModuleReport;
import org.farkas.report.ProjectReport;
import org.farkas.report.coverage.Printable;
import org.jspecify.annotations.NullMarked;

/** {@code --install}: copies the suites of a run into the test folders of their modules. */
@NullMarked
final class Installation {
  private static final String LOG = ".farkas-install.log";

  private final JavaCode code;
  private final JavaBuild build;
  private final JavaOptions options;
  private final Map<BuiltModule, List<JavaCode.Entry>> classes = new LinkedHashMap<>();
  private final Map<BuiltModule, DiagnosticException> withoutJunit = new LinkedHashMap<>();
  private final Map<TestFolder.Effect, Integer> counts = new EnumMap<>(TestFolder.Effect.class);
  private final Set<Path> folders = new LinkedHashSet<>();
  private final List<String> remarks = new ArrayList<>();
  private final Set<String> done = new HashSet<>();
  private final boolean acceptsSome;
  private final List<Written> written = new ArrayList<>();
  private boolean findings;

  private record Written(TestFolder folder, String className, boolean isNew) {}

  /**
   * Checks, before the search, that suites can be installed.
   *
   * @throws DiagnosticException if no module can take them
   */
  Installation(
      JavaCode code, List<JavaCode.Entry> chosen, JavaOptions options, SuitePolicy policy) {
    this.code = code;
    this.acceptsSome = policy.accept() || !policy.acceptOnly().isEmpty();
    this.options = options;
    this.build =
        code.build()
            .orElseThrow(
                () ->
                    bad(
                        "--install needs the sources of a Maven or Gradle project",
                        "name the folder with pom.xml or build.gradle, and choose classes with"
                            + " --include"));
    for (JavaCode.Entry each : chosen) {
      classes.computeIfAbsent(code.moduleOf(each).orElseThrow(), _ -> new ArrayList<>()).add(each);
    }
    classes.forEach((module, entries) -> checkJunit(module, entries.getFirst()));
    // A team that has chosen TestNG may want to see the suites before it adds JUnit.
    if (withoutJunit.size() == classes.size()
        && chosen.stream().allMatch(it -> it.classPath().entryOf("org.testng.TestNG").isEmpty())) {
      throw withoutJunit.values().iterator().next();
    }
  }

  private void checkJunit(BuiltModule module, JavaCode.Entry any) {
    JUnit framework = any.platform(options.framework()).junit();
    List<String> missing =
        new JUnitSetup(build.tool(), module, any.classPath()).missingFor(framework);
    if (!missing.isEmpty()) {
      withoutJunit.put(
          module,
          DiagnosticException.user(
              "junit-missing",
              "cannot install suites in module %s: its build does not run tests of JUnit %s"
                  .formatted(module.name(), framework.flag().replace("junit", "")),
              "add this to its build file: " + String.join(" ", missing)));
    }
  }

  /** Installs one suite at once, so that an interrupted run does not lose it. */
  synchronized void finished(JavaCode.Entry entry, ModuleReport report) {
    BuiltModule module = code.moduleOf(entry).orElseThrow();
    if (report.changes().isEmpty() && !withoutJunit.containsKey(module)) {
      try {
        install(new TestFolder(module), entry);
      } catch (DiagnosticException e) {
        DebugLog.failure("the installation is tried again after the run", e);
      }
    }
  }

  /** Installs the other suites that have passed in a run, unless that was interrupted. */
  JavaJob.Result after(ProjectJob.Outcome outcome, UserInterface user) {
    if (outcome.report().interrupted()) {
      return new JavaJob.Result(outcome, done.isEmpty() ? "" : summary(), outcome.status());
    }
    ExitStatus status = outcome.status();
    for (BuiltModule module : build.modules()) {
      try {
        install(module, outcome.report());
      } catch (DiagnosticException e) {
        status = status.and(user.failed("", e));
      }
    }
    // A plugin runs inside the build.
    if (!written.isEmpty() && Files.exists(log()) && code.input().build().isEmpty()) {
      try {
        status = status.and(tryInBuild(user));
      } catch (DiagnosticException e) {
        status = status.and(user.failed("", e));
      }
    }
    return new JavaJob.Result(outcome, summary(), status);
  }

  /**
   * A new suite that fails in the build is removed again. An older one may hold the team's edits.
   */
  private ExitStatus tryInBuild(UserInterface user) {
    Path log = log();
    user.status("", "running the installed suites in the project's build");
    BuildTrial trial = new BuildTrial(build, log.toAbsolutePath());
    user.finished("");
    Map<BuildTrial.Outcome, List<Written>> ends =
        written.stream()
            .collect(Collectors.groupingBy(it -> trial.of(it.folder.module(), it.className)));
    for (Written each : ends.getOrDefault(BuildTrial.Outcome.FAILED, List.of())) {
      if (each.isNew) {
        counts.merge(TestFolder.Effect.ADDED, -1, Integer::sum);
        put(each.folder, each.className, Optional.empty(), "it fails in your build");
      } else {
        remarks.add(each.folder.file(each.className) + ": fails in your build");
      }
      user.exitCause("exit code 1, because a suite fails in your build; see " + log);
    }
    int passed = ends.getOrDefault(BuildTrial.Outcome.PASSED, List.of()).size();
    remarks.add(
        "Passed in your build: %d of %d%s"
            .formatted(passed, written.size(), passed == written.size() ? "." : "; see " + log));
    if (ends.containsKey(BuildTrial.Outcome.NOT_RUN)) {
      user.note(
          "warning: your build has not run %d of the installed suites; see %s"
              .formatted(ends.get(BuildTrial.Outcome.NOT_RUN).size(), log));
    }
    if (passed == written.size() && !log.toFile().delete()) {
      DebugLog.log("cannot delete %s", log);
    }
    return ends.containsKey(BuildTrial.Outcome.FAILED) ? ExitStatus.OPEN : ExitStatus.DECIDED;
  }

  /**
   * It exists from the first change until all suites have passed, so a later run tries them again.
   */
  private Path log() {
    return options.out().resolve(LOG);
  }

  private void install(BuiltModule module, ProjectReport report) {
    TestFolder folder = new TestFolder(module);
    for (String name : folder.deletedClasses()) {
      if (report.orphanedTests().stream().noneMatch(each -> each.function().equals(name))) {
        put(folder, name, Optional.empty(), "its class no longer exists");
      }
    }
    if (withoutJunit.containsKey(module)) {
      throw withoutJunit.get(module);
    }
    for (JavaCode.Entry entry : classes.getOrDefault(module, List.of())) {
      if (!acceptsSome
          && report.changes().stream().anyMatch(each -> each.function().equals(entry.name()))) {
        remarks.add(
            "%s: not installed, because its behaviour has changed; use --accept"
                .formatted(entry.name()));
      } else if (!done.contains(entry.name())
          && Files.exists(options.out().resolve(entry.name()))
          && report.failures().stream().noneMatch(each -> isAbout(each, entry))) {
        install(folder, entry);
      }
    }
  }

  private boolean isAbout(ProjectReport.Failure failure, JavaCode.Entry entry) {
    return failure.file().equals(entry.name())
        || failure.file().equals(code.fromRoot(entry.source()).toString());
  }

  private void install(TestFolder folder, JavaCode.Entry entry) {
    Map<String, String> tests = StoredClass.tests(options.out().resolve(entry.name()));
    String path = StoredClass.suitePath(entry.name());
    findings |= tests.keySet().stream().anyMatch(each -> !each.equals(path));
    Optional<String> suite = Optional.ofNullable(tests.get(path));
    Optional<Javac.Problem> problem =
        suite.flatMap(text -> compileError(folder.module(), entry, Map.of(path, text)));
    problem.ifPresentOrElse(
        each ->
            remarks.add(
                "%s: not installed, because it needs a library that tests have only at run time: %s"
                    .formatted(entry.name(), each.message())),
        () -> put(folder, entry.name(), suite, "its class has no tests now"));
    done.add(entry.name());
  }

  /** The trial has compiled the suite against the run-time class path, which may have more. */
  private static Optional<Javac.Problem> compileError(
      BuiltModule module, JavaCode.Entry entry, Map<String, String> suite) {
    if (module.compileClassPath().containsAll(module.classPath())) {
      return Optional.empty();
    }
    int release = new ClassUnit(entry.classPath(), entry.name()).release();
    return Javac.compile(suite, module.compileClassPath(), List.of(), release).problems().stream()
        .findFirst();
  }

  private void put(TestFolder folder, String className, Optional<String> suite, String whyNone) {
    TestFolder.Effect effect =
        folder.put(
            className,
            suite,
            RecordFile.read(options.out().resolve(className).resolve(ClassFiles.RECORD)));
    counts.merge(effect, 1, Integer::sum);
    if ((effect == TestFolder.Effect.ADDED || effect == TestFolder.Effect.REPLACED)
        && code.input().build().isEmpty()) {
      new OutputFolder(options.out(), "", true).store(OutputFile.text(LOG, "", false));
    }
    Path file = folder.file(className);
    switch (effect) {
      case ADDED, REPLACED, UNCHANGED -> {
        folders.add(folder.module().testFolder());
        written.add(new Written(folder, className, effect == TestFolder.Effect.ADDED));
      }
      case REMOVED -> remarks.add("%s: removed, because %s".formatted(file, whyNone));
      case KEPT_EDITED ->
          remarks.add(
              "%s: kept, because it was edited; %s"
                  .formatted(file, suite.isEmpty() ? whyNone : "delete it to get the new suite"));
      case KEPT_FOREIGN -> remarks.add("%s: kept, because Farkas did not write it".formatted(file));
      case NONE -> {}
    }
  }

  private String summary() {
    int added = counts.getOrDefault(TestFolder.Effect.ADDED, 0);
    int replaced = counts.getOrDefault(TestFolder.Effect.REPLACED, 0);
    List<String> lines = new ArrayList<>();
    lines.add(
        folders.isEmpty()
            ? "Installed no suite."
            : "Installed suites in %s: %d new, %d replaced, %d unchanged."
                .formatted(
                    folders.size() == 1 ? folders.iterator().next() : folders.size() + " modules",
                    added,
                    replaced,
                    counts.getOrDefault(TestFolder.Effect.UNCHANGED, 0)));
    remarks.forEach(each -> lines.add("  " + each));
    if (findings) {
      lines.add(
          "The tests of findings are not installed, because they fail once the fault is fixed.");
    }
    if (added + replaced > 0) {
      lines.addAll(build.formatAdvice());
    }
    return lines.stream().map(Printable::line).collect(Collectors.joining("\n", "", "\n"));
  }
}
