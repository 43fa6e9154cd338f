import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.farkas.app.GenerateOptions;
import org.farkas.app.SourceRequest;
import org.farkas.app.UnitEngine;
import org.farkas.app.c.ClangEngine;
import org.farkas.base.Budget;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Scope;
import org.farkas.job.Work;
import org.farkas.search.portfolio.Strategy;
import org.farkas.testcase.ShapeOptions;
import org.jspecify.annotations.NullMarked;

/**
 * One search in this process, without start-up and without writing a suite.
 *
 * @param longestWait the most seconds that passed before the next target was covered
 * @param lastCovered the seconds after which the last target was covered
 */
@NullMarked
record InProcess(Ledger ledger, double seconds, double longestWait, double lastCovered) {
  private static final long BUDGET_MILLIS = 10_000;

  /** Searches until the budget ends or {@code enough} targets are covered. */
  static InProcess search(
      Path file,
      List<String> flags,
      String function,
      Optional<String> precondition,
      String criteria,
      Strategy strategy,
      int enough) {
    Criterion criterion = Criterion.named(criteria).orElseThrow();
    SourceRequest request = new SourceRequest(file, flags, criterion.onRequest(), false, false);
    try (ClangEngine engine = ClangEngine.open(request)) {
      engine.prepare();
      Ledger ledger =
          Ledger.of(
              engine.source(),
              criterion,
              Scope.STATIC.functions(engine.source(), function, engine::callees));
      GenerateOptions options =
          new GenerateOptions(
              request,
              List.of(function),
              false,
              Scope.STATIC,
              criterion,
              strategy,
              ShapeOptions.DEFAULT,
              new Work(BUDGET_MILLIS, false, 1, 1, 1),
              false,
              file,
              true,
              Optional.empty(),
              Optional.empty(),
              new GenerateOptions.Contract(
                  precondition, Optional.empty(), Optional.empty(), 1, List.of()));
      Budget budget = Budget.ofMillis(BUDGET_MILLIS);
      long start = System.nanoTime();
      SortedMap<Integer, Double> times = new TreeMap<>(Map.of(0, 0.0));
      engine.search(
          new UnitEngine.Task(
              function,
              ledger,
              options,
              budget,
              (covered, _, _, _) -> {
                times.putIfAbsent(covered, (System.nanoTime() - start) / 1e9);
                if (covered >= enough) {
                  budget.cancel();
                }
              }));
      List<Double> all = List.copyOf(times.values());
      return new InProcess(
          ledger,
          (System.nanoTime() - start) / 1e9,
          IntStream.range(1, all.size())
              .mapToDouble(i -> all.get(i) - all.get(i - 1))
              .max()
              .orElse(0),
          all.getLast());
    }
  }

  /** The number of covered targets of one of the criteria. */
  long covered(String criterion) {
    return ledger.items().stream()
        .filter(each -> ledger.covered(each) && ledger.criteriaOf(each.id()).contains(criterion))
        .count();
  }
}
