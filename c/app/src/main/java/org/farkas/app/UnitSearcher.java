package org.farkas.app;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.farkas.base.Budget;
import org.farkas.cfg.CallGraph;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.stubs.StubFailures;
import org.farkas.model.Mutant;
import org.farkas.search.StrategyResult;
import org.farkas.strategy.strengthen.SuiteStrengthener;
import org.farkas.testcase.NativeRunner;
import org.jspecify.annotations.NullMarked;

/**
 * Searches and runs the functions of an open file. Different functions may use different threads.
 */
@NullMarked
public interface UnitSearcher {
  /** A new native runner of the file's functions. The caller closes it. */
  NativeRunner runner();

  /** If uncontained runs are allowed: the protections that this kernel lacks, perhaps none. */
  Optional<List<String>> missingProtection();

  /** A note on the protections that native runs lack, once the native program is built. */
  Optional<String> uncontainedNote();

  /**
   * Does what the file needs once, before any budget runs: it builds the native program.
   *
   * @throws org.farkas.base.DiagnosticException if that fails
   */
  void prepare();

  /**
   * Decides the ledger's targets as far as the budget allows. When the budget is cancelled, it
   * returns soon, with what it has.
   */
  UnitEngine.Outcome search(UnitEngine.Task task);

  /**
   * Changes the values of a suite and adds tests, so that it kills mutants.
   *
   * @param task its ledger has credited the tests
   * @param budget starts the time for this step, once the mutants are built
   */
  StrategyResult strengthen(
      UnitEngine.Task task,
      StrategyResult found,
      SuiteStrengthener.Request request,
      Supplier<Budget> budget);

  /** Builds only some mutants. No run reaches the others. */
  void keepMutants(Predicate<Mutant> wanted);

  /** A new machine for the whole program. */
  Machine machine();

  /** Which results of its stubs are failures. */
  StubFailures stubFailures();

  CallGraph calls();
}
