package org.farkas.app;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.farkas.base.Budget;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.SuitePlan;
import org.farkas.emit.request.OracleCheck;
import org.farkas.model.OracleVerdict;
import org.farkas.report.Report;
import org.farkas.schedule.Progress;
import org.farkas.search.Examples;
import org.farkas.search.StrategyResult;
import org.farkas.search.UnitTask.KnownInputs;
import org.farkas.strategy.allpaths.EarlierPaths;
import org.farkas.strategy.allpaths.PathSink;
import org.farkas.strategy.allpaths.PathsFound;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.Played;
import org.farkas.testcase.SeedFit;
import org.farkas.testcase.scenario.Scenario;

/**
 * One source file, ready for searching its functions. Different functions may be searched by
 * different threads at the same time.
 */
public interface UnitEngine extends CheckedProgram, UnitSearcher {

  /** What the user should know about how the file was read. */
  List<String> notes();

  /** Names of the functions that a function may call, through pointers too. */
  Collection<String> callees(String function);

  /** What the tests of a function can do in place of its surroundings. */
  Played playable(String function, GenerateOptions options);

  /** Whether the body of a function compares values. */
  boolean compares(String function);

  /** How many reads of volatile objects have values of their own in runs of a function. */
  int volatileReads(String function);

  /** The files that the program was read from, without system headers. */
  Collection<Path> userFiles();

  /** A unit to search; see {@link GenerateOptions} for what is the user's choice. */
  record Task(
      String function,
      Ledger ledger,
      GenerateOptions options,
      Budget budget,
      Simplification simplification,
      Progress progress,
      PathSink paths,
      Optional<EarlierPaths> earlier,
      KnownInputs known) {

    /** The same with tests that there are already. */
    public Task with(List<InputVector> tests) {
      return with(known.withSeeds(tests));
    }

    /** The same with inputs that must not become tests. */
    public Task refusing(Set<InputVector> inputs) {
      return with(known.refusing(inputs));
    }

    /** The same with one more source of examples. */
    public Task withExamples(Examples more) {
      return with(known.plus(more));
    }

    /** The same with all that earlier searches have left. */
    public Task with(KnownInputs other) {
      return new Task(
          function, ledger, options, budget, simplification, progress, paths, earlier, other);
    }

    /** A search after which nothing is simplified. */
    public Task(
        String function, Ledger ledger, GenerateOptions options, Budget budget, Progress progress) {
      this(
          function,
          ledger,
          options,
          budget,
          Simplification.ofFindings(budget),
          progress,
          PathSink.NOTHING,
          Optional.empty(),
          KnownInputs.NONE);
    }

    /** The same with a step after the search. */
    public Task then(Simplification step) {
      return new Task(function, ledger, options, budget, step, progress, paths, earlier, known);
    }

    /** The same as an enumeration of paths, which may go on with an earlier one. */
    public Task enumerating(PathSink sink, Optional<EarlierPaths> before) {
      return new Task(
          function, ledger, options, budget, simplification, progress, sink, before, known);
    }
  }

  /**
   * What follows the search: the tests that the suite keeps get simpler inputs.
   *
   * @param kept their numbers, by what was found
   * @param budget of this step, beside that of the search
   * @param explainsPairs whether the task's ledger is reported, and so is to say why a condition
   *     has no unique-cause pair
   * @param deferred whether a later task polishes the tests and findings instead
   */
  record Simplification(
      Function<StrategyResult, Set<Integer>> kept,
      Budget budget,
      boolean explainsPairs,
      boolean deferred) {
    public Simplification(Function<StrategyResult, Set<Integer>> kept, Budget budget) {
      this(kept, budget, false, false);
    }

    /** Leaves tests and findings as they are found. */
    public static Simplification later(Budget budget) {
      return new Simplification(_ -> Set.of(), budget, false, true);
    }

    /** Leaves the tests as they are. */
    public static Simplification ofFindings(Budget budget) {
      return new Simplification(_ -> Set.of(), budget);
    }
  }

  /**
   * What a search found.
   *
   * @param paths counts of paths, if the strategy counts them
   * @param enumeration what an enumeration of all paths found, if that was asked for
   */
  record Outcome(
      StrategyResult result, Optional<Report.Paths> paths, Optional<PathsFound> enumeration) {
    /** Of a search for a criterion with targets. */
    public Outcome(StrategyResult result, Optional<Report.Paths> paths) {
      this(result, paths, Optional.empty());
    }
  }

  /**
   * What a test of a path is there for.
   *
   * @param number of the path
   * @param path in words, with the lines of its statements
   * @param oracle what the user's oracle says of it
   */
  record PathTest(long number, String path, Optional<OracleCheck> oracle) {
    public List<String> comments() {
      List<String> comments = new ArrayList<>(List.of("Covers this path: " + path));
      oracle.ifPresent(check -> comments.add("oracle: " + check.verdict().label()));
      return comments;
    }

    /** What the emitted test can ask for again. */
    public Optional<OracleCheck> conclusive() {
      return oracle.filter(check -> check.verdict() != OracleVerdict.INCONCLUSIVE);
    }
  }

  /** A searched unit whose tests are to be stored. */
  record Delivery(
      String function, GenerateOptions options, StrategyResult result, SuitePlan plan) {}

  /** Opens source files. */
  @FunctionalInterface
  interface Factory {
    /**
     * Reads a file.
     *
     * @throws org.farkas.base.DiagnosticException for whatever is wrong with file or flags
     */
    UnitEngine open(SourceRequest source);
  }

  /** The inputs with which the first fitting entry of a function runs a scenario. */
  default SeedFit.Fitted inputsOf(Scenario scenario, String function, GenerateOptions options) {
    return new SeedFit.Fitted(Optional.empty(), "scenarios are not supported", false);
  }
}
