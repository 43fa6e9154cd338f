package org.farkas.app.jvm;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import org.farkas.app.jvm.existing.ClassGap;
import org.farkas.app.jvm.kept.ClassFiles;
import org.farkas.app.jvm.kept.ClassUpdate;
import org.farkas.app.jvm.kept.KeptClass;
import org.farkas.app.jvm.queue.OpenSearch;
import org.farkas.app.jvm.queue.QueuedSearch;
import org.farkas.app.jvm.queue.SuiteTimes;
import org.farkas.base.Budget;
import org.farkas.base.SourceSpan;
import org.farkas.base.json.RecordJson;
import org.farkas.evolve.Evaluation;
import org.farkas.job.SuiteUnit;
import org.farkas.job.UnitOutcome;
import org.farkas.job.UserInterface;
import org.farkas.job.Version;
import org.farkas.job.Work;
import org.farkas.job.options.Samples;
import org.farkas.job.output.OutputFile;
import org.farkas.job.project.SuitePolicy;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.generate.TestSeeds;
import org.farkas.jvm.mutants.ClassMutants;
import org.farkas.jvm.mutants.Strengthening;
import org.farkas.jvm.pool.ObjectPool;
import org.farkas.jvm.relaxed.DeadBranches;
import org.farkas.jvm.run.ChildJvm;
import org.farkas.jvm.run.Environment;
import org.farkas.jvm.search.Candidate;
import org.farkas.jvm.search.ClassSearch;
import org.farkas.jvm.search.Findings;
import org.farkas.jvm.search.Goals;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.suite.Additions;
import org.farkas.jvm.suite.SuiteBuilder;
import org.farkas.jvm.trial.Suite;
import org.farkas.model.OpenReason;
import org.farkas.model.Remedy;
import org.farkas.model.SourceFunction;
import org.farkas.report.ModuleReport;
import org.farkas.report.Report;
import org.farkas.schedule.Progress;
import org.jspecify.annotations.NullMarked;

/** Makes the suite and the verdicts of a Java class from its search and its committed tests. */
@NullMarked
final class ClassSubject {
  /** The counted work of a check for the proofs that are not committed. */
  private static final long CHECK_PROOF_MILLIS = 20_000;

  /** The most variations for one mutant; there are more if mutants are targets. */
  private static final int ROUNDS = 400, ROUNDS_FOR_TARGETS = 1_000;

  /** Running the suite on the mutants may take the budget again, but at least this. */
  private static final long MIN_MUTANT_TRIAL_MILLIS = 30_000;

  private static final OpenReason SUITE_KEPT =
      new OpenReason.NotTried(
              "the stored suite is kept until its failing tests are accepted or fixed")
          .withRemedy(Remedy.Kind.ACCEPT);

  private static final OpenReason SEARCHED_BEFORE =
      new OpenReason.OutOfBudget("an earlier search of this code has found no test for it");

  private static final long FUEL = 30_000_000;

  private final JavaCode code;
  private final OpenClass subject;
  private final JavaOptions options;
  private final UserInterface user;
  private final Optional<Committed> committed;

  /** Present once the queue of a project has run the search. */
  private Optional<QueuedSearch> queued = Optional.empty();

  /**
   * The committed tests of a class. A measurement has none.
   *
   * @param files what its folder is to hold if the run writes no suite
   * @param searched whether an earlier run has searched for what they miss
   */
  record Committed(
      KeptClass tests,
      ClassFiles files,
      boolean searched,
      SuitePolicy policy,
      Deductions deductions) {}

  ClassSubject(
      JavaCode code,
      OpenClass subject,
      JavaOptions options,
      UserInterface user,
      Optional<Committed> committed) {
    this.code = code;
    this.subject = subject;
    this.options = options;
    this.user = user;
    this.committed = committed;
  }

  ModuleReport summary(Report report, String suite, List<ModuleReport.Change> changes) {
    List<String> methods =
        subject.model().functions().stream().skip(1).map(SourceFunction::name).toList();
    return ClassReports.of(report, methods, file().toString(), suite, changes);
  }

  private Additions additions() {
    return committed.map(it -> it.tests().additions()).orElse(Additions.NONE);
  }

  /** Takes the tests from a search that has had its time, instead of searching. */
  void takeTestsOf(QueuedSearch search) {
    queued = Optional.of(search);
  }

  /** Prepares the search. Like building a C file, this comes before the budget. */
  OpenSearch open(Progress progress) {
    ChildJvm jvm = subject.launcher().forCandidates(Environment.SEARCH);
    try {
      boolean isDefault = options.strategy().isDefault();
      ClassSearch.loadClasses(subject.catalog());
      TestSeeds seeds =
          subject
              .gap()
              .map(ClassGap::seeds)
              .orElseGet(
                  () -> isDefault ? code.seedsOf(subject.catalog(), progress) : TestSeeds.NONE);
      jvm.initialisation();
      Additions additions = additions();
      Goals goals = ofAskedLines(goals(additions, jvm));
      ClassSearch search =
          new ClassSearch(
              subject.catalog(), goals, jvm, Budget.ofMillis(0), work().seed(), progress);
      search.fitness().refuse(additions.deleted());
      options.samples().map(Samples::read).ifPresent(search.choices()::useSamples);
      if (isDefault) {
        // What the other classes have built so far depends on the speed of the machine.
        search.share(
            work().deterministic()
                ? new ObjectPool()
                : code.shared.poolOf(subject.unit().classPath()),
            subject.launcher());
      }
      return new OpenSearch(
          search,
          goals,
          jvm,
          options.strategy(),
          committed.map(it -> it.tests().withScenarios(seeds)).orElse(seeds));
    } catch (RuntimeException e) {
      jvm.close();
      throw e;
    }
  }

  /** Decides the targets in the ledger of the unit. */
  UnitOutcome outcome(SuiteUnit unit) {
    Work work = unit.allowed(work());
    if (!needsSearch()) {
      OpenReason reason =
          onlyMeasures()
              ? OpenReason.onlyMeasured()
              : checks()
                  ? OpenReason.onlyChecked()
                  : committed.filter(it -> it.tests().isWritten()).isPresent()
                      ? SEARCHED_BEFORE
                      : SUITE_KEPT;
      return outcome(
          unit,
          Suite.EMPTY,
          Map.of(),
          new DeadBranches(subject.unit(), user.warningOfFailures(unit.function(), Progress.NONE)),
          _ -> reason,
          List.of(),
          checks() ? CHECK_PROOF_MILLIS : SuiteTimes.of(work.budgetMillis(), 0, 0).proofMillis());
    }
    QueuedSearch search = queued.orElseThrow();
    SuiteTimes times = search.times(subject.deliveryMillis());
    return suite(unit, search.open(), search.finish(budget(unit, times.finishMillis())), times);
  }

  private Budget budget(SuiteUnit unit, long millis) {
    return work().withBudget(millis).budget(unit.whole());
  }

  private UnitOutcome suite(
      SuiteUnit unit,
      OpenSearch open,
      Map<Integer, Evaluation<Candidate>> archive,
      SuiteTimes times) {
    user.status(
        unit.function(), "%s: minimising and checking the suite".formatted(unit.function()));
    ClassSearch search = open.search();
    Additions additions = additions();
    SuiteBuilder builder =
        new SuiteBuilder(
                subject.catalog(), open.goals(), subject.launcher(), options.assertsAllCalls())
            .adding(additions)
            .checkingWithin(
                times.checkMillis().isEmpty() || work().deterministic()
                    ? unit.whole()
                    : unit.whole().slice(times.checkMillis().getAsLong()))
            .testingAccessors(subject.mutants().isPresent());
    if (work().strengthen() && options.strategy().isDefault()) {
      builder.checkingProperties(user.warningOfFailures(unit.function(), Progress.NONE));
    }
    Suite suite =
        builder.build(
            archive,
            search,
            open.jvm(),
            budget(unit, times.shrinkMillis()),
            strengthening(unit, times));

    if (!unit.whole().cancelled()) {
      SuitePolicy.reportUnpolished(builder.unpolished(), user::note);
    }
    List<String> notes = new ArrayList<>(builder.notes());
    if (!options.install() && Files.exists(code.ownTests(file()))) {
      user.note(
          "some of your own test classes are named <Class>Test, like the generated ones;"
              + " --install names those <Class>FarkasTest, so that they do not clash");
    }
    if (suite.tests().isEmpty() && !additions.apart()) {
      notes.add(
          "there are no tests: "
              + (builder.isTrivial()
                  ? "it has no logic with a visible effect"
                  : search.fitness().obstacles().explainNoTests()));
    }
    return outcome(
        unit,
        suite,
        builder.origins(),
        search.deadBranches(),
        search.fitness().obstacles()::explain,
        notes,
        times.proofMillis());
  }

  private boolean replays() {
    return committed.filter(it -> it.policy().replays()).isPresent();
  }

  private boolean checks() {
    return committed.filter(it -> it.policy().checks()).isPresent();
  }

  private boolean polishes() {
    return committed.filter(it -> it.tests().polishes()).isPresent();
  }

  boolean needsSearch() {
    if (committed.filter(it -> !it.tests().isWritten()).isPresent()) {
      return false;
    }
    return polishes()
        || !additions().again().isEmpty()
        || (subject.gap().filter(it -> !it.needsSearch()).isEmpty()
            && committed
                .filter(
                    it ->
                        it.tests().exists()
                            && (it.searched()
                                || (subject.mutants().isEmpty()
                                    && it.tests().gap(subject.goals()).isEmpty())))
                .isEmpty());
  }

  /** What the committed tests leave, once those that fail have their new assertions. */
  private Goals goals(Additions additions, ChildJvm jvm) {
    if (committed.filter(it -> it.tests().exists()).isEmpty()
        || polishes()
        || subject.mutants().isPresent()) {
      return subject.goals();
    }
    BitSet gap = committed.orElseThrow().tests().gap(subject.goals());
    Findings findings = new Findings(subject.catalog());
    for (Sequence each : additions.again().values()) {
      Messages.Result run = jvm.run(new Messages.Run(each.calls(), FUEL, -1));
      if (findings.isRegular(new Candidate(each.prefix(run.completed() + 1), run))) {
        gap.andNot(subject.goals().coveredBy(run));
      }
    }
    return subject.goals().only(gap);
  }

  private Goals ofAskedLines(Goals goals) {
    SuitePolicy policy = committed.map(Committed::policy).orElse(SuitePolicy.KEEP);
    BitSet asked = new BitSet();
    goals.targets().stream()
        .filter(it -> goals.ofUnit(it).filter(goal -> policy.searches(goal.line())).isPresent())
        .forEach(asked::set);
    return policy.lines().isEmpty() ? goals : goals.only(asked);
  }

  Budget mutantBudget(Budget whole) {
    return work()
        .withBudget(Math.max(MIN_MUTANT_TRIAL_MILLIS, work().budgetMillis()))
        .budget(whole);
  }

  /** Adds the tests that were found to the committed ones, and the result to the files. */
  private Suite merged(
      SuiteUnit unit, Suite found, Map<String, Additions.Origin> origins, List<OutputFile> files) {
    if (committed.isEmpty()) {
      return found;
    }
    KeptClass tests = committed.get().tests();
    ClassUpdate.Result result =
        new ClassUpdate(tests, subject.goals())
            .with(
                found,
                origins,
                it ->
                    subject.mutants().isEmpty()
                        ? Map.of()
                        : subject.runMutants(it, mutantBudget(unit.whole())));
    result.notes().forEach(user::note);
    // A fresh clone has no manifest, by which the folder knows the files to delete.
    unit.folder().update(committed.get().files().outputs());
    files.addAll((tests.isWritten() ? result.files() : committed.get().files()).outputs());
    return result.suite();
  }

  private Optional<Strengthening> strengthening(SuiteUnit unit, SuiteTimes times) {
    boolean targets = subject.mutants().isPresent();
    long millis =
        times.strengthenMillis() + (targets ? unit.allowed(work()).budgetMillis() / 2 : 0);
    return Optional.of(
            new Strengthening(
                () -> subject.mutants().orElseGet(() -> new ClassMutants(subject.unit(), file())),
                () -> budget(unit, millis),
                targets ? ROUNDS_FOR_TARGETS : ROUNDS,
                options.strategy().isDefault(),
                user.warningOfFailures(unit.function(), Progress.NONE)))
        .filter(_ -> work().strengthen() && millis > 0);
  }

  private UnitOutcome outcome(
      SuiteUnit unit,
      Suite found,
      Map<String, Additions.Origin> origins,
      DeadBranches dead,
      IntFunction<OpenReason> reasons,
      List<String> notes,
      long proofMillis) {
    Optional<List<String>> missing = subject.launcher().missingProtection();
    missing
        .filter(each -> !each.isEmpty())
        .ifPresent(
            each -> user.note("the code under test runs without " + String.join(", ", each)));
    subject.launcher().assumptions().forEach(user::note);
    Report.Header header =
        new Report.Header(
            Version.text(),
            "java",
            file().toString(),
            subject.unit().hash(),
            unit.function(),
            options.criterion().name(),
            options.strategy().name(),
            work().seed(),
            Optional.empty(),
            1,
            0,
            missing,
            Optional.empty(),
            Map.of());
    Path storedFile = unit.folder().path().resolve(StoredClass.FILE_NAME);
    // It describes the suite that stays.
    String stored =
        (onlyMeasures() || checks()) && Files.exists(storedFile)
            ? SourceBuild.read(storedFile)
            : RecordJson.write(
                StoredClass.of(
                    code.input(),
                    unit.function(),
                    options.criterion(),
                    subject.launcher().platform().junit(),
                    unit.folder().path()));
    List<OutputFile> files = new ArrayList<>();
    if (!checks() || !committed.orElseThrow().files().files().isEmpty()) {
      files.add(OutputFile.text(StoredClass.FILE_NAME, stored, false));
    }
    Deductions deductions = committed.map(Committed::deductions).orElseGet(Deductions::new);
    Suite suite = deductions.applyTo(merged(unit, found, origins, files));
    ClassOutcome outcome =
        new ClassOutcome(
            subject,
            suite,
            unit,
            header,
            files,
            notes,
            () -> mutantBudget(unit.whole()),
            () ->
                onlyMeasures() || replays()
                    ? List.of()
                    : certificates(unit, dead, proofMillis, files));
    unit.ledger()
        .undecided()
        .forEach(
            target ->
                unit.ledger()
                    .markOpen(
                        target,
                        deductions
                            .reasons()
                            .computeIfAbsent(subject.model().goalOf(target), reasons::apply),
                        SourceSpan.UNKNOWN));
    return outcome;
  }

  /**
   * Decides the open targets that are dead, and returns the certificates.
   *
   * @param files those of the class; a run that writes its suite renews the proofs among them
   */
  private List<OutputFile> certificates(
      SuiteUnit unit, DeadBranches dead, long millis, List<OutputFile> files) {
    ClassProofs proofs = new ClassProofs(subject, unit, dead);
    List<OutputFile> certificates =
        proofs.conclude(
            committed.map(it -> it.files().proofs()).orElse(List.of()),
            () -> checks() ? unit.whole().ofWork(millis) : budget(unit, millis));
    if (committed.filter(it -> it.tests().isWritten()).isPresent() && !unit.whole().cancelled()) {
      ClassFiles before = committed.get().files();
      files.removeIf(it -> it.path().equals(ClassFiles.PROOFS));
      before.fileOf(proofs.toCommit()).ifPresent(files::add);
    }
    return certificates;
  }

  boolean onlyMeasures() {
    return subject.gap().filter(ClassGap::onlyMeasured).isPresent();
  }

  private Path file() {
    return subject.model().file();
  }

  private Work work() {
    return options.work();
  }
}
