package org.farkas.search;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.farkas.base.Budget;
import org.farkas.criteria.Ledger;
import org.farkas.ir.Module;
import org.farkas.schedule.Progress;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRunner;
import org.farkas.testcase.ShapeOptions;

/**
 * What a strategy is asked to do: decide the ledger's targets within the budget.
 *
 * @param functions IR names of all functions that the unit may execute
 * @param variables IR names of the mutable variables with static storage duration that it uses, and
 *     names of the memory at fixed addresses
 * @param testTimeoutMillis after which one native run is killed
 * @param countPaths whether to follow every path even when all targets are decided
 * @param wrap whether signed overflow is defined to wrap around
 * @param precondition which inputs are meant, if the user says so by a function
 * @param seeds tests that there are already: kept, whatever else is found
 * @param refused inputs that must not become tests, because no suite could keep them
 */
public record UnitTask(
    Module module,
    SourceModel source,
    FunctionInfo function,
    Set<String> functions,
    Set<String> variables,
    ShapeOptions options,
    Ledger ledger,
    NativeRunner runner,
    SolverFactory solvers,
    Budget budget,
    long seed,
    long testTimeoutMillis,
    boolean countPaths,
    boolean wrap,
    Progress progress,
    Optional<Precondition> precondition,
    List<InputVector> seeds,
    Set<InputVector> refused) {
  /** What decides what its verdicts take for granted. */
  public UnitCode code() {
    return new UnitCode(module, source, function, functions, variables, options, precondition);
  }

  /** The same within another budget. */
  public UnitTask with(Budget other) {
    return with(other, runner, testTimeoutMillis);
  }

  /** The same, with tests that are run otherwise. */
  public UnitTask with(NativeRunner other, long timeoutMillis) {
    return with(budget, other, timeoutMillis);
  }

  /** The same with another account, whose progress is not shown. */
  public UnitTask with(Ledger account, Budget time, ShapeOptions shapes) {
    return new UnitTask(
        module,
        source,
        function,
        functions,
        variables,
        shapes,
        account,
        runner,
        solvers,
        time,
        seed,
        testTimeoutMillis,
        countPaths,
        wrap,
        Progress.NONE.withFailuresTo(progress::failed),
        precondition,
        seeds,
        refused);
  }

  private UnitTask with(Budget newBudget, NativeRunner newRunner, long timeoutMillis) {
    return new UnitTask(
        module,
        source,
        function,
        functions,
        variables,
        options,
        ledger,
        newRunner,
        solvers,
        newBudget,
        seed,
        timeoutMillis,
        countPaths,
        wrap,
        progress,
        precondition,
        seeds,
        refused);
  }
}
