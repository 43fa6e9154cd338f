package org.farkas.app.jvm;

import java.nio.file.Path;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.farkas.app.jvm.kept.ClassFiles;
import org.farkas.base.Budget;
import org.farkas.base.json.RecordJson;
import org.farkas.job.Suggestions;
import org.farkas.job.UserInterface;
import org.farkas.job.project.ProjectOptions;
import org.farkas.jvm.classes.ClassModel;
import org.farkas.jvm.trial.ModuleTrial;
import org.farkas.report.ModuleReport;
import org.farkas.report.coverage.Printable;
import org.farkas.report.json.ResultJson;
import org.jspecify.annotations.NullMarked;

/** A finished class of a project run. Its results follow what it loses. */
@NullMarked
final class ProjectClass {
  private final Origin origin;
  private final ProjectOptions project;
  private final UserInterface user;
  private final Budget whole;
  private final Deductions deductions;
  private ModuleReport report;
  private boolean outdated;
  private boolean failing;

  /**
   * How the class was opened.
   *
   * @param committed its tests before this run
   * @param deleted the generated tests that the team had deleted by then
   */
  record Origin(
      JavaCode.Entry entry,
      ClassRun run,
      Supplier<OpenClass> subject,
      String fingerprint,
      Set<String> committed,
      Set<String> deleted) {}

  ProjectClass(
      Origin origin,
      ModuleReport report,
      ProjectOptions project,
      UserInterface user,
      Budget whole) {
    this.origin = origin;
    this.report = report;
    this.project = project;
    this.user = user;
    this.whole = whole;
    this.deductions = origin.run().deductions;
  }

  JavaCode.Entry entry() {
    return origin.entry();
  }

  OpenClass subject() {
    return origin.subject().get();
  }

  /** Its suite as it is now. */
  ClassFiles files() {
    boolean accepts = project.policy().accept() || !project.policy().acceptOnly().isEmpty();
    return project.writesSuites() && (changes().isEmpty() || accepts)
        ? ClassFiles.in(folder(), entry().name())
        : origin.run().committed();
  }

  /** The tests that the run began with, and those that the team had deleted from them. */
  Set<String> earlierTests() {
    Set<String> all = new HashSet<>(origin.committed());
    all.addAll(origin.deleted());
    return all;
  }

  private Path folder() {
    return project.out().resolve(entry().name());
  }

  /** Its committed tests that fail or cannot run. */
  List<ModuleReport.Change> changes() {
    return report.changes();
  }

  /**
   * Removes tests from the suite, unless that is not possible for all of them.
   *
   * @param why completes "its test ..."
   */
  boolean drop(Set<String> tests, String why) {
    ClassFiles files = files();
    if (!project.writesSuites()
        || !changes().isEmpty()
        || !files.text(false).tests().containsAll(tests)
        || !Collections.disjoint(files.team().tests(), tests)
        || !deductions.dropped().addAll(tests)) {
      return false;
    }
    user.note(
        "%s: dropped each test that %s: %s"
            .formatted(
                entry().name(), why, Suggestions.listing(List.copyOf(new TreeSet<>(tests)))));
    discount(tests, why);
    revise();
    return true;
  }

  /** Takes their coverage from tests that stay. */
  void discount(Set<String> tests, String why) {
    tests.forEach(it -> outdated |= deductions.uncounted().putIfAbsent(it, why) == null);
  }

  /** Keeps only what has passed, and was covered, in the final trial. */
  void confirm(ModuleTrial trial) {
    deductions.unconfirmed().or(unconfirmed(trial.probes(entry().name())));
    outdated |= !deductions.unconfirmed().isEmpty();
    String why = "fails when all suites run together";
    Map<String, String> failures = trial.failures(entry().name());
    failures
        .keySet()
        .removeIf(test -> changes().stream().anyMatch(it -> it.test().endsWith("." + test)));
    Set<String> added = new HashSet<>(failures.keySet());
    added.removeAll(origin.committed());
    discount(failures.keySet(), why);
    if (drop(added, why)) {
      failures.keySet().removeAll(added);
    }
    failing = !failures.isEmpty();
    failures.forEach(
        (test, failure) ->
            user.note(
                Printable.line(
                    "%s: warning: %s %s, and earns no coverage: %s"
                        .formatted(entry().name(), test, why, failure))));
  }

  /** Whether its suite keeps a test that has failed in the last trial of all suites. */
  boolean isFailing() {
    return failing;
  }

  /** The goals that the stored result has in the suite, and that these probes do not show. */
  private BitSet unconfirmed(BitSet probes) {
    Set<String> claimed =
        RecordJson.tree(folder().resolve(ResultJson.FILE_NAME))
            .path("items")
            .valueStream()
            .filter(
                it ->
                    it.path("verdict").asText().equals("covered")
                        && !it.path("notInSuite").asBoolean())
            .map(it -> it.path("id").asText())
            .collect(Collectors.toSet());
    OpenClass subject = subject();
    ClassModel model = subject.model();
    BitSet lost = new BitSet();
    JavaOptions.provable(subject.unit()).targets(model, model.functionNames()).stream()
        .filter(it -> claimed.contains(it.id()))
        .mapToInt(model::goalOf)
        .filter(goal -> subject.goals().targets().get(goal) && subject.trial().misses(goal, probes))
        .forEach(lost::set);
    return lost;
  }

  private void revise() {
    report = origin.run().revise(subject(), files(), origin.fingerprint(), whole);
    outdated = false;
  }

  /** Brings the stored results up to date first. */
  ModuleReport report() {
    if (outdated) {
      revise();
    }
    return report;
  }
}
