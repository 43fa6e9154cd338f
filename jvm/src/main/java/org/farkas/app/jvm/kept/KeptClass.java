package org.farkas.app.jvm.kept;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.app.committed.ApiChanges;
import org.farkas.app.committed.Signature;
import org.farkas.app.committed.SuiteRecord;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.base.Budget;
import org.farkas.criteria.mutants.MutantRun;
import org.farkas.job.Suggestions;
import org.farkas.job.project.SuitePolicy;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.generate.TestSeeds;
import org.farkas.jvm.mutants.ClassMutants;
import org.farkas.jvm.names.ParameterNames;
import org.farkas.jvm.search.Goals;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.suite.Additions;
import org.farkas.jvm.trial.JunitTrial;
import org.farkas.jvm.trial.Suite;
import org.farkas.report.ModuleReport.Change;
import org.jspecify.annotations.NullMarked;

/** What a run keeps, replaces and removes of the committed tests of a class, if there are any. */
@NullMarked
public final class KeptClass {
  private static final int MAX_ROUNDS = 8;

  final Catalog catalog;
  JunitTrial trial;
  final SequenceJson json;
  final ClassFiles files;
  final List<TestClass> classes;
  final List<Signature> types;
  final List<Change> accepted = new ArrayList<>();

  /** The run of all tests that compile. */
  final Suite ran;

  /** The latest trial, which includes the new tests. */
  Suite latest = Suite.EMPTY;

  private final SuitePolicy policy;
  private final boolean force;
  private final List<Change> changes = new ArrayList<>();
  private final Map<String, Sequence> again = new LinkedHashMap<>();
  private final Set<String> knownMethods;

  /** Runs the tests as {@code farkas check} does: none is adapted, accepted or written. */
  public static KeptClass checked(
      Catalog catalog, JunitTrial trial, ClassFiles files, Consumer<String> notes) {
    return new KeptClass(catalog, trial, files, SuitePolicy.CHECK, false, notes);
  }

  /**
   * Runs the tests.
   *
   * @param force whether the tests that the team has edited may be replaced
   */
  public KeptClass(
      Catalog catalog,
      JunitTrial trial,
      ClassFiles files,
      SuitePolicy policy,
      boolean force,
      Consumer<String> notes) {
    this.catalog = catalog;
    this.trial = trial;
    this.files = files;
    this.policy = policy;
    this.force = force;
    this.json = new SequenceJson(catalog);
    ParameterNames names = new ParameterNames(catalog.unit().classPath());
    List<Signature> methods =
        catalog.entryPoints().all().stream().map(it -> signature(it, names)).toList();
    this.types =
        catalog.unit().classNames().stream()
            .flatMap(it -> catalog.visible(it).stream())
            .map(this::signature)
            .filter(it -> !it.slots().isEmpty())
            .toList();
    SuiteRecord record = files.record(false);
    ApiChanges api = new ApiChanges(record, methods, types);
    this.knownMethods =
        record.sections().stream()
            .flatMap(it -> api.function(it.function().name()).stream())
            .map(it -> it.now().name())
            .collect(Collectors.toSet());
    this.classes =
        Stream.of(false, true)
            .map(it -> new TestClass(files, it, methods, api, json, force))
            .toList();
    this.ran = withoutUnsupported(repaired(), notes);
    judge();
  }

  private Signature signature(Operation method, ParameterNames names) {
    List<Class<?>> parameters = method.parameters();
    return new Signature(
        json.name(method),
        method.name().equals("<init>") ? method.owner().getSimpleName() : method.name(),
        Signature.hash(json.name(method.result())),
        IntStream.range(0, parameters.size())
            .mapToObj(
                i ->
                    slot(
                        names
                            .of(method, i + (method.hasReceiver() ? 1 : 0))
                            .orElse(String.valueOf(i + 1)),
                        parameters.get(i)))
            .toList());
  }

  private Signature signature(Class<?> type) {
    return new Signature(
        json.name(type),
        type.getSimpleName(),
        "t",
        catalog.operations().of(type).stream()
            .filter(it -> it.kind() == Messages.Kind.GET_FIELD && it.hasReceiver())
            .map(it -> slot(it.name(), it.result()))
            .toList());
  }

  private Signature.Slot slot(String name, Class<?> type) {
    String zero =
        type == boolean.class
            ? "false"
            : !type.isPrimitive()
                ? "null"
                : type.getName().matches("byte|short|char") ? "(" + type + ") 0" : "0";
    return new Signature.Slot(name, Signature.hash(json.name(type)), zero);
  }

  /** All sources, with other versions of the generated classes. */
  Map<String, String> sources(Function<TestClass, SuiteText> version) {
    Map<String, String> sources = files.sources();
    for (TestClass each : classes) {
      sources.remove(each.path);
      sources.putAll(version.apply(each).texts());
    }
    return sources;
  }

  public Suite latestTrial() {
    return latest;
  }

  public void limitTrials(Budget budget) {
    trial = trial.within(budget);
  }

  private Suite repaired() {
    for (int round = 1; ; round++) {
      Suite suite = trial.of(sources(TestClass::runnable));
      if (suite.problems().isEmpty()
          || round == MAX_ROUNDS
          || policy.checks()
          || classes.stream().filter(it -> it.mend(suite.problems())).toList().isEmpty()) {
        return suite;
      }
    }
  }

  /** Leaves out the tests that are disabled, or that need more of JUnit than the trial has. */
  Suite withoutUnsupported(Suite suite, Consumer<String> notes) {
    List<Suite.Test> tests =
        suite.tests().stream().filter(it -> it.result().end() != Messages.End.INVALID).toList();
    Set<String> missing = new TreeSet<>(suite.tests().stream().map(Suite.Test::title).toList());
    classes.forEach(each -> each.runnable().tests().forEach(it -> missing.add(each.title(it))));
    tests.forEach(it -> missing.remove(it.title()));
    if (!missing.isEmpty() && suite.problems().isEmpty()) {
      notes.accept(
          "warning: only your build can run these tests, so they count for nothing here: "
              + Suggestions.listing(List.copyOf(missing)));
    }
    return new Suite(
        suite.sources(),
        suite.problems(),
        tests.stream().filter(it -> it.showsFault() || !it.disabled()).toList());
  }

  private void judge() {
    String name = files.className();
    for (TestClass each : classes) {
      Map<String, Change> problems = new LinkedHashMap<>();
      each.broken.forEach(
          (test, why) -> problems.put(test, Change.notCompared(name, each.title(test), why)));
      ran.tests().stream()
          .filter(it -> it.failed() && it.path().equals(each.path))
          .forEach(
              it ->
                  problems.put(
                      it.method(), failure(it, !each.followed.getOrDefault(it.method(), false))));
      each.team.tests().stream()
          .filter(_ -> force)
          .forEach(
              test -> {
                if (each.methodOf(test).isEmpty()) {
                  problems.put(
                      test, Change.dropped(name, each.title(test), "--force overwrites its file"));
                } else if (!problems.containsKey(test)) {
                  recordAgain(each, test);
                }
              });
      if (ran.problems().isEmpty() && each.exists()) {
        problems.forEach((test, change) -> decide(each, test, change));
      } else {
        judgeWhole(each);
      }
    }
    ran.tests().stream()
        .filter(
            test -> test.failed() && classes.stream().noneMatch(it -> it.path.equals(test.path())))
        .forEach(it -> changes.add(failure(it, true).ofEditedTest()));
    if (policy.checks() && !exists()) {
      changes.add(Change.notCompared(name, name, "its suite is missing; run farkas generate"));
    }
  }

  private Change failure(Suite.Test test, boolean compared) {
    return new Change(
        files.className(),
        test.title(),
        (compared ? "" : "it fails with zero for a new parameter: ")
            + test.failure().replaceAll("\\p{Cntrl}", " "),
        compared);
  }

  /** A class that is missing, or that does not compile at all, is printed from its scenarios. */
  private void judgeWhole(TestClass tests) {
    if (!tests.exists() && tests.entries().findAny().isEmpty()) {
      return;
    }
    Change change =
        ran.problems().stream()
            .findFirst()
            .map(
                it ->
                    Change.notCompared(
                        files.className(),
                        it.path() + ":" + it.line(),
                        "does not compile: " + it.message()))
            .orElse(
                Change.notCompared(
                    files.className(), tests.path, "cannot be run: the file is missing"));
    if (policy.accepts(change)
        && (force || !tests.team.hasText())
        && ran.problems().stream()
            .allMatch(problem -> classes.stream().anyMatch(it -> it.path.equals(problem.path())))) {
      accepted.add(change);
      tests.entries().forEach(it -> recordAgain(tests, it.name()));
      tests.text = SuiteText.EMPTY;
    } else if (!changes.contains(change)) {
      changes.add(change);
    }
  }

  private void decide(TestClass tests, String test, Change change) {
    if ((!force && tests.team.tests().contains(test)) || !tests.text.tests().contains(test)) {
      changes.add(change.ofEditedTest());
    } else if (policy.accepts(
        change, files.className() + "." + tests.methodOf(test).map(Signature::word).orElse(test))) {
      accepted.add(change);
      recordAgain(tests, test);
    } else {
      changes.add(change);
    }
  }

  private void recordAgain(TestClass tests, String test) {
    tests.removed.add(test);
    tests
        .entries()
        .filter(it -> it.name().equals(test))
        .limit(1)
        .flatMap(it -> SequenceJson.rows(it.scenario()))
        .flatMap(it -> json.read(it).stream())
        .filter(it -> !it.equals(again.get(test)))
        .forEach(it -> again.put(again.containsKey(test) ? test + " " + again.size() : test, it));
  }

  /** Removes tests from the suite. Returns the run that still has them. */
  public Suite drop(Set<String> tests) {
    TestClass suite = classes.getFirst();
    tests.stream().filter(suite.text.tests()::contains).forEach(suite.removed::add);
    return ran;
  }

  /** Whether a search for all targets is to replace the unedited tests. */
  public boolean polishes() {
    return policy.polish() && exists() && changes.isEmpty() && isWritten();
  }

  /** Removes the unedited tests that cover nothing beyond some new ones, and returns them. */
  List<String> giveWayTo(Suite found, Goals goals) {
    TestClass suite = classes.getFirst();
    BitSet left = (BitSet) goals.targets().clone();
    if (goals.isGap()) {
      // The search did not aim at what the project's own tests cover, so those tests must stay.
      staying().forEach(it -> left.or(it.covered()));
    }
    found.tests().stream().filter(it -> !it.showsFault()).forEach(it -> left.andNot(it.covered()));
    List<String> old =
        staying()
            .filter(it -> it.path().equals(suite.path) && !it.covered().intersects(left))
            .map(Suite.Test::method)
            .filter(it -> !suite.team.tests().contains(it) && !found.tests().isEmpty())
            .toList();
    suite.removed.addAll(old);
    return old;
  }

  /** Whether the class has committed files. */
  public boolean exists() {
    return !files.files().isEmpty();
  }

  /** Whether this run writes them. Changes prevent that, unless some of them are accepted. */
  public boolean isWritten() {
    return !policy.checks()
        && (changes.isEmpty() || (!accepted.isEmpty() && ran.problems().isEmpty()));
  }

  /** What is not accepted. */
  public List<Change> changes() {
    return changes;
  }

  /** The passing tests that stay. */
  Stream<Suite.Test> staying() {
    return ran.tests().stream()
        .filter(
            test ->
                !test.failed()
                    && classes.stream()
                        .noneMatch(
                            it ->
                                it.path.equals(test.path()) && it.removed.contains(test.method())));
  }

  /** The targets that no test covers, and the calls of new methods. None while a test fails. */
  public BitSet gap(Goals goals) {
    BitSet gap = (BitSet) goals.targets().clone();
    staying().filter(it -> !it.showsFault()).forEach(it -> gap.andNot(it.covered()));
    catalog.entryPoints().all().stream()
        .filter(
            it ->
                !goals.isGap() && !knownMethods.isEmpty() && !knownMethods.contains(json.name(it)))
        .forEach(it -> goals.ofCall(it).ifPresent(gap::set));
    return changes.isEmpty() ? gap : new BitSet();
  }

  /** The scenarios of the suite, from which a search for the gap can start. */
  public TestSeeds withScenarios(TestSeeds others) {
    return new TestSeeds(
        others.literals(),
        Stream.concat(
                classes
                    .getFirst()
                    .entries()
                    .flatMap(it -> SequenceJson.rows(it.scenario()))
                    .flatMap(it -> json.read(it).stream())
                    .filter(it -> !it.steps().isEmpty()),
                others.sequences().stream())
            .toList());
  }

  /** What the builder of further tests must know. */
  public Additions additions() {
    Set<String> deleted = classes.stream().flatMap(TestClass::deleted).collect(Collectors.toSet());
    return new Additions(
        again,
        it -> !deleted.isEmpty() && deleted.contains(SequenceJson.id(json.write(it))),
        classes.getFirst().exists());
  }

  /** Removes the generated tests without which the suite covers and kills as much. */
  public void prune(ClassMutants mutants, Budget budget, Consumer<String> notes) {
    TestClass suite = classes.getFirst();
    if (!changes.isEmpty() || ran.tests().isEmpty()) {
      return;
    }
    Map<Integer, MutantRun> before = trial.onMutants(ran, mutants, budget);
    Set<String> pruned = new TreeSet<>();
    for (Suite.Test test :
        staying()
            .filter(it -> it.path().equals(suite.path) && !budget.exhausted())
            .toList()
            .reversed()) {
      BitSet own = (BitSet) test.covered().clone();
      List<Suite.Test> others =
          staying().filter(it -> !it.showsFault() && !it.title().equals(test.title())).toList();
      others.forEach(it -> own.andNot(it.covered()));
      if (own.isEmpty() && !others.isEmpty() && !suite.team.tests().contains(test.method())) {

        suite.removed.add(test.method());
        pruned.add(test.method());
      }
    }
    if (pruned.isEmpty()) {
      return;
    }
    Map<Integer, MutantRun> after =
        trial.onMutants(new Suite(ran.sources(), List.of(), staying().toList()), mutants, budget);
    before.forEach(
        (mutant, run) -> {
          if (run instanceof MutantRun.Killed killed
              && !(after.get(mutant) instanceof MutantRun.Killed)) {
            killed.tests().stream().filter(pruned::remove).forEach(suite.removed::remove);
          }
        });
    pruned.forEach(it -> notes.accept(files.className() + ": pruned: " + suite.title(it)));
  }
}
