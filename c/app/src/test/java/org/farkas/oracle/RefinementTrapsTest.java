package org.farkas.oracle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.app.UnitEngine;
import org.farkas.app.c.ClangEngine;
import org.farkas.certificate.Certificate;
import org.farkas.criteria.BranchCriterion;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.ir.CodePoint;
import org.farkas.model.Assumption;
import org.farkas.proof.CheckedUnits;
import org.farkas.proof.ProofCheck;
import org.farkas.proof.query.Hints;
import org.farkas.proof.query.Outcome;
import org.farkas.proof.query.Unit;
import org.farkas.search.SearchedUnit;
import org.farkas.search.portfolio.Portfolio;
import org.farkas.search.portfolio.Strategy;
import org.farkas.solve.smt.BitwuzlaTextSolver;
import org.farkas.strategy.refine.RefineSearch;
import org.farkas.testcase.ShapeOptions;
import org.farkas.testing.CompleteSolver;
import org.farkas.testing.CountedWork;
import org.farkas.testing.InTier;
import org.farkas.testing.Sampled;
import org.farkas.testing.Tier;
import org.farkas.testing.Traps;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The functions of {@link CheckerTrapsTest} whose condition a rare input makes true. */
@InTier(Tier.GATE)
class RefinementTrapsTest {
  private static final long BUDGET_MILLIS = 1_200;
  private static final long MOST_MILLIS = 32_000;
  private static final Pattern COUNTER = Pattern.compile("\\((int|unsigned) n\\)");

  @TempDir Path folder;

  static Stream<String> reached() {
    return CheckerTrapsTest.functions().filter(function -> function.contains("R("));
  }

  @ParameterizedTest
  @MethodSource("reached")
  @Sampled(every = 18)
  void aRareInputIsNotOverlooked(String function) {
    if (finishes(function, BUDGET_MILLIS)) {
      return;
    }
    // If the solver picks a huge n, following that one run takes the whole budget. Such a trap is
    // run to its end with n below 100, which still reaches the condition.
    Matcher counter = COUNTER.matcher(function);
    String shorter =
        counter.lookingAt()
            ? function + " int meant" + counter.group() + " { return n < 100; }"
            : function;
    Traps.runToEnd(BUDGET_MILLIS, MOST_MILLIS, millis -> finishes(shorter, millis));
  }

  @Test
  void aProverThatIsCutShortHasNotFinished() {
    String function =
        "(int n) { for (int i = 0; i < n; i++) if (R(i == 1000)) return 1; return 0; }";
    assertThat(finishes(function, 1)).isFalse();
  }

  /** Asserts that the marked condition is not called infeasible; whether the prover finished. */
  private boolean finishes(String function, long millis) {
    SearchedUnit unit =
        SearchedUnit.of(
            folder,
            CheckerTrapsTest.PRELUDE + "int unit" + function + "\n",
            new BranchCriterion(),
            millis,
            false,
            task ->
                new Portfolio(task, List.of(RefineSearch::new), 1)
                    .run(Strategy.RandomUse.ON_STALL));
    List<Target> marked = MarkedConditions.whenTrue(unit.ledger().targets(), function, "R(");
    assertThat(marked)
        .allSatisfy(
            target ->
                assertThat(unit.ledger().verdict(target))
                    .isNotInstanceOf(Verdict.Infeasible.class));
    boolean reached = Collections.disjoint(marked, unit.ledger().undecided());
    return reached || unit.finished() || Traps.refinedDeeply(unit.result());
  }

  private static final String LOOP =
      """
      int unit(int n)
      {
          int i = 0;
          while (i < n) {
              if (i == 1000) return 1;
              if (i < 0) return 2;
              i++;
          }
          return 0;
      }
      """;

  /** Which claims about the check in the loop the checker confirms. */
  private static List<String> confirmed(
      UnitEngine engine, List<Certificate.Fact> facts, List<String> definitions) {
    List<Target> claimed = new ArrayList<>();
    for (Target target : new BranchCriterion().targets(engine.source(), Set.of("unit"))) {
      if (target.text().startsWith("i ==") && target.outcome().equals("true")) {
        claimed.add(target);
      }
    }
    assertThat(claimed).hasSize(1);
    Outcome outcome =
        CheckedUnits.finished(
            new ProofCheck(
                    checkable(engine),
                    new CompleteSolver(new BitwuzlaTextSolver()),
                    CountedWork.HANG_GUARD_MILLIS)
                .check(
                    claimed,
                    new Certificate.Invariant(
                        Certificate.Method.REFINEMENT, new LinkedHashMap<>(), definitions, facts),
                    List.of(
                        new Assumption(Assumption.Kind.NO_UNDEFINED_BEHAVIOUR, "", "", false))));
    return claimed.stream()
        .map(Target::id)
        .filter(id -> !outcome.whyNot().containsKey(id))
        .toList();
  }

  private static Unit checkable(UnitEngine engine) {
    return engine.checkable("unit", ShapeOptions.DEFAULT, Optional.empty());
  }

  @Test
  @InTier(Tier.ALL)
  void aForgedInvariantIsNotConfirmed() throws IOException {
    try (UnitEngine engine = ClangEngine.open(UnitText.request(folder, LOOP))) {
      int blocks = checkable(engine).module().functions().get("unit").blocks().size();
      List<Certificate.Fact> all = new ArrayList<>();
      for (int block = 1; block < blocks; block++) {
        Certificate.Fact one =
            new Certificate.Fact(List.of(new CodePoint("unit", block, 0)), "#b0");
        all.add(one);
        assertThat(confirmed(engine, List.of(one), List.of())).as("block " + block).isEmpty();
      }
      assertThat(confirmed(engine, all, List.of())).isEmpty();
      all.add(new Certificate.Fact(List.of(new CodePoint("unit", 0, 0)), "#b0"));
      assertThat(confirmed(engine, all, List.of())).isEmpty();
    }
  }

  @Test
  void aCheckerThatIsCutShortHasNotFinished() throws IOException {
    try (UnitEngine engine = ClangEngine.open(UnitText.request(folder, LOOP))) {
      List<Target> targets = new BranchCriterion().targets(engine.source(), Set.of("unit"));
      Set<Assumption.Kind> assumed = EnumSet.allOf(Assumption.Kind.class);
      ProofCheck check = new ProofCheck(checkable(engine), new BitwuzlaTextSolver(), 0);
      for (Outcome outcome :
          List.of(
              check.check(targets, ProofCheck.NO_FACTS, assumed),
              check.check(targets, List.of(new Hints(1, List.of())), assumed))) {
        assertThatThrownBy(() -> CheckedUnits.finished(outcome)).isInstanceOf(AssertionError.class);
      }
    }
  }

  @Test
  void aDamagedInvariantIsNoHelp() throws IOException {
    List<Certificate.Fact> facts =
        List.of(
            new Certificate.Fact(List.of(new CodePoint("unit", 1, 0)), "(no such thing"),
            new Certificate.Fact(List.of(new CodePoint("unit", -1, 0)), "#b0"),
            new Certificate.Fact(List.of(new CodePoint("unit", 99, 99)), "#b0"));
    try (UnitEngine engine = ClangEngine.open(UnitText.request(folder, LOOP))) {
      assertThat(confirmed(engine, facts, List.of("(define"))).isEmpty();
    }
  }
}
