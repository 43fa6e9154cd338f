package org.farkas.app.search;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.farkas.app.GenerateOptions;
import org.farkas.certificate.Certificate;
import org.farkas.certificate.ProofHint;
import org.farkas.ir.Module;
import org.farkas.search.portfolio.Strategy;
import org.farkas.search.random.NumeralSearch;
import org.farkas.search.random.RandomInputs;
import org.farkas.search.spi.LateSearch;
import org.farkas.search.spi.Search;
import org.farkas.strategy.bounded.BoundedSearch;
import org.farkas.strategy.bounded.PairSearch;
import org.farkas.strategy.evolve.EvolveSearch;
import org.farkas.strategy.explore.ExploreSearch;
import org.farkas.strategy.fuzz.FuzzSearch;
import org.farkas.strategy.fuzz.NearestTestSearch;
import org.farkas.strategy.intervals.IntervalSearch;
import org.farkas.strategy.refine.InvariantSearch;
import org.farkas.strategy.refine.RefineSearch;
import org.farkas.strategy.rows.RowSearch;
import org.farkas.systems.ArcSystem;

/** The strategies by their names. */
public final class Strategies {
  /** What is used if the user names none. */
  public static final String DEFAULT = "portfolio";

  private static final Map<String, List<Search.Factory>> SEARCHES =
      new TreeMap<>(
          Map.of(
              "explore",
              List.of(ExploreSearch::new),
              "bounded",
              List.of(BoundedSearch::new, PairSearch::new),
              "invariants",
              List.of(InvariantSearch::new),
              "intervals",
              List.of(IntervalSearch::new),
              DEFAULT,
              portfolio(IntervalSearch::new, FuzzSearch::new, false)));

  private static final Strategy FUZZING =
      new Strategy("sweep", List.of(FuzzSearch::sweeping), Strategy.RandomUse.NEVER);
  private static final Strategy GUESSING =
      new Strategy("sweep", List.of(RandomInputs::sweeping), Strategy.RandomUse.NEVER);
  private static final Strategy REVIEW =
      new Strategy("review", List.of(), Strategy.RandomUse.NEVER);
  private static final Strategy REVIEW_WITH_PROBES =
      new Strategy(DEFAULT, List.of(), Strategy.RandomUse.NEVER);
  private static final Strategy REVIEW_WITH_SOLVER =
      new Strategy(DEFAULT, List.of(ExploreSearch::new), Strategy.RandomUse.NEVER);

  /** See {@link PlayedSearch}. */
  static final Strategy PLAYING =
      new Strategy("playing", List.of(ExploreSearch::new), Strategy.RandomUse.NEVER);

  private Strategies() {}

  /** The first search of a function in a project run. It is native, and ends when it stalls. */
  public static Strategy sweep(boolean withFuzzer) {
    return withFuzzer ? FUZZING : GUESSING;
  }

  /**
   * What follows the last pass of a strategy: it compacts the tests and looks for faults near them.
   *
   * @param explored whether a solver has looked for faults already
   */
  public static Strategy review(Strategy searched, boolean explored) {
    return !searched.name().equals(DEFAULT)
        ? REVIEW
        : explored ? REVIEW_WITH_PROBES : REVIEW_WITH_SOLVER;
  }

  static boolean isSweep(Strategy strategy) {
    return strategy.equals(FUZZING) || strategy.equals(GUESSING);
  }

  static boolean isReview(Strategy strategy) {
    return List.of(REVIEW, REVIEW_WITH_PROBES, REVIEW_WITH_SOLVER).contains(strategy);
  }

  /** The portfolio. Its fuzzer follows the exploration if it is early, and always in C++. */
  private static List<Search.Factory> portfolio(
      Search.Factory intervals, Search.Factory fuzzer, boolean early) {
    Search.Factory second = early ? fuzzer : byLanguage(BoundedSearch::new, fuzzer);
    Search.Factory third = early ? BoundedSearch::new : byLanguage(fuzzer, BoundedSearch::new);
    return List.of(
        intervals,
        NearestTestSearch::new,
        ExploreSearch::new,
        RowSearch::new,
        LateSearch.after(400, RowSearch::new),
        second,
        third,
        whereUseful(LateSearch.after(150, InvariantSearch::new)),
        whereUseful(LateSearch.after(1_500, RefineSearch::new)),
        PairSearch::new,
        NumeralSearch::new,
        EvolveSearch::assisting);
  }

  /** The formula of a C++ unit takes long to build, so there the fuzzer goes before it. */
  private static Search.Factory byLanguage(Search.Factory forC, Search.Factory forCpp) {
    return (task, confirmer, statistics) ->
        (task.function().cpp().isPresent() ? forCpp : forC).open(task, confirmer, statistics);
  }

  /**
   * The bound on an object's calls leaves a prover nothing to prove. For a huge function, a short
   * budget cannot pay for the proof and its check.
   */
  private static Search.Factory whereUseful(Search.Factory prover) {
    return (task, confirmer, statistics) ->
        !task.function().hasEarlierCalls() && task.code().affordsProof(task.budget())
            ? prover.open(task, confirmer, statistics)
            : _ -> false;
  }

  /** A strategy as it runs in a module. In a large one, the portfolio starts its fuzzer early. */
  public static Strategy inModule(Strategy strategy, boolean large) {
    return strategy.name().equals(DEFAULT)
        ? new Strategy(
            DEFAULT,
            portfolio(
                IntervalSearch::withCallSites,
                large ? FuzzSearch::sharingItsBuild : FuzzSearch::new,
                large),
            strategy.random(),
            strategy.paths())
        : strategy;
  }

  /** The strategies that have no options of their own. */
  public static List<Strategy> plain() {
    return Stream.concat(
            SEARCHES.entrySet().stream()
                .map(
                    each -> new Strategy(each.getKey(), each.getValue(), Strategy.RandomUse.FIRST)),
            Stream.of(ArcSystem.strategy()))
        .toList();
  }

  /** Repeats a committed proof for the targets of a task in a project run. It searches nothing. */
  public static Strategy repeating(ProofHint hint) {
    Search.Factory claims =
        hint.argument() instanceof Certificate.Intervals
            ? IntervalSearch::withCallSites
            : (task, _, _) -> new HintedClaims(task, hint);
    Search.Factory ofEntry =
        (task, confirmer, statistics) ->
            task.function().name().equals(hint.entry())
                ? claims.open(task, confirmer, statistics)
                : _ -> false;
    return new Strategy("committed", List.of(ofEntry), Strategy.RandomUse.NEVER);
  }

  /** The strategy that {@link #proverOf} names, as it runs in a project. */
  public static Optional<Strategy> prover(String name) {
    return name.equals("intervals")
        ? Optional.of(
            new Strategy(name, List.of(IntervalSearch::withCallSites), Strategy.RandomUse.FIRST))
        : plain().stream().filter(each -> each.name().equals(name)).findFirst();
  }

  /** The name of the strategy that finds proofs of a kind. */
  public static String proverOf(Certificate.Argument argument) {
    return switch (argument) {
      case Certificate.Intervals _ -> "intervals";
      case Certificate.Exhaustion _ -> "explore";
      case Certificate.Unrolling _, Certificate.KInduction _ -> "bounded";
      case Certificate.Invariant it ->
          it.method() == Certificate.Method.REFINEMENT ? ArcSystem.NAME : "invariants";
    };
  }

  /** One of {@link #plain}. */
  public static Strategy named(String name) {
    return plain().stream().filter(each -> each.name().equals(name)).findFirst().orElseThrow();
  }

  /** The user's choice, unless paths are to be counted: only the exploration does that. */
  static Strategy of(GenerateOptions options, Module module) {
    if (module.isOutline() && !options.strategy().searches().isEmpty()) {
      if (isReview(options.strategy())) {
        return REVIEW;
      }
      return new Strategy(DEFAULT, List.of(FuzzSearch::new), Strategy.RandomUse.FIRST);
    }
    return options.countPaths() ? named("explore") : options.strategy();
  }
}
