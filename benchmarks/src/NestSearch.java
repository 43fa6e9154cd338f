import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import org.farkas.app.GenerateOptions;
import org.farkas.app.SourceRequest;
import org.farkas.app.UnitEngine;
import org.farkas.app.c.ClangEngine;
import org.farkas.base.Budget;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Scope;
import org.farkas.criteria.Target;
import org.farkas.evolve.fitness.EvolutionOptions;
import org.farkas.job.Work;
import org.farkas.schedule.Progress;
import org.farkas.search.UnitTask;
import org.farkas.search.portfolio.Strategy;
import org.farkas.search.spi.Search;
import org.farkas.strategy.evolve.EvolveSearch;
import org.farkas.testcase.DistanceRunner;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.farkas.testcase.NativeRunner;
import org.farkas.testcase.ShapeOptions;
import org.jspecify.annotations.NullMarked;

/**
 * Compiles synthetic targets as C functions, and searches them as {@code generate --strategy
 * evolve} does. It only limits the ledger to the innermost branch, and counts the native runs.
 */
@NullMarked
final class NestSearch implements AutoCloseable {
  /** Counted work that no run reaches before its limit of evaluations. */
  private static final long BUDGET_MILLIS = 600_000;

  private static final Criterion BRANCH = Criterion.named("branch").orElseThrow();

  private final List<SyntheticTarget> targets;
  private final int seeds;
  private final Path file;
  private final SourceRequest request;
  private final ClangEngine engine;

  NestSearch(List<SyntheticTarget> targets, int seeds) throws IOException {
    this.targets = targets;
    this.seeds = seeds;
    StringBuilder source = new StringBuilder();
    for (int i = 0; i < targets.size(); i++) {
      source.append(targets.get(i).source(name(i)));
    }
    this.file = Files.writeString(Files.createTempFile("farkas-nests", ".c"), source);
    this.request = new SourceRequest(file, List.of(), Set.of(), false, false);
    this.engine = ClangEngine.open(request);
    engine.prepare();
  }

  private static String name(int target) {
    return "nest" + target;
  }

  /** Runs each target with each seed, up to a number of evaluations. */
  SearchRuns run(EvolutionOptions options, long limit) {
    List<List<Long>> successes = new ArrayList<>();
    for (int target = 0; target < targets.size(); target++) {
      List<Long> own = new ArrayList<>();
      for (int seed = 1; seed <= seeds; seed++) {
        evaluations(target, seed, options, limit).ifPresent(own::add);
      }
      successes.add(own.stream().sorted().toList());
    }
    return new SearchRuns(successes, seeds, limit);
  }

  /** Empty unless a confirmed test covers the target within the limit. */
  private OptionalLong evaluations(int target, int seed, EvolutionOptions options, long limit) {
    Target innermost =
        BRANCH.targets(engine.source(), Set.of(name(target))).stream()
            .filter(each -> each.outcome().equals("true"))
            .max(Comparator.comparing(Target::where))
            .orElseThrow();
    Ledger ledger = new Ledger(engine.source(), List.of(innermost));
    Budget budget = Budget.ofMillis(BUDGET_MILLIS).ofWork(BUDGET_MILLIS);
    AtomicLong count = new AtomicLong();
    Strategy strategy =
        counting(
            EvolveSearch.strategy(options),
            candidates -> {
              if (count.addAndGet(candidates) > limit) {
                budget.cancel();
              }
            });
    ShapeOptions shape = ShapeOptions.DEFAULT;
    long bound = targets.get(target).bound();
    for (int i = 0; i < targets.get(target).inputs(); i++) {
      shape = shape.withRange("x" + i, new ShapeOptions.Range("-" + bound, "" + bound));
    }
    GenerateOptions all =
        new GenerateOptions(
            request,
            List.of(name(target)),
            false,
            Scope.STATIC,
            BRANCH,
            strategy,
            shape,
            new Work(BUDGET_MILLIS, true, seed, 1, 1),
            false,
            file,
            true,
            Optional.empty(),
            Optional.empty(),
            GenerateOptions.Contract.NONE,
            false);
    engine.search(new UnitEngine.Task(name(target), ledger, all, budget, Progress.NONE));
    return ledger.undecided().isEmpty() && count.get() <= limit
        ? OptionalLong.of(count.get())
        : OptionalLong.empty();
  }

  private static Strategy counting(Strategy strategy, IntConsumer counter) {
    Search.Factory search =
        (task, confirmer, statistics) -> {
          UnitTask.Tools tools =
              new UnitTask.Tools(
                  new Counted(task.runner(), counter),
                  task.testTimeoutMillis(),
                  task.solvers(),
                  task.progress());
          return strategy.searches().getFirst().open(task.with(tools), confirmer, statistics);
        };
    return new Strategy(strategy.name(), List.of(search), strategy.random());
  }

  private record Counted(NativeRunner runner, IntConsumer counter) implements NativeRunner {
    @Override
    public NativeRun run(InputVector inputs, long timeoutMillis) {
      return runner.run(inputs, timeoutMillis);
    }

    @Override
    public Optional<DistanceRunner> distances() {
      return runner.distances().map(batches -> new CountedBatches(batches, counter));
    }

    @Override
    public void close() {
      runner.close();
    }
  }

  private record CountedBatches(DistanceRunner runner, IntConsumer counter)
      implements DistanceRunner {
    @Override
    public Distances run(Batch batch, List<long[]> candidates) {
      counter.accept(candidates.size());
      return runner.run(batch, candidates);
    }

    @Override
    public void close() {
      runner.close();
    }
  }

  @Override
  public void close() throws IOException {
    engine.close();
    Files.delete(file);
  }
}
