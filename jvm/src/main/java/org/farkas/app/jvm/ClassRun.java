package org.farkas.app.jvm;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.farkas.app.jvm.builds.BuiltModule;
import org.farkas.app.jvm.existing.ClassGap;
import org.farkas.app.jvm.existing.ProjectTests;
import org.farkas.app.jvm.install.TestFolder;
import org.farkas.base.ContentHash;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.job.ExitStatus;
import org.farkas.job.UnitPipeline;
import org.farkas.job.UserInterface;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.job.project.Project;
import org.farkas.job.project.ProjectOptions;
import org.farkas.job.project.SearchTime;
import org.farkas.jvm.generate.TestSeeds;
import org.farkas.jvm.suite.Suite;
import org.farkas.report.ModuleReport;
import org.farkas.report.Report;
import org.farkas.report.json.LegacyResults;
import org.farkas.schedule.OptionalStep;
import org.farkas.schedule.Progress;
import org.jspecify.annotations.NullMarked;

/** Searches one class of a project run, and writes its folder. */
@NullMarked
final class ClassRun {
  static final String STATE_FILE = ModuleReport.FILE_NAME;

  /** Ends the stored fingerprint of a class whose suite only {@code --accept} would replace. */
  static final String KEPT = " kept";

  private static final long MIN_SEARCH_MILLIS = 500;

  /** A few long methods need as much time as many short ones. */
  private static final int TARGETS_PER_METHOD = 2;

  private final JavaCode code;
  private final JavaCode.Entry entry;
  private final JavaOptions options;
  private final ProjectOptions project;
  private final UserInterface user;
  private final Path folder;

  /**
   * A finished class.
   *
   * @param fingerprint of its settings and of the code that it reaches, without line numbers
   * @param hash of its own class files, of its tests, and of what existing tests cover
   */
  record State(String fingerprint, String hash, ModuleReport report) {}

  ClassRun(
      JavaCode code,
      JavaCode.Entry entry,
      JavaOptions options,
      ProjectOptions project,
      UserInterface user) {
    this.code = code;
    this.entry = entry;
    this.options = options;
    this.project = project;
    this.user = user;
    this.folder = options.out().resolve(entry.name());
  }

  Optional<State> stored() {
    return LegacyResults.read(folder.resolve(STATE_FILE), State.class);
  }

  OpenClass open() {
    return OpenClass.of(code, entry, options);
  }

  /** The class with only the targets that the project's own tests miss. */
  OpenClass open(ProjectTests tests) {
    OpenClass whole = open();
    return whole.with(
        ClassGap.of(
            whole.model(),
            tests.coverageOf(whole.unit()),
            () -> seeds(whole, tests),
            project.onlyMeasures()));
  }

  private TestSeeds seeds(OpenClass subject, ProjectTests tests) {
    BuiltModule module = code.moduleOf(entry).orElseThrow();
    return OptionalStep.get(
            "reading the existing tests",
            user.warningOfFailures(entry.name(), Progress.NONE),
            () -> TestSeeds.of(subject.catalog(), tests.codeOf(module, entry.classPath())))
        .orElse(TestSeeds.NONE);
  }

  String hash(OpenClass subject) {
    ContentHash hash =
        new ContentHash()
            .add(subject.unit().hash())
            .add(List.copyOf(StoredClass.tests(folder).values()));
    subject.gap().ifPresent(each -> hash.add(each.coverage().toString()));
    return hash.toString();
  }

  /** A stored suite stays as it is. The next run that generates writes its result again. */
  Project.Done measure(OpenClass subject, SearchTime time) {
    ClassSubject measured = new ClassSubject(code, subject, options, user, Optional.empty());
    ModuleReport module = measured.summary(write(measured, time, 0));
    store(new State(stored().map(State::fingerprint).orElse(""), "", module));
    return new Project.Done(Optional.of(module), ExitStatus.DECIDED);
  }

  /** In a fresh clone, the installed suite is the only record of the earlier behaviour. */
  private Map<String, String> storedTests() {
    Map<String, String> tests = StoredClass.tests(folder);
    return code.moduleOf(entry)
        .filter(_ -> tests.isEmpty())
        .flatMap(module -> new TestFolder(module).suiteOf(entry.name()))
        .map(text -> Map.of(StoredClass.suitePath(entry.name()), text))
        .orElse(tests);
  }

  /**
   * The stored suite runs first. It stays if only line numbers changed. Without {@code --accept} it
   * also stays if it fails, or if the new suite would drop some of its tests.
   */
  Project.Done run(OpenClass subject, String fingerprint, boolean sameCode, SearchTime time) {
    Suite stored = subject.run(storedTests());
    List<ModuleReport.Change> changes = new ArrayList<>(ClassReplay.changes(entry.name(), stored));
    if (!sameCode && needsNoSearch(subject)) {
      changes.addAll(Replacement.dropped(subject, stored, Suite.EMPTY));
    }
    boolean keep = changes.isEmpty() ? !stored.tests().isEmpty() && sameCode : !project.accept();

    int byTargets = subject.goals().targets().cardinality() / TARGETS_PER_METHOD;
    long taken = time.take(entry.methods(), Math.max(entry.methods(), byTargets));
    long share =
        project.totalMillis().isPresent()
            ? ClassSubject.searchMillis(options, taken, subject.deliveryMillis())
            : taken;
    if (time.whole().cancelled()) {
      return new Project.Done(Optional.empty(), ExitStatus.INTERRUPTED);
    }
    AtomicBoolean refused = new AtomicBoolean();
    ClassSubject searched =
        new ClassSubject(
                code, subject, options, user, keep ? Optional.of(stored) : Optional.empty())
            .choosing(
                (targets, found) -> {
                  Replacement replacement = Replacement.of(subject, targets, stored, found);
                  refused.set(!project.accept() && !replacement.dropped().isEmpty());
                  if (project.accept() || (replacement.gains() && !hasSameClass(subject))) {
                    changes.addAll(replacement.dropped());
                  } else if (refused.get()) {
                    user.note(entry.name() + ": its suite passes and stays; --accept replaces it");
                  }
                  return refused.get() ? stored : found;
                });
    Report report = write(searched, time, Math.max(MIN_SEARCH_MILLIS, share));
    String suite =
        StoredClass.tests(folder).keySet().stream()
            .filter(each -> !each.endsWith(Suite.FINDINGS_SUFFIX + ".java"))
            .findFirst()
            .map(each -> entry.name() + "/tests/" + each)
            .orElse("");
    if (project.accept()) {
      ModuleReport.Change.accepted(entry.name(), changes).forEach(user::note);
    }
    ModuleReport module = searched.summary(report, suite, project.accept() ? List.of() : changes);
    if (module.changes().isEmpty() && !time.whole().cancelled()) {
      store(new State(fingerprint + (refused.get() ? KEPT : ""), hash(subject), module));
    }
    return new Project.Done(Optional.of(module), ExitStatus.DECIDED);
  }

  /** Whether a stored proof was made by a version that did not check its certificates. */
  boolean hasUncheckedProofs() {
    return ProjectFiles.below(folder.resolve(JavaCertificate.FOLDER), ".json").stream()
        .anyMatch(file -> !RecordJson.tree(file).has("checked"));
  }

  /** Whether the project's own tests leave nothing for a suite to cover. */
  private static boolean needsNoSearch(OpenClass subject) {
    return subject.gap().filter(each -> !each.needsSearch()).isPresent();
  }

  /** Then only other options, callees or another version of Farkas give another suite. */
  private boolean hasSameClass(OpenClass subject) {
    return stored().map(State::hash).equals(Optional.of(hash(subject)));
  }

  private Report write(ClassSubject subject, SearchTime time, long searchMillis) {
    try (UnitPipeline.Passage alone = new UnitPipeline(1).enter()) {
      return subject.folder().run(alone, time.whole(), searchMillis).report();
    } finally {
      user.finished(entry.name());
    }
  }

  private void store(State state) {
    new OutputFolder(folder, "", true)
        .store(OutputFile.text(STATE_FILE, RecordJson.write(state), false));
  }
}
