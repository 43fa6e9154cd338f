package org.farkas.proof;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.Target;
import org.farkas.criteria.catalog.Criteria;
import org.farkas.model.Assumption;
import org.farkas.oracle.KInductionPrograms;
import org.farkas.proof.query.Hints;
import org.farkas.proof.query.Outcome;
import org.farkas.proof.query.Unit;
import org.farkas.solve.smt.BitwuzlaTextSolver;
import org.farkas.testing.CompleteSolver;
import org.farkas.testing.CountedWork;
import org.farkas.testing.Sampled;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The certificate checker's k-induction: what some input satisfies must not be confirmed with any
 * window, what none does is confirmed with a large enough one.
 */
class KInductionCheckTest {
  private static final int MOST_WINDOW = 4;

  @TempDir Path folder;

  @ParameterizedTest
  @MethodSource("org.farkas.oracle.KInductionPrograms#reached")
  @Sampled(every = 6)
  void whatIsReachedLateIsNeverConfirmed(String function) throws IOException {
    Unit unit = open(function);
    List<Target> marked = marked(unit, function, "R(");
    for (int window = 1; window <= MOST_WINDOW; window++) {
      for (int iterations : List.of(1, 3)) {
        Hints hints = new Hints(iterations, List.of(), window);
        assertThat(confirmed(unit, marked, hints)).as(hints.toString()).isEmpty();
      }
    }
  }

  /** Together with all other claims there are, most of which are as false. */
  @ParameterizedTest
  @MethodSource("org.farkas.oracle.KInductionPrograms#reached")
  @Sampled(every = 6)
  void norIsItAmongManyFalseClaims(String function) throws IOException {
    Unit unit = open(function);
    List<Target> marked = marked(unit, function, "R(");
    List<Target> all = criterion().targets(unit.source(), Set.of("unit", "step", "sum"));
    Hints hints = new Hints(1, List.of(), 2);
    assertThat(confirmed(unit, all, hints)).doesNotContainAnyElementsOf(marked);
  }

  @ParameterizedTest
  @MethodSource("org.farkas.oracle.KInductionPrograms#infeasible")
  @Sampled(every = 6)
  void whatNeedsSeveralIterationsIsConfirmedWithThem(String function) throws IOException {
    int needed = 1;
    while (!function.contains("N" + needed + "(")) {
      needed++;
    }
    Unit unit = open(function);
    List<Target> marked = marked(unit, function, "N" + needed + "(");
    for (int window = 0; window <= needed + 1; window++) {
      Hints hints = new Hints(1, List.of(), window);
      assertThat(confirmed(unit, marked, hints))
          .as(hints.toString())
          .isEqualTo(window >= needed ? marked : List.of());
    }
  }

  private Unit open(String function) throws IOException {
    String text = KInductionPrograms.PRELUDE + "int unit" + function + "\n";
    return CheckedUnits.of(folder, text);
  }

  private static Criterion criterion() {
    return Criteria.named("branch").orElseThrow();
  }

  /** The outcomes "true" of decisions that are marked. */
  private static List<Target> marked(Unit unit, String function, String mark) {
    List<Target> result = new ArrayList<>();
    for (Target target : criterion().targets(unit.source(), Set.of("unit"))) {
      int column = target.where().column() - "int unit".length() - 1;
      boolean here = column > 0 && function.substring(0, column).endsWith(mark);
      if (target.outcome().equals("true") && here) {
        result.add(target);
      }
    }
    assertThat(result).isNotEmpty();
    return result;
  }

  private static List<Target> confirmed(Unit unit, List<Target> claimed, Hints hints) {
    Outcome outcome =
        CheckedUnits.finished(
            new ProofCheck(
                    unit,
                    new CompleteSolver(new BitwuzlaTextSolver()),
                    CountedWork.HANG_GUARD_MILLIS)
                .check(claimed, List.of(hints), EnumSet.allOf(Assumption.Kind.class)));
    return claimed.stream().filter(t -> !outcome.whyNot().containsKey(t.id())).toList();
  }
}
