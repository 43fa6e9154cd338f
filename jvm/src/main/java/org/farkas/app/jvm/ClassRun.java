package org.farkas.app.jvm;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Supplier;
import org.farkas.app.jvm.existing.ClassGap;
import org.farkas.app.jvm.existing.ProjectTests;
import org.farkas.app.jvm.install.TestFolder;
import org.farkas.app.jvm.kept.ClassFiles;
import org.farkas.app.jvm.kept.KeptClass;
import org.farkas.app.jvm.queue.OpenSearch;
import org.farkas.app.jvm.queue.QueuedSearch;
import org.farkas.base.Activity;
import org.farkas.base.Budget;
import org.farkas.base.ContentHash;
import org.farkas.base.Deadline;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.criteria.Target;
import org.farkas.job.ExitStatus;
import org.farkas.job.UserInterface;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.job.project.Project;
import org.farkas.job.project.ProjectOptions;
import org.farkas.job.queue.ProjectQueue;
import org.farkas.job.queue.QueuedFile;
import org.farkas.job.queue.Rank;
import org.farkas.jvm.classes.ClassModel;
import org.farkas.jvm.classes.ClassUnit;
import org.farkas.jvm.mutants.ClassMutants;
import org.farkas.jvm.trial.Suite;
import org.farkas.report.ModuleReport;
import org.farkas.report.Report;
import org.farkas.schedule.Progress;
import org.jspecify.annotations.NullMarked;

/** Searches one class of a project run, and writes its folder. */
@NullMarked
final class ClassRun {
  static final String STATE_FILE = ModuleReport.FILE_NAME;

  private static final long MIN_SEARCH_MILLIS = 300;

  /** The estimate for a {@linkplain JavaCode.Entry#isMinor minor} class. */
  private static final long MINOR_MILLIS = 600, MINOR_MILLIS_PER_BRANCH = 50;

  /** A few long methods need as much time as many short ones. */
  private static final int TARGETS_PER_METHOD = 2;

  private final JavaCode code;
  private final JavaCode.Entry entry;
  private final JavaOptions options;
  private final ProjectOptions project;
  private final UserInterface user;
  private final Path folder;
  private final ClassResults results;

  final Deductions deductions = new Deductions();

  /** A revision does not try the same sources again. */
  private Suite tried = Suite.EMPTY;

  /** The limit for repeating its committed tests with other dates and random draws. */
  private long trialMillis = Long.MAX_VALUE;

  /**
   * A finished class.
   *
   * @param fingerprint of its settings and of the code that it reaches, without line numbers
   * @param hash of its own class files, and of what existing tests cover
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
    this.results = new ClassResults(code.root(), folder, options.criterion(), user, isNamed());
  }

  Optional<State> stored() {
    return RecordJson.read(folder.resolve(STATE_FILE), State.class);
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
            JavaOptions.coverage(options.criterion()),
            tests.coverageOf(whole.unit()),
            () ->
                code.seedsOf(whole.catalog(), user.warningOfFailures(entry.name(), Progress.NONE)),
            project.onlyMeasures()));
  }

  String hash(OpenClass subject) {
    ContentHash hash = new ContentHash().add(subject.unit().hash());
    subject.gap().ifPresent(each -> hash.add(each.coverage().toString()));
    return hash.toString();
  }

  /** A stored suite stays as it is. The next run that generates writes its result again. */
  Project.Done measure(OpenClass subject, QueuedFile time) {
    ClassSubject measured = new ClassSubject(code, subject, options, user, Optional.empty());
    ModuleReport module =
        measured.summary(results.write(subject, measured, time.whole(), 0), "", List.of());
    store(new State(stored().map(State::fingerprint).orElse(""), "", module));
    return new Project.Done(Optional.of(module), ExitStatus.DECIDED);
  }

  /** The installed suite counts, unless only its copy in the output folder is newer or edited. */
  ClassFiles committed() {
    ClassFiles own = ClassFiles.in(folder, entry.name());
    return code.moduleOf(entry)
        .flatMap(module -> new TestFolder(module).installed(own))
        .filter(
            it ->
                own.sources().isEmpty()
                    || ((options.install()
                            || project.policy().checks()
                            || !project.policy().lines().isEmpty())
                        && !project.policy().ignoresInstalled()
                        && (it.team().hasEdits() || !own.team().hasEdits())))
        .orElse(own);
  }

  /** The fingerprint as it is stored. The result of a check serves only another check. */
  String withCommitted(String fingerprint, ClassFiles files, boolean checked) {
    return fingerprint + (checked ? " checked " : " ") + files.hash();
  }

  /**
   * The committed tests run first, and stay. The search is for what they miss.
   *
   * @param sameCode whether an earlier run has searched for that
   */
  Project.Done run(
      Supplier<OpenClass> subject, String fingerprint, boolean sameCode, QueuedFile time) {
    boolean postponed = time.mayWait() && !isNamed() && entry.isMinor() && !isRichInTime(time);
    if (postponed) {
      time.swept();
    }
    Supplier<Attempt> opening =
        () -> {
          if (postponed && time.spareMillis() < minorMillis()) {
            throw new Deadline.Passed();
          }
          return new Attempt(subject.get(), fingerprint, sameCode, time);
        };
    try (Attempt attempt = time.call(postponed ? Rank.POLISHING : Rank.SWEEP, opening)) {
      return attempt
          .search
          .map(it -> it.runAndDeliver(attempt::deliver))
          .orElseGet(
              () -> {
                time.swept();
                return time.call(Rank.SWEEP, attempt::deliver);
              });
    }
  }

  /** A class that the user names gets the whole of {@code --budget}, also of its default. */
  private boolean isNamed() {
    return code.input().isFiltered();
  }

  /** Otherwise a minor class waits for the time that all others leave. */
  private boolean isRichInTime(QueuedFile time) {
    return project.totalMillis().isEmpty()
        || project.deterministic()
        || time.spareMillis()
            > minorMillis() + project.totalMillis().orElse(0) / (entry.isGenerated() ? 4 : 15);
  }

  private long minorMillis() {
    return MINOR_MILLIS
        + MINOR_MILLIS_PER_BRANCH * ClassUnit.branches(entry.classPath(), entry.name());
  }

  /** A class between the run of its committed tests and its delivery. */
  private final class Attempt implements AutoCloseable {
    private final OpenClass subject;
    private final String fingerprint;
    private final QueuedFile time;
    private final ClassFiles files = committed();
    private final KeptClass kept;
    private final ClassSubject searched;
    private final long budgetMillis;
    final Optional<QueuedSearch> search;

    Attempt(OpenClass subject, String fingerprint, boolean sameCode, QueuedFile time) {
      this.subject = subject;
      this.fingerprint = fingerprint;
      this.time = time;
      long startNanos = System.nanoTime();
      int functions =
          Math.max(entry.methods(), subject.goals().targets().cardinality() / TARGETS_PER_METHOD);
      long byDefault =
          ProjectQueue.MILLIS_PER_FUNCTION
              * functions
              * (project.deterministic() ? 1 : project.cores());
      this.budgetMillis =
          Math.min(
              options.work().budgetMillis(),
              Math.max(
                  MIN_SEARCH_MILLIS,
                  time.shareMillis().orElse(isNamed() ? Long.MAX_VALUE : byDefault)));
      // What committed tests earn must not depend on the time that is left.
      trialMillis =
          project.deterministic() ? Long.MAX_VALUE : time.shareMillis().orElse(Long.MAX_VALUE);
      try (var _ = Activity.CLASS.start()) {
        this.kept =
            new KeptClass(
                subject.catalog(),
                subject.trial().within(time.whole().slice(trialMillis)),
                files,
                project.policy(),
                project.force(),
                user::note);
        this.searched = subjectOf(subject, kept, files, sameCode);
        if (!kept.changes().isEmpty()
            && !ClassFiles.in(folder, entry.name()).sources().equals(files.sources())
            && !time.whole().cancelled()) {
          user.note("the tests named <Class>Test below are installed as <Class>FarkasTest");
        }
        if (project.policy().prune() && !time.whole().cancelled()) {
          kept.prune(
              new ClassMutants(subject.unit(), entry.source()),
              searched.mutantBudget(time.whole()),
              user::note);
        }
        boolean searches = searched.needsSearch() && !time.whole().cancelled();
        time.allow(searches ? functions : 0);
        this.search =
            searches
                ? Optional.of(queued(subject, searched, time, budgetMillis))
                : Optional.empty();
      }
      results.addTime(System.nanoTime() - startNanos);
    }

    Project.Done deliver() {
      if (time.whole().cancelled() && search.isEmpty()) {
        return new Project.Done(Optional.empty(), ExitStatus.INTERRUPTED);
      }
      try (var _ = Activity.CLASS.start()) {
        search.ifPresent(searched::takeTestsOf);
        search.ifPresent(it -> results.addTime(it.wallNanos()));
        kept.limitTrials(time.whole().slice(trialMillis));
        Report report = results.write(subject, searched, time.whole(), budgetMillis);
        return new Project.Done(
            Optional.of(
                stored(
                    subject,
                    searched,
                    report,
                    kept,
                    files,
                    time.whole().cancelled() ? "" : fingerprint)),
            ExitStatus.DECIDED);
      } finally {
        close();
      }
    }

    @Override
    public void close() {
      search.ifPresent(it -> it.open().close());
    }
  }

  private QueuedSearch queued(
      OpenClass subject, ClassSubject searched, QueuedFile time, long budgetMillis) {
    ClassModel model = subject.model();
    SequencedMap<Target, Integer> goals = new LinkedHashMap<>();
    JavaOptions.coverage(options.criterion())
        .targets(model, model.functionNames())
        .forEach(it -> goals.put(it, model.goalOf(it)));
    boolean uninterrupted =
        isNamed() && time.shareMillis().orElse(Long.MAX_VALUE) / 2 >= options.work().budgetMillis();
    boolean fixed = options.hasFixedBudget() || uninterrupted;
    OpenSearch open = searched.open(user.warningOfFailures(entry.name(), Progress.NONE));
    QueuedSearch search =
        new QueuedSearch(
            open,
            time,
            new QueuedSearch.Plan(
                entry.name(),
                code.shared.startsOf(entry.classPath(), entry.platform(), project.cores()),
                goals,
                fixed && time.shareMillis().isPresent()
                    ? options.work().budgetMillis()
                    : budgetMillis,
                fixed,
                uninterrupted,
                project.deterministic() || uninterrupted,
                options.install() ? 2 : 1),
            slice -> {
              if (slice.isEmpty()) {
                user.finished(entry.name());
              } else if (uninterrupted) {
                open.search()
                    .reportTo(
                        user.warningOfFailures(
                            entry.name(), user.progress(entry.name(), slice.get())));
              } else {
                user.status(entry.name(), time.status("searching " + entry.name()));
              }
            });
    user.finished(entry.source().toString());
    return search;
  }

  private ClassSubject subjectOf(
      OpenClass subject, KeptClass kept, ClassFiles files, boolean searched) {
    ClassFiles own = ClassFiles.in(folder, entry.name());
    return new ClassSubject(
        code,
        subject,
        options,
        user,
        Optional.of(
            new ClassSubject.Committed(
                kept,
                own.sources().isEmpty() ? files : own.withCopyOf(files),
                searched,
                project.policy(),
                deductions)));
  }

  /** Writes the results of a suite again with the {@link #deductions}. It does not search. */
  ModuleReport revise(OpenClass subject, ClassFiles files, String fingerprint, Budget whole) {
    KeptClass kept =
        new KeptClass(
            subject.catalog(),
            subject.trial().within(whole.slice(trialMillis)).knowing(tried),
            files,
            project.policy(),
            project.force(),
            _ -> {});
    deductions.applyTo(kept.drop(deductions.dropped()));
    ClassSubject revised = subjectOf(subject, kept, files, true);
    return stored(
        subject,
        revised,
        results.write(subject, revised, whole, MIN_SEARCH_MILLIS),
        kept,
        files,
        fingerprint);
  }

  /** Without a fingerprint, the next run searches again. */
  private ModuleReport stored(
      OpenClass subject,
      ClassSubject searched,
      Report report,
      KeptClass kept,
      ClassFiles files,
      String fingerprint) {
    tried = kept.latestTrial();
    String suite =
        StoredClass.tests(folder).keySet().stream()
            .filter(each -> !each.endsWith(Suite.FINDINGS_SUFFIX + ".java"))
            .findFirst()
            .map(each -> entry.name() + "/tests/" + each)
            .orElse("");
    ModuleReport module = searched.summary(report, suite, kept.changes());
    ClassFiles written = ClassFiles.in(folder, entry.name());
    boolean complete = module.changes().isEmpty() && !fingerprint.isEmpty();
    store(
        new State(
            complete
                ? withCommitted(
                    fingerprint, kept.isWritten() ? written : files, project.policy().checks())
                : "",
            deductions.outlastTheSuite() ? "" : hash(subject),
            module));
    return module;
  }

  /** Whether a stored proof was made by a version that did not check its certificates. */
  boolean hasUncheckedProofs() {
    return ProjectFiles.below(folder.resolve(JavaCertificate.FOLDER), ".json").stream()
        .anyMatch(file -> !RecordJson.tree(file).has("checked"));
  }

  /** Prints the detailed summary of its latest results, if it has any. */
  void showDetails() {
    results.show();
  }

  private void store(State state) {
    new OutputFolder(folder, "", true)
        .store(OutputFile.text(STATE_FILE, RecordJson.write(state), false));
  }
}
