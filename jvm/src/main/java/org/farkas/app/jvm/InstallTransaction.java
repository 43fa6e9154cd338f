package org.farkas.app.jvm;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.farkas.app.jvm.builds.JavaBuild;
import org.farkas.app.jvm.install.BuildTrial;
import org.farkas.app.jvm.install.SuiteFormatter;
import org.farkas.app.jvm.install.TestFolder;
import org.farkas.base.Budget;
import org.farkas.job.Secrets;
import org.farkas.job.UserInterface;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.report.coverage.Printable;
import org.jspecify.annotations.NullMarked;

/** Writes suites into a project, and keeps those that its build has run and passed. */
@NullMarked
final class InstallTransaction {
  /** Each failure takes a run of the build, and a compiler error hides all later ones. */
  private static final int MAX_BUILDS = 10;

  /** A suite that fails once more is taken back, so that the builds are left for the others. */
  private static final int MAX_REPAIRS = 3;

  /** How many failures of one suite are shown after a build. */
  private static final int MAX_MESSAGES = 5;

  private static final String FAILS = "fails in your build";

  /** By suite, why it was taken back, or why its earlier version does not count. */
  final Map<StagedSuite, String> rejected = new LinkedHashMap<>();

  /**
   * It exists from the first change until all suites have passed, so a later run tries them again.
   */
  final Path log;

  int passed;
  boolean formatted;

  private final Map<StagedSuite, Integer> repairs = new HashMap<>();
  private final JavaBuild build;
  private final Path out;
  private final UserInterface user;

  InstallTransaction(JavaBuild build, Path out, UserInterface user) {
    this.build = build;
    this.out = out;
    this.user = user;
    this.log = out.resolve(".farkas-install.log");
  }

  void run(List<StagedSuite> suites, Budget whole) {
    boolean kept = false;
    try {
      suites.forEach(it -> it.write());
      if (suites.stream().anyMatch(StagedSuite::isChanged)) {
        new OutputFolder(out, "", true)
            .store(OutputFile.text(String.valueOf(log.getFileName()), "", false));
      }
      kept = !Files.exists(log);
      for (int builds = 0; !kept && builds < MAX_BUILDS && !whole.cancelled(); builds++) {
        kept =
            passes(
                suites.stream()
                    .filter(it -> it.isInstalled() && !rejected.containsKey(it))
                    .toList());
      }
    } finally {
      if (!kept) {
        suites.reversed().stream()
            .filter(StagedSuite::isChanged)
            .forEach(it -> reject(it, "has not passed in your build"));
      }
    }
    if (kept && rejected.isEmpty()) {
      new OutputFolder(out, "", true).delete(String.valueOf(log.getFileName()));
    }
  }

  /** Runs the build once. Returns false if it must run again with the suites that are left. */
  private boolean passes(List<StagedSuite> suites) {
    if (suites.isEmpty()) {
      return true;
    }
    user.status("", "running the installed suites in the project's build");
    formatted =
        SuiteFormatter.format(
            build,
            suites.stream().filter(StagedSuite::isChanged).map(StagedSuite::file).toList(),
            log.toAbsolutePath());
    BuildTrial trial =
        new BuildTrial(
            build,
            suites.stream().map(it -> it.folder.suite(it.className)).toList(),
            log.toAbsolutePath());
    user.finished("");
    List<StagedSuite> notRun = new ArrayList<>();
    boolean failed = false;
    for (StagedSuite each : suites) {
      Optional<Map<String, String>> failures = trial.failures(each.folder, each.className);
      if (failures.isEmpty()) {
        notRun.add(each);
        continue;
      }
      // The run has reported the changes that the user has not accepted.
      Set<String> tests =
          failures.get().keySet().stream()
              .filter(
                  test ->
                      each.owner.changes().stream().noneMatch(it -> it.test().endsWith("." + test)))
              .collect(Collectors.toSet());
      if (!tests.isEmpty()) {
        failed = true;
        show(each, tests, failures.get());
        withdraw(each, tests, suites);
      }
    }
    if (!failed) {
      for (StagedSuite each : notRun.reversed()) {
        each.owner.discount(
            Set.copyOf(each.owner.files().text(false).tests()), "is not run by your build");
        reject(each, "is not run by your build");
      }
      passed = suites.size() - notRun.size();
    }
    return !failed;
  }

  /** The messages come from outside the sandbox, so they are shown, but are part of no result. */
  private void show(StagedSuite suite, Set<String> tests, Map<String, String> messages) {
    Secrets secrets = Secrets.ofAll(System.getenv());
    for (String test : tests.stream().sorted().limit(MAX_MESSAGES).toList()) {
      user.note(
          Printable.line(
              "%s: %s %s: %.300s"
                  .formatted(
                      suite.className,
                      test.isEmpty() ? "its suite" : test,
                      FAILS,
                      secrets.hiddenIn(messages.getOrDefault(test, "")))));
    }
  }

  /** A new test goes alone. Any new test of its module may be why an older one fails. */
  private void withdraw(StagedSuite suite, Set<String> tests, List<StagedSuite> all) {
    if (!rejected.containsKey(suite)
        && repairs.merge(suite, 1, Integer::sum) <= MAX_REPAIRS
        && suite.drop(tests, FAILS)) {
      suite.write();
      return;
    }
    boolean older = suite.effect != TestFolder.Effect.ADDED;
    suite.owner.discount(tests, FAILS);
    reject(suite, FAILS);
    all.stream()
        .filter(it -> older && it.isChanged() && it.folder.equals(suite.folder))
        .forEach(it -> reject(it, "may make an older suite fail"));
  }

  private void reject(StagedSuite suite, String why) {
    suite.restore();
    rejected.putIfAbsent(suite, why);
  }
}
