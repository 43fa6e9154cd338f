package org.farkas.strategy.strengthen;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.farkas.base.Budget;
import org.farkas.base.DebugLog;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.criteria.catalog.MutationCriterion;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.machine.MachineOptions;
import org.farkas.expr.simplify.Simplifications;
import org.farkas.ir.Module;
import org.farkas.model.Mutant;
import org.farkas.plan.TestPlanner;
import org.farkas.search.Candidate;
import org.farkas.search.ReplayMismatch;
import org.farkas.search.StrategyResult;
import org.farkas.search.UnitTask;
import org.farkas.search.shrink.EntryShrinker;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/**
 * Makes a unit's suite fail on more mutants, in three steps. It gives the tests {@linkplain
 * DistinctValues distinct values}, measures which mutants they kill, and {@linkplain SurvivorSearch
 * searches} for inputs that kill the rest. No test loses anything that it covered.
 */
@NullMarked
public final class SuiteStrengthener {
  /** Stored tests are measured by counted work, so that each run keeps the same ones. */
  private static final long STORED_MILLIS = 5_000;

  /** Short plans matter as much as kills, so they get counted work of their own. */
  private static final long REDUCTION_MILLIS_PER_TEST = 20;

  private static final int MAX_OTHERS = 40;

  /**
   * What is to be strengthened.
   *
   * @param suite numbers of the chosen tests; the others are only starting points
   * @param fixed numbers of those whose inputs must stay, because the user has them already
   * @param settled mutants that need no search, because the tests of other units kill them
   * @param triesPerMutant after which a mutant is given up; with 0, tests only get other values
   */
  public record Request(
      Set<Integer> suite, Set<Integer> fixed, Set<Mutant> settled, int triesPerMutant) {}

  private final UnitTask task;
  private final Function<Candidate, Optional<UnitTask>> taskOf;
  private final Map<String, Entry> entries = new LinkedHashMap<>();
  private final UsedInputs used;
  private final Module mutated;
  private final Judge judge;
  private final Suite suite;
  private boolean mayCover = true;

  /**
   * Prepares the work within a task's budget. Its ledger has credited the tests.
   *
   * @param taskOf the task of a test's entry function; empty if its values must not change
   * @param mutated the program with all mutants
   */
  public SuiteStrengthener(
      UnitTask task,
      Function<Candidate, Optional<UnitTask>> taskOf,
      Module mutated,
      TestPlanner planner) {
    this.task = task;
    this.taskOf = taskOf;
    this.used = new UsedInputs(task.source());
    this.mutated = mutated;
    MachineOptions options = MachineOptions.DEFAULT.withWrap(task.wrap());
    this.judge =
        new Judge(
            new Machine(mutated, task.source(), Simplifications.newContext(), options),
            planner,
            task.budget());
    Set<String> scope =
        task.ledger().targets().stream().map(Target::function).collect(Collectors.toSet());
    BitSet mutants = new BitSet();
    task.source().mutants().stream()
        .filter(each -> scope.contains(each.function()))
        .forEach(each -> mutants.set(each.id()));
    this.suite = new Suite(judge, mutants);
  }

  /** Says whether new tests may cover further targets, which would count for the strategy. */
  public SuiteStrengthener covering(boolean allowed) {
    mayCover = allowed;
    return this;
  }

  /** The result with the stronger tests, each with its kills. New ones are last, and credited. */
  public StrategyResult run(StrategyResult found, Request request) {
    Map<InputVector, Entry> others = include(found, request);
    measureStored(request);
    List<Suite.Test> own = suite.tests().stream().filter(it -> !isStored(it, request)).toList();
    own.stream().filter(test -> !test.fixed).forEach(this::spread);
    if (request.triesPerMutant() > 0) {
      kill(own, others, request);
    }
    reduceSetUp(request.triesPerMutant() > 0 ? REDUCTION_MILLIS_PER_TEST : 1);
    return result(found);
  }

  private void kill(List<Suite.Test> own, Map<InputVector, Entry> others, Request request) {
    own.forEach(test -> suite.measure(test, task.budget()::exhausted));
    Map<Suite.Test, Judge.Baseline> before = new HashMap<>();
    suite.tests().forEach(test -> before.put(test, test.baseline));
    killSurvivors(others, request);
    // A changed test may use other inputs than it did.
    for (Suite.Test test : suite.tests()) {
      Judge.Baseline old = before.get(test);
      if (!test.baseline.equals(old)) {
        clear(test);
        if (old == null || !old.original.accessed().equals(test.baseline.original.accessed())) {
          spread(test);
        }
        suite.measure(test, task.budget()::exhausted);
      }
    }
    suite.dropSuperfluous();
  }

  /** Fills the suite, and returns the inputs of some tests that were not chosen. */
  private Map<InputVector, Entry> include(StrategyResult found, Request request) {
    // The tests of boundary targets were chosen for their values.
    boolean exact =
        task.ledger().items().stream().anyMatch(it -> it.kind() == Target.Kind.BOUNDARY);
    Map<InputVector, Entry> others = new LinkedHashMap<>();
    for (Candidate test : found.candidates()) {
      boolean stored = request.fixed().contains(test.number());
      Optional<Entry> entry = stored || !task.budget().exhausted() ? entry(test) : Optional.empty();
      if (request.suite().contains(test.number())) {
        entry.ifPresent(each -> suite.include(each, test, exact || stored));
      } else if (others.size() < MAX_OTHERS) {
        entry.ifPresent(each -> others.put(test.inputs(), each));
      }
    }
    return others;
  }

  private void measureStored(Request request) {
    Budget counted = task.budget().ofWork(STORED_MILLIS);
    judge.spendFrom(counted);
    suite.tests().stream()
        .filter(test -> isStored(test, request))
        .forEach(test -> suite.measure(test, counted::exhausted));
    judge.spendFrom(task.budget());
  }

  private static boolean isStored(Suite.Test test, Request request) {
    return request.fixed().contains(test.candidate.number());
  }

  private void killSurvivors(Map<InputVector, Entry> others, Request request) {
    Ledger ledger = task.ledger();
    Set<String> infeasible =
        ledger.targets().stream()
            .filter(each -> ledger.verdict(each) instanceof Verdict.Infeasible)
            .map(Target::id)
            .collect(Collectors.toSet());
    suite.ignore(
        mutant ->
            request.settled().contains(task.source().mutants().get(mutant))
                || infeasible.contains(MutationCriterion.id(mutant)));
    Budget budget = task.budget();
    Killers killers = new Killers(judge, used, suite, budget);
    try (SolvedInputs solver = new SolvedInputs(task, mutated)) {
      new SurvivorSearch(
              judge,
              used,
              suite,
              killers,
              budget.slice(budget.remainingMillis() * 3 / 4),
              new SurvivorSearch.Limits(request.triesPerMutant(), task.seed()))
          .run(others, solver);
    }
    killers.addTests();
  }

  private Optional<Entry> entry(Candidate test) {
    return Optional.of(test)
        .filter(each -> each.clean() && each.inputs().stop().none())
        .flatMap(taskOf)
        .map(
            own ->
                entries.computeIfAbsent(
                    own.function().name(), _ -> new Entry(own.with(task.budget()))));
  }

  private void reduceSetUp(long millisPerTest) {
    for (Suite.Test test : suite.tests()) {
      if (!test.fixed) {
        Budget counted = task.budget().ofWork(millisPerTest);
        judge.spendFrom(counted);
        new SetUpReduction(judge, suite, test, counted).run();
        InputVector whole =
            CallerValues.withWholeBuffers(
                Optional.of(UsedInputs.withSingleNumbers(test.baseline))
                    .filter(it -> !it.equals(test.baseline.inputs) && suite.keeps(test, it))
                    .orElse(test.baseline.inputs),
                task.source(),
                each -> suite.keeps(test, each));
        whole =
            OrderedLimits.in(
                whole, used.cells(test.baseline.original), each -> suite.keeps(test, each));
        if (!whole.equals(test.baseline.inputs)) {
          suite.replace(test, whole);
        }
      }
    }
  }

  /** Undoes the changes of inputs that the test no longer uses. */
  private void clear(Suite.Test test) {
    InputVector inputs = test.baseline.inputs;
    InputVector cleared = used.withoutUnusedChanges(test.baseline, test.first);
    if (!cleared.equals(inputs) && suite.keeps(test, cleared)) {
      suite.replace(test, cleared);
    }
  }

  private void spread(Suite.Test test) {
    if (task.budget().exhausted()) {
      return;
    }
    InputVector inputs = test.candidate.inputs();
    InputVector shorter =
        new EntryShrinker(task.source(), test.entry.plain, each -> suite.keeps(test, each))
            .withoutPointlessCalls(inputs);
    InputVector distinct =
        CallerValues.in(
            DistinctValues.of(shorter, judge, used, test.entry, each -> suite.keeps(test, each)),
            task.source(),
            task.known().corpus(),
            each -> suite.keeps(test, each));
    if (!distinct.equals(inputs)) {
      suite.replace(test, distinct);
    }
  }

  private StrategyResult result(StrategyResult found) {
    Ledger ledger = task.ledger();
    List<Mutant> mutants = task.source().mutants();
    List<Candidate> all = new ArrayList<>(found.candidates());
    BitSet survivors = new BitSet();
    int kills = 0;
    for (Suite.Test test : suite.tests()) {
      Candidate candidate =
          test.candidate.withKills(test.kills.stream().mapToObj(mutants::get).toList());
      if (candidate.number() == Suite.NEW) {
        if (!mayCover
            && ledger.preview(candidate.usable()).newlyCovered().stream()
                .anyMatch(it -> it.kind() != Target.Kind.MUTANT)) {
          continue;
        }
        ledger.credit(all.size(), candidate.usable());
        all.add(candidate.withNumber(all.size()));
      } else {
        all.set(candidate.number(), candidate);
      }
      survivors.or(suite.survivorsIn(test.baseline));
      kills += test.kills.cardinality();
    }
    DebugLog.log(
        "%s: %d tests, %d of them new, should kill %d mutants; %d ms are left; survivors: %s",
        task.function().name(),
        suite.tests().size(),
        all.size() - found.candidates().size(),
        kills,
        task.budget().remainingMillis(),
        survivors.stream()
            .mapToObj(mutants::get)
            .map(each -> "%n  %s: %s %s".formatted(each.where(), each.text(), each.change()))
            .collect(Collectors.joining()));
    List<ReplayMismatch> mismatches = new ArrayList<>(found.mismatches());
    entries.values().forEach(each -> mismatches.addAll(each.mismatches()));
    return found.with(all, found.findings(), mismatches);
  }
}
