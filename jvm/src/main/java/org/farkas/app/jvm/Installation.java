package org.farkas.app.jvm;

import static org.farkas.job.options.Values.bad;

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
import java.util.stream.Stream;
import org.farkas.app.jvm.builds.BuiltModule;
import org.farkas.app.jvm.builds.JavaBuild;
import org.farkas.app.jvm.install.JUnitSetup;
import org.farkas.app.jvm.install.TestFolder;
import org.farkas.base.Budget;
import org.farkas.base.DiagnosticException;
import org.farkas.job.ExitStatus;
import org.farkas.job.Suggestions;
import org.farkas.job.UserInterface;
import org.farkas.job.project.SuitePolicy;
import org.farkas.jvm.agent.SideEffect;
import org.farkas.jvm.classes.ClassPath;
import org.farkas.jvm.classes.ClassUnit;
import org.farkas.jvm.run.JUnit;
import org.farkas.jvm.trial.Javac;
import org.farkas.report.ModuleReport;
import org.farkas.report.coverage.Printable;
import org.jspecify.annotations.NullMarked;

/** {@code --install}: copies the suites of a run into the test folders of their modules. */
@NullMarked
final class Installation {

  private final JavaCode code;
  private final JavaBuild build;
  private final JavaOptions options;
  private final UserInterface user;
  private final InstallTransaction transaction;
  private final Map<BuiltModule, DiagnosticException> withoutJunit = new LinkedHashMap<>();
  private final Map<TestFolder.Effect, Integer> counts = new EnumMap<>(TestFolder.Effect.class);
  private final Set<Path> folders = new LinkedHashSet<>();
  private final List<String> remarks = new ArrayList<>();

  /** By reason, the classes whose suites are not installed. */
  private final Map<String, List<String>> refused = new LinkedHashMap<>();

  private final WithheldSuites withheld = new WithheldSuites();
  private final boolean acceptsSome;
  private final List<DiagnosticException> errors = new ArrayList<>();
  private boolean incomplete;
  private boolean findings;

  /**
   * Checks, before the search, that suites can be installed.
   *
   * @throws DiagnosticException if the code has no build
   */
  Installation(
      JavaCode code,
      List<JavaCode.Entry> chosen,
      JavaOptions options,
      SuitePolicy policy,
      UserInterface user) {
    this.user = user;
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
    this.transaction = new InstallTransaction(build, options.out(), user);
    Set<ClassPath> seen = new HashSet<>();
    chosen.stream()
        .filter(it -> seen.add(it.classPath()))
        .forEach(it -> checkJunit(code.moduleOf(it).orElseThrow(), it));
  }

  /** How often it runs the build if all suites pass. */
  int builds() {
    return build.format().fixes().isEmpty() ? 1 : 2;
  }

  /** Whether its effects decide if a suite is installed. */
  boolean needsEffects(ProjectClass each) {
    return !options.allowsEffects() && !withoutJunit.containsKey(folder(each).module());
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

  /**
   * Installs the suites that have passed the final trial. The tests that are then missing from the
   * build lose their coverage.
   *
   * @param effects by class, what its suite would do outside the sandbox
   * @param orphans the tests of deleted classes that must stay
   */
  void run(
      List<ProjectClass> classes,
      Map<String, Set<SideEffect>> effects,
      List<ModuleReport.Change> orphans,
      Budget whole) {
    if (whole.cancelled()) {
      return;
    }
    List<ProjectClass> installable =
        classes.stream().filter(it -> !withoutJunit.containsKey(folder(it).module())).toList();
    try {
      build.modules().forEach(it -> removeOrphans(new TestFolder(it), orphans));
      List<StagedSuite> suites = new ArrayList<>();
      for (ProjectClass each : installable) {
        StagedSuite suite = new StagedSuite(each, folder(each));
        findings |= !each.files().text(true).tests().isEmpty();
        if (effects.containsKey(suite.className)
            && !options.allowsEffects()
            && !hasChanged(suite)) {
          withheld.add(suite.className, effects.get(suite.className));
          incomplete |= each.changes().isEmpty();
          continue;
        }
        obstacle(suite)
            .ifPresentOrElse(
                why -> refuse(suite, "not installed, because " + why), () -> suites.add(suite));
      }
      transaction.run(suites, whole);
      suites.forEach(
          it ->
              count(
                  it.folder,
                  it.file(),
                  it.effect,
                  it.text().isEmpty()
                      ? "its class has no tests now"
                      : "delete it to get the new suite"));
    } catch (DiagnosticException e) {
      errors.add(e);
    }
    transaction.rejected.forEach(
        (suite, why) ->
            refuse(suite, "its suite %s, so the test folder is as it was".formatted(why)));
    int tried = transaction.passed + transaction.rejected.size();
    if (tried > 0) {
      remarks.add(
          "Passed in your build: %d of %d%s"
              .formatted(
                  transaction.passed,
                  tried,
                  transaction.passed == tried ? "." : "; see " + transaction.log));
    }
    installable.forEach(it -> discountMissing(it, folder(it)));
  }

  /** Takes their coverage from the tests that the build does not have, or does not run. */
  static void discountMissing(ProjectClass owner, TestFolder folder) {
    Set<String> missing = new HashSet<>(owner.files().text(false).tests());
    missing.removeAll(folder.runningTests(owner.files()));
    owner.discount(missing, "is not installed where your build runs it");
  }

  /** Reports the errors, which come after the results. */
  ExitStatus finish() {
    if (incomplete) {
      user.exitCause(
          "exit code 1, because some suites are not installed. They are in " + options.out());
    }
    return Stream.concat(withoutJunit.values().stream(), errors.stream())
        .map(it -> user.failed("", it))
        .reduce(incomplete ? ExitStatus.OPEN : ExitStatus.DECIDED, ExitStatus::and);
  }

  private TestFolder folder(ProjectClass each) {
    return new TestFolder(code.moduleOf(each.entry()).orElseThrow());
  }

  private void refuse(StagedSuite suite, String remark) {
    refused.computeIfAbsent(remark, _ -> new ArrayList<>()).add(suite.className);
    incomplete |= suite.owner.changes().isEmpty();
  }

  private void removeOrphans(TestFolder folder, List<ModuleReport.Change> kept) {
    for (String name : OrphanedSuites.deletedClasses(code, folder)) {
      if (kept.stream().noneMatch(each -> each.function().equals(name))) {
        count(folder, folder.file(name), folder.remove(name), "its class no longer exists");
      }
    }
  }

  private boolean hasChanged(StagedSuite suite) {
    return !acceptsSome && !suite.owner.changes().isEmpty();
  }

  private Optional<String> obstacle(StagedSuite suite) {
    if (hasChanged(suite)) {
      return Optional.of("its behaviour has changed");
    }
    List<String> lost = suite.lostTests();
    if (!lost.isEmpty() && !options.force()) {
      return Optional.of(
          "it lacks tests of the installed suite (%s). To keep them, delete the folder of the class in %s and run on the whole project; --force replaces them"
              .formatted(Suggestions.listing(lost), options.out()));
    }

    return suite
        .text()
        .flatMap(
            text ->
                suite.folder.isRun(suite.className)
                    ? compileError(
                            suite.folder.module(),
                            suite.owner.entry(),
                            Map.of(StoredClass.suitePath(suite.className), text))
                        .map(
                            it ->
                                "it needs a library that tests have only at run time: "
                                    + it.message())
                    : Optional.of(
                        "your build would not run it; add **/*FarkasTest.* to the includes of its"
                            + " tests"));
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

  private void count(TestFolder folder, Path file, TestFolder.Effect effect, String detail) {
    counts.merge(effect, 1, Integer::sum);
    switch (effect) {
      case ADDED, REPLACED, UNCHANGED -> folders.add(folder.module().testFolder());
      case REMOVED -> remarks.add("%s: removed, because %s".formatted(file, detail));
      case KEPT_EDITED ->
          remarks.add("%s: kept, because it was edited; %s".formatted(file, detail));
      case KEPT_FOREIGN -> remarks.add("%s: kept, because Farkas did not write it".formatted(file));
      case NONE -> {}
    }
  }

  String summary() {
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
    withheld.lines().forEach(each -> lines.add("  " + each));
    refused.forEach((why, classes) -> lines.add("  " + Suggestions.listing(classes) + ": " + why));
    remarks.forEach(each -> lines.add("  " + each));
    if (findings) {
      lines.add(
          "The tests of findings are not installed, because they fail once the fault is fixed.");
    }
    if (added + replaced > 0) {
      lines.addAll(build.format().advice(transaction.formatted));
    }
    return lines.stream().map(Printable::line).collect(Collectors.joining("\n", "", "\n"));
  }
}
