package org.farkas.app.rerun;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.farkas.app.GeneratedFrom;
import org.farkas.app.SourceRequest;
import org.farkas.app.UnitEngine;
import org.farkas.app.delivery.InputsFile;
import org.farkas.app.search.ReadSearch;
import org.farkas.base.Budget;
import org.farkas.base.DiagnosticException;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.PairTarget;
import org.farkas.criteria.PairVerdicts;
import org.farkas.criteria.Scope;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.criteria.catalog.Criteria;
import org.farkas.job.UnitSelection;
import org.farkas.job.UserInterface;
import org.farkas.model.Decision;
import org.farkas.replay.store.StoredResults;
import org.farkas.replay.store.StoredSuite;
import org.farkas.replay.store.StoredTest;
import org.farkas.replay.store.SuiteStore;
import org.farkas.report.json.ResultReader;
import org.farkas.report.json.StoredResult;
import org.farkas.source.CallCounts;
import org.farkas.source.EntryKind;
import org.farkas.source.FurtherArguments;
import org.farkas.source.RepeatedCalls;
import org.farkas.source.SourceModel;
import org.farkas.source.VolatileReads;
import org.farkas.source.entries.EntryRequest;
import org.farkas.source.entries.Preparations;
import org.farkas.source.marks.MarkRequest;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.NativeRun;
import org.farkas.testcase.NativeRunner;
import org.farkas.testcase.SeedFit;

/** {@code farkas replay}: runs a stored suite again and counts what it covers. */
public final class ReplayJob {
  private final Path folder;
  private final boolean allowUncontained;
  private final boolean judgedBySuite;
  private final LastEngine engines;
  private final UserInterface user;
  private final Budget budget;

  /**
   * @param folder of one unit, as {@code generate} wrote it
   * @param judgedBySuite whether a run of its module's suite says which results have changed; only
   *     the tests that no suite can hold are compared then
   */
  public ReplayJob(
      Path folder,
      boolean allowUncontained,
      boolean judgedBySuite,
      LastEngine engines,
      UserInterface user,
      Budget budget) {
    this.folder = folder;
    this.allowUncontained = allowUncontained;
    this.judgedBySuite = judgedBySuite;
    this.engines = engines;
    this.user = user;
    this.budget = budget;
  }

  /** Runs the suite. */
  public ReplayResult run() {
    StoredSuite suite = SuiteStore.read(folder.resolve(InputsFile.PATH));
    Path file = source(suite);
    boolean changed = !StoredSuite.hashOf(file).equals(suite.sourceHash());
    if (changed) {
      user.note(file + " has changed since the suite was generated");
    }
    boolean wrap = Boolean.parseBoolean(setting(suite, InputsFile.WRAP));
    user.status("", "reading " + file);
    SourceRequest request =
        new SourceRequest(
            file,
            others(suite),
            origin(suite).anchored()
                ? origin(suite).flags(suite.flags(), suite.file())
                : suite.flags(),
            new MarkRequest(marks(suite)),
            entries(suite).with(suite.cpp()),
            wrap,
            allowUncontained);
    UnitEngine engine = engines.open(request);
    UnitSelection.select(engine.source(), List.of(suite.function()));
    requirePreparations(suite, engine.source());
    String others = suite.settings().get(InputsFile.OTHERS_HASH);
    boolean othersChanged = others != null && !others.equals(engine.othersHash());
    if (othersChanged) {
      user.note(
          "a header of "
              + file
              + ", or another file of its program, has changed since the suite was generated");
    }
    return changed || othersChanged
        ? run(fitted(suite, engine.source()), engine, true)
        : run(suite, engine, false);
  }

  /** The calls before the unit's must still exist, with the same inputs. */
  private void requirePreparations(StoredSuite suite, SourceModel source) {
    for (StoredTest test : suite.tests()) {
      InputLayout layout = test.inputs().layout();
      long stored =
          layout.objects().stream()
              .filter(each -> each.origin() instanceof InputObject.Parameter)
              .count();
      if (layout.kind().isPrepared()
          && source
              .function(layout.function())
              .filter(each -> each.parameters().size() == stored)
              .isEmpty()) {
        throw DiagnosticException.user(
            "bad-setup",
            "a function that %s in %s needs for its setup is missing or has other parameters now"
                .formatted(test.id(), folder),
            "generate the suite again");
      }
    }
  }

  /** Follows a changed memory layout by name, and says where the stored bytes no longer fit. */
  private StoredSuite fitted(StoredSuite suite, SourceModel source) {
    Set<String> notes = new LinkedHashSet<>();
    List<StoredTest> tests = new ArrayList<>();
    for (StoredTest test : suite.tests()) {
      SeedFit.Fitted fitted = test.fitted(source);
      tests.add(
          fitted.changed() && fitted.byName()
              ? test.with(fitted.inputs().orElseThrow(), source)
              : test);
      if (fitted.changed()) {
        notes.add(
            fitted.reason()
                + ": the stored inputs use the old memory layout, so "
                + (fitted.byName()
                    ? "they are matched by name, and only numbers are compared"
                    : "differences may be false alarms")
                + "; generate the suite again");
      }
    }
    notes.forEach(user::note);
    return new StoredSuite(
        suite.function(), suite.file(), suite.sourceHash(), suite.flags(), suite.settings(), tests);
  }

  /** How the tests call the function. */
  private EntryRequest entries(StoredSuite suite) {
    int most =
        suite.tests().stream()
            .map(test -> test.inputs().layout().function())
            .mapToInt(
                entry ->
                    EntryKind.of(entry).repeats()
                        ? RepeatedCalls.MOST_CALLS
                        : EntryKind.of(entry).calls())
            .max()
            .orElse(1);
    String variadic = suite.settings().getOrDefault(InputsFile.VARIADIC, "");
    List<String> types = variadic.isEmpty() ? List.of() : FurtherArguments.parse(variadic);
    return new EntryRequest(
        Set.of(suite.function()),
        new CallCounts(1, most == 1 ? Map.of() : Map.of(suite.function(), most)),
        Set.of(),
        types.isEmpty() ? FurtherArguments.NONE : FurtherArguments.of(suite.function(), types),
        reads(suite),
        Preparations.of(
            suite.tests().stream()
                .flatMap(test -> test.inputs().kind().prepared().stream())
                .distinct()
                .toList()));
  }

  /** How many reads of volatile objects have values; suites of earlier versions say nothing. */
  private int reads(StoredSuite suite) {
    String reads = suite.settings().getOrDefault(InputsFile.VOLATILE_READS, "0");
    int number = reads.matches("\\d{1,4}") ? Integer.parseInt(reads) : -1;
    if (number < 0 || number > VolatileReads.MOST_READS) {
      throw damaged();
    }
    return number;
  }

  /** The marks with which the suite was made. */
  private Set<Decision.Kind> marks(StoredSuite suite) {
    Set<Decision.Kind> marks = new HashSet<>(criterion(suite).onRequest());
    marks.remove(Decision.Kind.ENTRY);
    if (suite.settings().containsKey(InputsFile.ENTRIES)) {
      marks.add(Decision.Kind.ENTRY);
    }
    return marks;
  }

  private Criterion criterion(StoredSuite suite) {
    return Criteria.named(setting(suite, InputsFile.CRITERION)).orElseThrow(this::damaged);
  }

  private ReplayResult run(StoredSuite suite, UnitEngine engine, boolean changed) {
    Criterion criterion = criterion(suite);
    Set<String> functions =
        scope(suite).functions(engine.source(), suite.function(), engine::callees);
    Ledger ledger = Ledger.of(engine.source(), criterion, functions);
    Set<String> unclean = Set.of(setting(suite, InputsFile.UNCLEAN).split(" "));
    Map<String, Integer> vouched = vouched(suite);
    long timeoutMillis = Long.parseLong(setting(suite, InputsFile.TIMEOUT_MILLIS));
    List<ReplayResult.Deviation> deviations = new ArrayList<>();
    int number = 0;
    try (NativeRunner runner = engine.runner()) {
      engine.uncontainedNote().ifPresent(user::note);
      for (StoredTest test : suite.tests()) {
        if (budget.exhausted()) {
          break;
        }
        user.status(suite.function(), "running " + test.id());
        NativeRun run = runner.run(test.inputs(), timeoutMillis);
        number++;
        if (unclean.contains(test.id())) {
          // Undefined behaviour promises no end, and coverage only of what comes before it.
          int words = changed ? 0 : vouched.getOrDefault(test.id(), 0);
          if (words > 0 && run.trace().size() >= words) {
            ledger.credit(number, run.trace().prefix(words));
          }
          continue;
        }
        if (!judgedBySuite || ReadSearch.needsValues(test.inputs())) {
          deviation(test, run, engine.source()).ifPresent(deviations::add);
        }
        ledger.credit(number, run.trace());
      }
    }
    List<ReplayResult.Item> items = new ArrayList<>();
    List<ReplayResult.Item> notCovered = new ArrayList<>();
    for (Target target : ledger.items()) {
      if (ledger.criteriaOf(target.id()).isEmpty()) {
        continue; // it only serves mutants, which are not run again
      }
      ReplayResult.Item item = ReplayResult.Item.of(target);
      items.add(item);
      if (!ledger.covered(target)) {
        notCovered.add(item);
      }
    }
    for (PairTarget pair : ledger.pairs()) {
      ReplayResult.Item item = ReplayResult.Item.of(pair);
      items.add(item);
      if (!(PairVerdicts.verdict(ledger, pair) instanceof Verdict.Covered)) {
        notCovered.add(item);
      }
    }
    return new ReplayResult(
        suite.function(),
        criterion.name(),
        changed,
        number,
        deviations,
        items,
        notCovered,
        lost(items, notCovered, unclean));
  }

  private static Optional<ReplayResult.Deviation> deviation(
      StoredTest test, NativeRun run, SourceModel source) {
    boolean sameEnd = run.end().equals(test.end());
    List<StoredResults.Difference> differences =
        sameEnd && test.results().isPresent()
            ? test.results().get().differences(source, test.inputs(), run)
            : List.of();
    return sameEnd && differences.isEmpty()
        ? Optional.empty()
        : Optional.of(new ReplayResult.Deviation(test.id(), test.end(), run.end(), differences));
  }

  /** How much of the traces of unclean tests the machine vouched for when the suite was made. */
  private Map<String, Integer> vouched(StoredSuite suite) {
    Map<String, Integer> words = new HashMap<>();
    for (String entry : suite.settings().getOrDefault(InputsFile.VOUCHED, "").split(" ")) {
      String[] parts = entry.split("=");
      if (parts.length == 2 && parts[1].matches("\\d{1,9}")) {
        words.put(parts[0], Integer.valueOf(parts[1]));
      }
    }
    return words;
  }

  /** Ids now of what the stored result says clean tests cover, among those not covered now. */
  private List<String> lost(
      List<ReplayResult.Item> items, List<ReplayResult.Item> notCovered, Set<String> unclean) {
    List<SameTargets.Stored> stored =
        ResultReader.read(folder).map(StoredResult::items).orElse(List.of()).stream()
            .map(
                item ->
                    new SameTargets.Stored(
                        item.id(), item.text(), item.outcome(), !unclean.containsAll(item.tests())))
            .toList();
    Set<String> expected = SameTargets.covered(stored, items);
    return notCovered.stream().map(ReplayResult.Item::id).filter(expected::contains).toList();
  }

  private Path source(StoredSuite suite) {
    return found(suite, suite.file());
  }

  /** The other files of the program; suites of earlier versions have none. */
  private List<Path> others(StoredSuite suite) {
    return suite
        .settings()
        .getOrDefault(InputsFile.OTHERS, "")
        .lines()
        .map(name -> found(suite, Path.of(name)))
        .toList();
  }

  private GeneratedFrom origin(StoredSuite suite) {
    return GeneratedFrom.of(setting(suite, InputsFile.FOLDER), folder);
  }

  private Path found(StoredSuite suite, Path file) {
    return origin(suite)
        .find(file)
        .orElseThrow(
            () ->
                DiagnosticException.user(
                    "file-missing",
                    "there is no file " + file + ", which the suite in " + folder + " tests",
                    "run 'farkas replay' in the folder where you ran 'farkas generate'"));
  }

  private Scope scope(StoredSuite suite) {
    try {
      return Scope.valueOf(setting(suite, InputsFile.SCOPE).toUpperCase(Locale.ROOT));
    } catch (IllegalArgumentException e) {
      throw damaged();
    }
  }

  private String setting(StoredSuite suite, String name) {
    String value = suite.settings().get(name);
    if (value == null) {
      throw damaged();
    }
    return value;
  }

  private DiagnosticException damaged() {
    return DiagnosticException.user(
        "suite-damaged", "the results in " + folder + " are damaged", "generate them again");
  }
}
