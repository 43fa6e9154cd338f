package org.farkas.app.search;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.farkas.base.Budget;
import org.farkas.criteria.Ledger;
import org.farkas.exec.machine.ConcreteRun;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.machine.MachineOptions;
import org.farkas.exec.machine.PathEnd;
import org.farkas.expr.simplify.Simplifications;
import org.farkas.model.RunEnd;
import org.farkas.schedule.Progress;
import org.farkas.search.SolverFactory;
import org.farkas.search.StrategyResult;
import org.farkas.search.UnitCode;
import org.farkas.search.UnitTask;
import org.farkas.search.portfolio.Strategy;
import org.farkas.source.EntryKind;
import org.farkas.source.FunctionInfo;
import org.farkas.strategy.bounded.BoundedSearch;
import org.farkas.strategy.bounded.PairSearch;
import org.farkas.strategy.explore.ExploreSearch;
import org.farkas.strategy.intervals.IntervalSearch;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.farkas.testcase.NativeRunner;
import org.farkas.testcase.ObjectValue;
import org.jspecify.annotations.NullMarked;

/**
 * Proves targets of a C++ function infeasible for any values of its objects' members. What a run
 * reaches from such a state is no test, and only ends the attempt to prove it.
 */
@NullMarked
public final class AnyStateSearch implements Route {
  private static final long MAX_INSTRUCTIONS = 1_000_000;

  /** The searches for such proofs. */
  public static final Strategy PROVERS =
      new Strategy(
          "any-state",
          List.of(IntervalSearch::new, ExploreSearch::new, BoundedSearch::new, PairSearch::new),
          Strategy.RandomUse.FIRST);

  private final UnitCode code;

  private AnyStateSearch(UnitCode code) {
    this.code = code;
  }

  /** A project run has a pass of its own for these proofs. */
  static Optional<Route> open(UnitEntries unit) {
    return unit.counts().isAutomatic()
            || !unit.options().strategy().name().equals(Strategies.DEFAULT)
        ? Optional.empty()
        : of(unit.units(), unit.function()).map(Route.class::cast);
  }

  /** Empty if the function has no such entry. */
  public static Optional<AnyStateSearch> of(RunUnits units, String function) {
    return units.anyState(function).map(AnyStateSearch::new);
  }

  @Override
  public StrategyResult search(UnitTask task, Next next) {
    StrategyResult found = next.search(task.with(Route.share(task.budget(), 4, 5)));
    if (task.ledger().undecided().isEmpty()
        || task.budget().exhausted()
        || !found.mismatches().isEmpty()) {
      return found;
    }
    Gathered all = new Gathered(task.ledger());
    all.start(found);
    StrategyResult proofs = prove(task, PROVERS);
    proofs.certificates().forEach(all::add);
    all.add(proofs.effort());
    return all.result(found.complete());
  }

  /** The task for this entry alone. */
  public UnitTask task(
      Ledger ledger,
      Budget budget,
      UnitTask.Settings settings,
      SolverFactory solvers,
      Progress progress) {
    UnitTask.Tools tools =
        new UnitTask.Tools(
            new Simulation(settings.wrap()), UnitSearches.TEST_TIMEOUT_MILLIS, solvers, progress);
    return new UnitTask(code, ledger, budget, UnitTask.KnownInputs.NONE, settings, tools);
  }

  /** Adds proofs about the function's own targets to the ledger, and returns their certificates. */
  public StrategyResult prove(UnitTask outer, Strategy provers) {
    String name = EntryKind.of(code.function().name()).unit();
    String function = code.source().function(name).flatMap(FunctionInfo::template).orElse(name);
    Ledger ledger = outer.ledger();
    Ledger own =
        ledger.only(
            ledger.undecided().stream().filter(each -> each.function().equals(function)).toList());
    Gathered proofs = new Gathered(ledger);
    if (own.targets().isEmpty() || code.source().proofObstacle(code.functions()).isPresent()) {
      return proofs.result(false);
    }
    StrategyResult found =
        provers.run(
            task(own, outer.budget(), outer.settings(), outer.solvers(), outer.progress())
                .withoutProgress(),
            1);
    Gathered.proofs(own)
        .forEach(
            (target, proof) ->
                ledger.markInfeasible(target, renamed(proof.certificate()), proof.assumptions()));
    found.certificates().forEach(each -> proofs.add(each.withId(renamed(each.id()))));
    proofs.add(found.effort());
    return proofs.result(false);
  }

  private static String renamed(String certificate) {
    return "state-" + certificate;
  }

  /** Stands in for the native program, which has no such entry. */
  private final class Simulation implements NativeRunner {
    private final Machine machine;

    Simulation(boolean wrap) {
      machine =
          new Machine(
              code.module(),
              code.source(),
              Simplifications.newContext(),
              MachineOptions.DEFAULT.withWrap(wrap));
    }

    @Override
    public NativeRun run(InputVector inputs, long timeoutMillis) {
      ConcreteRun run = machine.runConcretely(inputs, MAX_INSTRUCTIONS);
      RunEnd end =
          switch (run.end()) {
            case PathEnd.Returned _ -> RunEnd.RETURNED;
            case PathEnd.Exited exited -> new RunEnd(RunEnd.Kind.EXITED, exited.code());
            case PathEnd.Aborted _ -> new RunEnd(RunEnd.Kind.ABORTED, 0);
            default -> new RunEnd(RunEnd.Kind.CRASHED, 0);
          };
      return new NativeRun(
          end,
          run.trace(),
          Optional.of(ObjectValue.zero(0)),
          inputs.values(),
          new TreeMap<>(),
          run.stubCalls(),
          0);
    }

    @Override
    public void close() {}
  }
}
