package org.farkas.oracle.probes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.app.GenerateOptions;
import org.farkas.app.SourceRequest;
import org.farkas.app.UnitEngine;
import org.farkas.app.c.ClangEngine;
import org.farkas.app.search.Strategies;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Scope;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.criteria.catalog.Criteria;
import org.farkas.criteria.catalog.ProbeCriterion;
import org.farkas.job.Work;
import org.farkas.job.options.Checks;
import org.farkas.oracle.UnitText;
import org.farkas.search.StrategyResult;
import org.farkas.search.portfolio.Strategy;
import org.farkas.strategy.levelling.LevellingOptions;
import org.farkas.strategy.trees.TreeOptions;
import org.farkas.systems.CpaStdgSystem;
import org.farkas.systems.TaoSystem;
import org.farkas.systems.TiwariSystem;
import org.farkas.testcase.ShapeOptions;
import org.farkas.testing.CountedWork;
import org.farkas.testing.InTier;
import org.farkas.testing.Sampled;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Verdicts on def-use pairs, du-paths and boundaries agree with running every input. */
@InTier(Tier.GATE)
class ProbeOracleTest {
  private static final int FUNCTIONS_PER_FILE = 5;
  private static final List<String> CRITERIA =
      List.of("all-uses,all-defs", "boundary", "all-du-paths=1");

  @TempDir Path folder;

  static IntStream files() {
    return IntStream.range(0, 60);
  }

  @ParameterizedTest
  @MethodSource("files")
  @Sampled(every = 29)
  void thePortfolioDecidesGeneratedFunctions(int file) throws IOException {
    Map<String, Integer> counts = check(file, Strategies.named(Strategies.DEFAULT));

    assertThat(counts).containsKey("Covered");
    assertThat(counts.getOrDefault("Open", 0)).isLessThan(counts.get("Covered") / 10 + 1);
  }

  static Stream<Strategy> strategies() {
    return Stream.concat(
        Stream.of("explore", "bounded", "refine", "invariants", "intervals").map(Strategies::named),
        Stream.concat(
            TiwariSystem.strategies(LevellingOptions.DEFAULT).stream(),
            Stream.of(TaoSystem.strategy(TreeOptions.DEFAULT), CpaStdgSystem.strategy())));
  }

  @ParameterizedTest
  @MethodSource("strategies")
  @InTier(Tier.ALL)
  void everyStrategyCoversPairs(Strategy strategy) throws IOException {
    Map<String, Integer> counts = check(0, strategy);

    assertThat(counts).containsKey("Covered");
  }

  private Map<String, Integer> check(int file, Strategy strategy) throws IOException {
    List<String> lines = GeneratedFunction.header();
    Map<String, Set<String>> reached = new LinkedHashMap<>();
    for (int i = 0; i < FUNCTIONS_PER_FILE; i++) {
      reached.put("f" + i, GeneratedFunction.append("f" + i, file * 100L + i, lines));
    }
    String text = String.join("\n", lines) + "\n";
    Criterion criterion = Criteria.named(CRITERIA.get(file % CRITERIA.size())).orElseThrow();
    SourceRequest request = UnitText.request(folder, text).withMarks(criterion.onRequest());
    Map<String, Integer> counts = new TreeMap<>();
    try (UnitEngine engine = ClangEngine.open(request)) {
      reached.forEach(
          (function, truth) -> {
            Ledger ledger = Ledger.of(engine.source(), criterion, Set.of(function));
            GenerateOptions options =
                new GenerateOptions(
                    request,
                    List.of(function),
                    false,
                    Scope.FUNCTION,
                    criterion,
                    strategy,
                    ShapeOptions.DEFAULT,
                    new Work(3_000, true, 1, 1, 1),
                    false,
                    folder,
                    true,
                    Optional.empty(),
                    Optional.empty(),
                    GenerateOptions.Contract.NONE,
                    Checks.BASIC);
            StrategyResult result =
                engine
                    .search(
                        new UnitEngine.Task(
                            function,
                            ledger,
                            options,
                            CountedWork.budget(3_000),
                            (_, _, _, _) -> {}))
                    .result();
            assertThat(result.mismatches()).as(text).isEmpty();
            assertThat(wrong(ledger, criterion.name(), truth, counts)).as(text).isEmpty();
          });
    }
    return counts;
  }

  private static List<String> wrong(
      Ledger ledger, String criterion, Set<String> truth, Map<String, Integer> counts) {
    Map<Target, String> keys = new LinkedHashMap<>();
    for (Target target : ledger.items()) {
      String place = target.where().line() + ":" + target.where().column() + " ";
      if (target.kind() == Target.Kind.BOUNDARY) {
        keys.put(target, place + target.outcome());
      } else if (GeneratedFunction.follows(target.text())) {
        String start =
            target.outcome().equals("used")
                ? target.where().line() + " "
                : criterion.contains("paths") ? "path " + place : place;
        keys.put(target, start + target.text() + " " + target.outcome());
      }
    }
    Set<String> listed = Set.copyOf(keys.values());
    Set<String> occurring =
        truth.stream()
            .filter(each -> each.startsWith("path") == criterion.contains("paths"))
            .filter(each -> each.endsWith("boundary") == criterion.equals("boundary"))
            .map(
                each ->
                    listed.contains(each)
                        ? each
                        : each.replaceFirst("along \\S+( \\d\\S*)*", "along a longer path"))
            .collect(Collectors.toSet());
    List<String> wrong = new ArrayList<>();
    occurring.stream()
        .filter(each -> !listed.contains(each))
        .forEach(each -> wrong.add("no target: " + each));
    keys.forEach(
        (target, key) -> {
          Verdict verdict = ledger.verdict(target);
          boolean doubtful =
              verdict instanceof Verdict.Open && !ProbeCriterion.provable(ledger.source(), target);
          counts.merge(doubtful ? "Doubtful" : verdict.getClass().getSimpleName(), 1, Integer::sum);
          if (occurring.contains(key)
              ? verdict instanceof Verdict.Infeasible
              : verdict instanceof Verdict.Covered) {
            wrong.add(key + ": " + verdict);
          }
        });
    return wrong;
  }
}
