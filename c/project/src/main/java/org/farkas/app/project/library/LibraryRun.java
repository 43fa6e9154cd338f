package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.committed.CommittedFolder;
import org.farkas.app.committed.Ownership;
import org.farkas.app.committed.SuiteRecord;
import org.farkas.app.committed.text.SuiteMerge;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.app.project.kept.Draft;
import org.farkas.app.project.module.LibraryCredit;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.app.requirements.TestLink;
import org.farkas.app.run.CommittedSuite;
import org.farkas.app.run.StoredLibrary;
import org.farkas.base.Background;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.base.ShortList;
import org.farkas.job.Suggestions;
import org.farkas.job.existing.Measurement;
import org.farkas.job.output.OutputFile;
import org.farkas.job.project.SuitePolicy;
import org.farkas.library.engine.LibraryProgram;
import org.farkas.library.engine.LibrarySearch;
import org.farkas.library.text.LibraryCalls;
import org.farkas.library.text.RowPrinter;
import org.farkas.library.text.RowSheet;
import org.farkas.replay.trial.RefusedCall;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.report.LibraryFunnel;
import org.farkas.report.LibraryReport;
import org.farkas.report.ModuleReport;
import org.farkas.rows.Row;
import org.farkas.source.language.Language;
import org.farkas.testcase.scenario.Scenario;
import org.farkas.trace.Observations;
import org.jspecify.annotations.NullMarked;

/** Judges the committed suite of one library, adds tests for what has changed, and writes it. */
@NullMarked
final class LibraryRun {
  /** Of a failing test, the user is told of so many rows. */
  private static final int MAX_LISTED_ROWS = 2;

  private final OpenLibrary library;
  private final LibraryContext context;
  private final Optional<StoredLibrary> stored;
  private final Ownership team;
  private final LibraryTrial trial;
  private final LibraryVariation variation;
  private final LibraryFaults findings;
  private final List<ModuleReport.Change> changes = new ArrayList<>();
  private final List<Scenario> faults = new ArrayList<>();

  /** The rows of this run. */
  private final List<Added> added = new ArrayList<>();

  private final SearchMemory memory;
  private final double share;
  private LibraryRecord record;
  private Draft suite;
  private NavigableMap<String, BitSet> slots = new TreeMap<>();
  private String blockingType = "";
  private LibraryFunnel funnel = LibraryFunnel.NONE;
  private int undeliveredTests;
  private boolean gotNewStubs;
  private LibraryReport.Mutants mutants = LibraryReport.Mutants.NONE;

  /** Takes what a search has found, and its rows that have passed. */
  private BiConsumer<LibrarySearch.Result, RowSheet> onDelivery = (_, _) -> {};

  /**
   * A row that this run has added to the suite.
   *
   * @param function the one that it is about
   */
  record Added(String test, String function, Row row, LibraryCalls calls) {}

  /** The share is its part of the slots of all libraries. */
  LibraryRun(OpenLibrary library, Optional<StoredLibrary> stored, double share) {
    this.share = share;
    this.library = library;
    this.context = library.context;
    this.stored = stored;
    this.memory = new SearchMemory(library, stored);
    SuiteRecord before = stored.map(StoredLibrary::record).orElseGet(SuiteRecord::empty);
    this.record = new LibraryRecord(library, before);
    this.suite =
        library
            .print(RowSheet.EMPTY)
            .with(stored.map(it -> it.text(context.tests())).orElse(SuiteText.EMPTY));
    if (stored
        .filter(it -> !it.build().framework().equals(suite.build().framework()))
        .isPresent()) {
      throw LibraryProgram.failure("its suite is for another framework");
    }
    Optional<String> missing =
        new CommittedSuite(context.tests(), suite.build())
            .missingFramework(context.scratch(), context.whole());
    if (missing.isPresent()) {
      throw LibraryProgram.failure(missing.get());
    }
    this.team = Ownership.of(suite.text(), before);
    this.findings = new LibraryFaults(library);
    this.trial = new LibraryTrial(library, suite);
    this.variation = library.variation(trial.plainObjects);
  }

  /** The calls of all its rows. */
  Stream<Scenario> scenarios() {
    return Stream.concat(record.scenarios(), added.stream().map(it -> it.calls().scenario()));
  }

  /** Credits the passing tests of the suite as it stands afterwards. */
  LibraryReport run(
      LibrarySeeds seeds, LongSupplier searchMillis, LibraryCredit credit, boolean installs)
      throws IOException {
    RowOffers offers =
        new RowOffers(
            seeds,
            searchMillis,
            this::scenarios,
            () -> new NewRows(library, trial, variation, suite.with(SuiteText.EMPTY), team));
    if (stored.isEmpty()) {
      onDelivery = offers::take;
    }
    Measurement into = credit.coverage();
    context.sources().readings().addObjects(library, trial.plainObjects);
    Set<String> dropped = new HashSet<>(judge());
    if ((changes.isEmpty() || !dropped.isEmpty()) && context.options().writesSuites()) {
      record.remove(team.deleted(), true);
      if (!dropped.isEmpty()) {
        dropped.removeAll(recordAgain(Set.copyOf(dropped)));
      }
      remove(dropped);
      Set<String> changed = record.changedFunctions();
      boolean repeats = memory.asksForSearch();
      dropped.forEach(it -> record.functionOf(it).ifPresent(changed::add));
      if (context.options().policy().polish() && changes.isEmpty() && stored.isPresent()) {
        polish(seeds, searchMillis.getAsLong(), credit);
      } else if (!changed.isEmpty() || repeats) {
        search(
            seeds,
            it -> changed.contains(it) || !dropped.isEmpty() || repeats,
            changed::contains,
            searchMillis.getAsLong(),
            credit);
      }
      write();
    } else {
      // Reports compare the files with those that have run.
      suite
          .text()
          .texts()
          .keySet()
          .forEach(it -> context.files().adopt(ProjectLayout.TESTS + "/" + it));
    }
    context.map(
        List.<LibraryContext.Task<LibraryCredit, Boolean>>of(
            it -> it.findings().addAll(findings.confirm(faults)),
            it ->
                library instanceof CLibrary ofC
                    && new ReachedStates(ofC, trial.plainObjects)
                        .record(newTests(), covered(), it.calls())),
        task -> optional(task, credit));
    slots.keySet().forEach(into::pass);
    if (!slots.isEmpty()) {
      library.own.forEach(file -> file.sources().forEach(it -> credit.sources().add(it.file())));
    }
    changes.stream()
        .filter(ModuleReport.Change::compared)
        .forEach(it -> into.fail(it.test(), it.difference()));
    into.alwaysName(
        _ ->
            TestLink.ofSuite(
                    suite.text().texts().keySet().stream().map(context.tests()::resolve).toList())
                .stream()
                .filter(it -> !it.requirements().isEmpty())
                .map(TestLink::name)
                .filter(slots::containsKey));
    library
        .marks()
        .forEach(
            file -> {
              BiConsumer<String, Observations> recorder =
                  into.recorder(file.model(), context.root());
              slots.forEach(
                  (test, all) ->
                      Optional.of(file.own(all))
                          .filter(it -> !it.isEmpty())
                          .ifPresent(it -> recorder.accept(test, file.marks().read(it))));
            });
    LibraryReport.Installed installed = LibraryReport.Installed.NONE;
    if (installs
        && !context.whole().cancelled()
        && !context.options().policy().ignoresInstalled()) {
      context.user().status("library", "installing rows");
      RowInstaller installer = new RowInstaller(seeds, offers);
      installed = installer.run();
      changes.addAll(installer.changes);
    }
    return new LibraryReport(
        ProjectLayout.TESTS + "/" + suite.build().parts().getFirst().source(),
        List.copyOf(slots.keySet()),
        undeliveredTests,
        changes,
        blockingType,
        funnel,
        slots.keySet().stream()
            .mapToInt(
                test ->
                    Math.max(
                        1,
                        suite.text().piecesOf(test).stream()
                            .mapToInt(it -> RowLines.count(it.text()))
                            .sum()))
            .sum(),
        mutants,
        installed,
        LibraryReport.Internal.NONE);
  }

  /**
   * The tests whose states no search of a function has had yet. A first run that was killed has
   * left a suite but no stored options, and some of its files have not been searched.
   */
  private List<ReachedStates.Reaching> newTests() {
    List<ReachedStates.Reaching> all = new ArrayList<>();
    for (Added each : added) {
      BitSet goals = new BitSet();
      each.row.probe().goals().stream().forEach(goals::set);
      all.add(new ReachedStates.Reaching(each.calls, goals));
    }
    if (stored.isPresent()
        && context.options().writesSuites()
        && !new CommittedFolder(context.options().out()).exists()) {
      slots.forEach(
          (test, own) ->
              record.scenariosOf(test).stream()
                  .filter(it -> it.operations().stream().allMatch(findings::fits))
                  .forEach(it -> all.add(new ReachedStates.Reaching(LibraryCalls.of(it), own))));
    }
    return all;
  }

  private void remove(Set<String> tests) {
    record.remove(tests, false);
    suite = suite.with(RowSupport.without(suite.text(), tests));
    slots.keySet().removeAll(tests);
  }

  /** Looks for the open targets of the wanted functions. A changed one also needs a test. */
  private void search(
      LibrarySeeds seeds,
      Predicate<String> wanted,
      Predicate<String> changed,
      long millis,
      LibraryCredit credit)
      throws IOException {
    SearchRounds.Result left =
        new SearchRounds(library, seeds, this::open, this::add, added, share)
            .run(
                seeds.slotsOf(wanted),
                record.scenarios(),
                changed.and(_ -> context.options().existing().isEmpty() && !library.isInternal()),
                millis);
    credit.unseen().addAll(left.unseen());
    credit.kills().add(left.kills());
    if (stored.isEmpty()) {
      mutants = new LibraryReport.Mutants(left.mutants(), left.kills().killed().size(), 0);
    }
    memory.remember(left.first());
    if (library.isInternal()) {
      return;
    }
    LibraryLosses losses = new LibraryLosses(seeds, left.first(), covered());
    blockingType = losses.blockingType();
    // The record does not say which calls of older tests succeed.
    funnel =
        added.stream().map(Added::test).collect(Collectors.toSet()).containsAll(slots.keySet())
            ? losses.funnel(added.stream().map(Added::row).toList())
            : new LibraryFunnel(List.of(), losses.losses());
  }

  /** Replaces the unedited tests, unless the new ones miss one of their targets. */
  private void polish(LibrarySeeds seeds, long millis, LibraryCredit credit) throws IOException {
    Draft oldSuite = suite;
    NavigableMap<String, BitSet> oldSlots = new TreeMap<>(slots);
    LibraryRecord oldRecord = record;
    BitSet oldOpen = open(seeds.slotsOf(_ -> true));
    record = oldRecord.copy();
    remove(
        slots.keySet().stream()
            .filter(it -> !team.tests().contains(it) && !record.scenariosOf(it).isEmpty())
            .collect(Collectors.toSet()));
    search(seeds, _ -> true, _ -> true, millis, credit);
    BitSet lost = open(seeds.slotsOf(_ -> true));
    lost.andNot(oldOpen);
    if (!lost.isEmpty()) {
      suite = oldSuite;
      slots = oldSlots;
      record = oldRecord;
      added.clear();
      context
          .user()
          .note(
              "test_%s stays as it is, because its polished tests cover less; try a longer budget"
                  .formatted(library.unit));
    }
  }

  /** A step whose failure must not cost the suite its credit. */
  private <T> boolean optional(LibraryContext.Task<T, Boolean> step, T input) {
    try {
      return context.run(step, input);
    } catch (DiagnosticException e) {
      DebugLog.failure("a step after the library search", e);
      if (!context.whole().cancelled()) {
        context
            .user()
            .note(
                "warning: the findings or reached states of %s are missing: %s"
                    .formatted(library.unit, context.layout().portable(e.diagnostic().message())));
      }
      return false;
    }
  }

  /** Rewrites the expected texts of failing tests. Returns those that pass now. */
  private Set<String> recordAgain(Set<String> names) {
    Set<String> again = CommittedRows.testsWith(suite.text(), (_, _) -> true);
    again.retainAll(names);
    if (again.isEmpty()) {
      return again;
    }
    Draft rewritten = new CommittedRows(trial, suite, again).rewritten(again, false);
    NavigableMap<String, BitSet> passed = trial.run(rewritten).slots();
    if (!passed.keySet().containsAll(slots.keySet())) {
      return Set.of();
    }
    suite = rewritten;
    slots = passed;
    again.retainAll(passed.keySet());
    return again;
  }

  /** Fills in the results of the rows that the user has typed without one. */
  private void fillOpenRows() {
    Set<String> open = CommittedRows.testsWith(suite.text(), RowLines::isOpen);
    SuitePolicy policy = context.options().policy();
    boolean judgesCopy = policy.ignoresInstalled() && !policy.replays();
    if (!open.isEmpty() && (context.options().writesSuites() || judgesCopy)) {
      suite = new CommittedRows(trial, suite, open).rewritten(open, true);
      if (judgesCopy) {
        suite
            .text()
            .texts()
            .forEach((name, text) -> context.files().replace(Draft.file(name, text)));
      }
    }
  }

  /** Of a test with rows, it tells the rows that differ. Frameworks may stop at the first. */
  private void explainRows(Map<String, String> failed) {
    Set<String> tests = CommittedRows.testsWith(suite.text(), (_, _) -> true);
    tests.retainAll(failed.keySet());
    if (!tests.isEmpty()) {
      CommittedRows rows = new CommittedRows(trial, suite, tests);
      failed.replaceAll(
          (test, why) ->
              rows.differences(test).isEmpty()
                  ? why
                  : ShortList.of(rows.differences(test), MAX_LISTED_ROWS));
    }
  }

  private BitSet covered() {
    BitSet covered = new BitSet();
    slots.values().forEach(covered::or);
    return covered;
  }

  private BitSet open(BitSet some) {
    slots.values().forEach(some::andNot);
    return some;
  }

  private Draft withCurrentSupport(Draft committed) {
    return committed.merged(
        library.print(RowSheet.EMPTY).laidOutLike(Optional.of(committed), /* keepsSource= */ false),
        new SuiteMerge.Request(
            Set.of(), Set.of(), Map.of(), team.code(), SuiteMerge.Support.UPDATE));
  }

  /**
   * New code may define a function that has a stub in the suite, or call one that has none. The
   * suite then gets the current stubs.
   */
  private LibraryTrial.Result runCommitted() {
    Optional<SuiteText> bare = library.withoutStaleStubs(suite.text());
    if (bare.isPresent()) {
      suite = withCurrentSupport(suite.with(bare.get()));
      gotNewStubs = true;
    }
    try {
      return trial.run(suite);
    } catch (DiagnosticException e) {
      Draft repaired = withCurrentSupport(suite);
      if (context.whole().cancelled() || repaired.text().hasCodeOf(suite.text())) {
        throw e;
      }
      LibraryTrial.Result result = trial.run(repaired);
      suite = repaired;
      gotNewStubs = true;
      return result;
    }
  }

  /** Returns the failing tests that the user lets it drop. */
  private Set<String> judge() {
    if (stored.isEmpty()) {
      return Set.of();
    } else if (!suite.text().texts().containsKey(suite.build().parts().getFirst().source())) {
      throw LibraryProgram.failure("the file is missing");
    }
    fillOpenRows();
    LibraryTrial.Result result = runCommitted();
    explainRows(result.failed());
    slots = result.slots();
    if (!result.onlyPlain().isEmpty()) {
      context
          .user()
          .note(
              "warning: %s: these tests fail only under sanitizers, and earn no coverage: %s"
                  .formatted(
                      stored.get().file(),
                      Suggestions.listing(List.copyOf(result.onlyPlain().keySet()))));
    }
    UnaryOperator<String> function = test -> record.functionOf(test).orElse(library.unit);
    result
        .failed()
        .forEach(
            (test, why) ->
                changes.add(ModuleReport.Change.failed(function.apply(test), test, why)));
    result
        .notBuilt()
        .forEach(
            (test, why) ->
                changes.add(ModuleReport.Change.notCompared(function.apply(test), test, why)));
    changes.replaceAll(it -> team.tests().contains(it.test()) ? it.ofEditedTest() : it);
    List<ModuleReport.Change> accepted =
        changes.stream()
            .filter(it -> !it.edited() && context.options().policy().accepts(it))
            .toList();
    changes.removeAll(accepted);
    ModuleReport.Change.accepted(stored.get().file(), accepted).forEach(context.user()::note);
    boolean isCurrent =
        stored.get().build().parts().stream()
                .map(SuiteBuild.Part::source)
                .toList()
                .equals(suite.build().parts().stream().map(SuiteBuild.Part::source).toList())
            && suite.others().stream()
                .allMatch(
                    it ->
                        ProjectFiles.text(
                                context.layout().resolve(it.path()), StandardCharsets.UTF_8)
                            .replace("\r", "")
                            .equals(new String(it.content(), StandardCharsets.UTF_8)));
    if ((!isCurrent || gotNewStubs) && context.options().policy().checks()) {
      changes.add(
          ModuleReport.Change.notCompared(
              library.unit,
              stored.get().file(),
              "its files or stubs are out of date; run farkas generate"));
    }
    return accepted.stream().map(ModuleReport.Change::test).collect(Collectors.toSet());
  }

  private void add(LibrarySearch.Result found) {
    RowPrinter.Source source = found.source();
    Set<List<Object>> scenarios = new HashSet<>();
    List<Row> rows =
        found.rows().all().stream()
            .filter(
                it ->
                    !it.shows().isEmpty()
                        && !record.knows(source.functionOf(it), source.scenarioOf(it)))
            .filter(
                it ->
                    scenarios.add(
                        List.of(it.fixtureSize(), LibraryRecord.keyOf(source.scenarioOf(it)))))
            .toList();
    // An internal function may rely on checks that its callers make.
    faults.addAll(library.isInternal() ? List.of() : found.faults());
    SuitePolicy.reportUnpolished(found.rows().unpolished(), context.user()::note);
    if (rows.isEmpty()) {
      return;
    }
    NewRows fresh = new NewRows(library, trial, variation, suite, team);
    NewRows.Delivery delivery;
    try (var _ = Background.start("findings", this::buildFindings)) {
      delivery = fresh.deliver(NewRows.print(source, rows, suite.text(), false, library));
    }
    LibraryTrial.Result tried = delivery.tried();
    // A committed test may be the cause. It stays, and its build confines it.
    List<RefusedCall> refused =
        tried.refused().isEmpty() || suite.text().tests().isEmpty()
            ? tried.refused()
            : trial.runNew(fresh.printed(delivery.sheet())).refused();
    Optional<String> obstacle =
        refused.stream()
            .map(RefusedCall::reason)
            .findFirst()
            .or(
                () ->
                    slots.keySet().stream()
                        .filter(it -> !tried.slots().containsKey(it))
                        .findFirst()
                        .map(
                            it ->
                                "beside them, the older %s %.300s"
                                    .formatted(it, tried.causeOf(it))));
    if (obstacle.isPresent()) {
      undeliveredTests += rows.size();
      warn("gets no new tests, because " + obstacle.get());
      return;
    }
    onDelivery.accept(found, delivery.sheet());
    suite = delivery.suite();
    slots = tried.slots();
    for (RowSheet.Table table : delivery.sheet().tables()) {
      for (RowSheet.Entry each : table.entries()) {
        Scenario scenario = source.scenarioOf(each.row());
        record.add(table.name(), each.function(), scenario);
        added.add(
            new Added(
                table.name(),
                each.function(),
                each.row(),
                new LibraryCalls(scenario, each.row().has(Row.Trait.USES_FOLDER))));
      }
    }
    undeliveredTests += fresh.losses.size();
    if (!fresh.losses.isEmpty()) {
      warn(
          "loses %d of %d new rows in their trial. %.300s%s"
              .formatted(
                  fresh.losses.size(),
                  rows.size(),
                  fresh.losses.getFirst(),
                  fresh.losses.size() > 1 ? "; --verbose shows the others" : ""));
    }
  }

  /** In C++, the program of the findings takes long to compile, so that runs beside the trial. */
  private boolean buildFindings() {
    return library.language == Language.CPP && context.run(findings::prepare, faults);
  }

  private void warn(String problem) {
    context
        .user()
        .note("warning: test_%s %s".formatted(library.unit, context.layout().portable(problem)));
  }

  /** The record comes last. */
  private void write() {
    if (context.whole().cancelled()) {
      slots.clear();
    } else if (suite.text().tests().isEmpty()) {
      stored.ifPresent(it -> Libraries.discard(it, context));
    } else {
      stored.ifPresent(it -> Libraries.claim(it, context));
      Consumer<OutputFile> writer =
          stored.isPresent() ? context.files()::replace : context.files()::write;
      suite.text().texts().forEach((name, text) -> writer.accept(Draft.file(name, text)));
      suite.others().forEach(writer);
      context.files().replace(record.file(suite, team, memory.terms()));
    }
  }
}
