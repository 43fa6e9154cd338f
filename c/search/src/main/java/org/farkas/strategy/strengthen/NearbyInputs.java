package org.farkas.strategy.strengthen;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.Budget;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.exec.machine.InputModels;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.machine.MutantPaths;
import org.farkas.exec.machine.MutantRuns;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.eval.Assignment;
import org.farkas.expr.simplify.Simplifications;
import org.farkas.search.UnitTask;
import org.farkas.search.shrink.InputCell;
import org.farkas.solve.Answer;
import org.farkas.solve.Query;
import org.farkas.solve.Solver;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.jspecify.annotations.NullMarked;

/** Proposes inputs near known ones that may tell a unit from another version, as from a mutant. */
@NullMarked
public final class NearbyInputs {
  private static final long QUERY_MILLIS = 150;
  private static final int MAX_FLIPS = 6;
  private static final int MAX_INPUT_BYTES = 8 << 10;

  private final UnitTask task;
  private final UsedInputs used;
  private final Variations variations;
  private final MutantRuns runs;
  private final SplittableRandom random;

  public NearbyInputs(UnitTask task) {
    this.task = task;
    this.used = new UsedInputs(task.source());
    this.random = new SplittableRandom(task.seed());
    this.variations = new Variations(used, task, random);
    Machine machine = task.machine();
    machine.takeLikelyResults();
    this.runs = new MutantRuns(machine);
  }

  /** Without end, random changes of what a run uses. Some take values from other inputs. */
  public Stream<InputVector> varied(InputVector inputs, InputVector other) {
    MutantRuns.Original run = runs.original(inputs, Judge.MAX_INSTRUCTIONS);
    List<InputCell> cells = used.cells(run);
    return IntStream.iterate(0, i -> i + 1)
        .mapToObj(
            i ->
                switch (i % 5) {
                  case 0 -> Optional.of(variations.crossed(run.planned(), cells, other));
                  case 1 -> LongTexts.stretched(run.planned(), cells, random);
                  default -> Optional.of(variations.of(run, cells, other).inputs());
                })
        .flatMap(Optional::stream);
  }

  /**
   * Solves for inputs on which only one version leaves its path, or both stay and give other
   * results.
   */
  public List<InputVector> solved(
      InputVector inputs, UnitTask other, InputVector same, Budget budget) {
    if (inputs.values().stream().mapToLong(ObjectValue::sizeBytes).sum() > MAX_INPUT_BYTES) {
      return List.of();
    }
    TermContext terms = Simplifications.newContext();
    Machine machine = task.machine(terms);
    Machine second = other.machine(terms);
    MutantPaths paths = new MutantPaths(machine);
    MutantPaths theirs = new MutantPaths(second);
    try (Solver solver = task.solvers().open(terms, new SolverStatistics())) {
      Assignment model = InputModels.of(terms, same).overriddenBy(InputModels.of(terms, inputs));
      Optional<MutantPaths.Path> one =
          paths.follow(machine.start(inputs.layout(), task.options(), model), MutantRuns.NO_MUTANT);
      Optional<MutantPaths.Path> two =
          theirs.follow(second.start(same.layout(), other.options(), model), MutantRuns.NO_MUTANT);
      if (one.isEmpty() || two.isEmpty()) {
        return List.of();
      }
      List<Term> differ = new ArrayList<>(one.get().conditions());
      differ.addAll(MutantPaths.ownConditions(one.get(), two.get()));
      differ.add(paths.resultsDiffer(one.get(), theirs, two.get()));
      return Stream.of(
              Stream.of(differ),
              flips(terms, two.get(), one.get()),
              flips(terms, one.get(), two.get()))
          .flatMap(it -> it)
          .filter(it -> !it.getLast().isFalse() && !budget.exhausted())
          .flatMap(
              it ->
                  solver.check(new Query(it, budget.work(QUERY_MILLIS)).near(model))
                          instanceof Answer.Sat(Assignment found)
                      ? Stream.of(one.get().state().inputs(model.overriddenBy(found)))
                      : Stream.empty())
          .toList();
    } catch (DiagnosticException | IllegalStateException e) {
      DebugLog.failure("one model does not fit the inputs of both versions", e);
      return List.of();
    }
  }

  private static Stream<List<Term>> flips(
      TermContext terms, MutantPaths.Path kept, MutantPaths.Path left) {
    List<Term> own = MutantPaths.ownConditions(kept, left);
    return IntStream.range(0, Math.min(MAX_FLIPS, own.size()))
        .mapToObj(
            i ->
                Stream.of(
                        kept.conditions(),
                        own.subList(0, i),
                        List.of(terms.not(i == MAX_FLIPS - 1 ? terms.all(own) : own.get(i))))
                    .flatMap(List::stream)
                    .toList());
  }
}
