package org.farkas.strategy.levelling;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.farkas.criteria.ConditionCriterion;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.Label;
import org.farkas.criteria.MaskingMcdcCriterion;
import org.farkas.expr.Term;
import org.farkas.expr.eval.Assignment;
import org.farkas.model.Decision;
import org.farkas.search.SearchedUnit;
import org.farkas.search.UnitTask;
import org.farkas.search.concolic.ConcolicMachine;
import org.farkas.search.concolic.ConcolicPath;
import org.farkas.search.entry.FirstGuess;
import org.farkas.search.portfolio.Strategy;
import org.farkas.search.unrolled.UnrolledUnit;
import org.farkas.solve.Optimiser;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.solve.smt.Z3Optimiser;
import org.farkas.systems.TiwariSystem;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.LayoutBuilder;
import org.farkas.trace.DecisionRow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LevellingTest {
  /** The worked example of the thesis: a binary search, unrolled twice. */
  private static final String BINARY_SEARCH =
      """
      int unit(int A[4], int key, unsigned char r) {
        int l = 0, m, high = r;
        if (l <= high - 1) {
          m = (l + high - 1) / 2;
          if (A[m] == key) return m;
          if (A[m] < key) l = m + 1; else high = m;
        }
        if (l <= high - 1) {
          m = (l + high - 1) / 2;
          if (A[m] == key) return m;
          if (A[m] < key) l = m + 1; else high = m;
        }
        return -1;
      }
      """;

  @TempDir Path scratch;

  private static Strategy strategy(String name, LevellingOptions options) {
    return TiwariSystem.strategies(options).stream()
        .filter(each -> each.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private SearchedUnit search(
      String name, LevellingOptions options, Criterion criterion, String text) {
    SearchedUnit unit =
        SearchedUnit.of(
            scratch, text, criterion, 5_000, false, task -> strategy(name, options).run(task, 1));
    assertThat(unit.result().mismatches()).isEmpty();
    return unit;
  }

  private void inspect(String text, BiConsumer<UnitTask, InputLayout> check) {
    SearchedUnit.of(
        scratch,
        text,
        new ConditionCriterion(),
        5_000,
        false,
        task -> {
          check.accept(
              task,
              LayoutBuilder.build(
                  task.source(),
                  task.function(),
                  task.variables(),
                  task.options(),
                  FirstGuess.of(task)));
          return new Strategy("none", List.of(), Strategy.RandomUse.NEVER).run(task, 1);
        });
  }

  @Test
  void theTopPathOfTheWorkedExampleIsThePrintedOne() {
    // The thesis numbers decisions 0 to 5 as 2, 4, 6, 9, 11 and 13.
    Set<String> seen = Set.of("0T", "0F", "1T", "1F", "2F", "3T", "4T");
    inspect(
        BINARY_SEARCH,
        (task, layout) -> {
          try (UnrolledUnit unit =
                  new UnrolledUnit(task, layout, false, 2, new SolverStatistics());
              Optimiser optimiser = new Z3Optimiser()) {
            assertThat(unit.build(task.budget())).isTrue();
            List<DecisionRow> rows =
                unit.outcomes().stream().map(each -> each.shown().rows().getFirst()).toList();
            IntFunction<String> name = i -> rows.get(i).decision() + rows.get(i).pattern();
            List<List<Integer>> paths =
                new OutcomeGraph(unit.outcomes())
                    .topPaths(
                        5,
                        i ->
                            seen.contains(name.apply(i))
                                ? Set.of()
                                : Set.of(new Label.Row(rows.get(i))));
            assertThat(
                    paths.stream()
                        .map(
                            path ->
                                path.stream().map(name::apply).collect(Collectors.joining(" "))))
                .containsExactly("0T 1F 2T 3T 4F 5T", "0T 1F 3T 4F 5F", "0T 1F 3F");
            List<Term> top =
                paths.getFirst().stream()
                    .map(i -> unit.reaches(List.of(unit.outcomes().get(i))))
                    .toList();
            assertThat(
                    new LongestPrefix(unit.terms(), optimiser, unit.solver())
                        .of(unit.entry(), top, task.budget())
                        .map(LongestPrefix.Prefix::length))
                .contains(6);
          }
        });
  }

  @Test
  void siblingsAreTheConditionsUnderOneParentWithDecisionsAsNestedIfs() {
    String text =
        """
        int g;
        static void inner(int e) { if (e == 0) g++; }
        void unit(int a, int b, int c, int d, int e, int f) {
          g = 0;
          if (a == 0 && b == 0) { if (c == 0) g++; inner(e); }
          if (d == 0) g++;
          if (f != 0) g++; else if (a > 3) g++;
        }
        """;
    inspect(
        text,
        (task, layout) -> {
          try (ConcolicMachine machine =
              new ConcolicMachine(task, layout, false, new SolverStatistics())) {
            ConcolicPath path = machine.run(Assignment.EMPTY, task.budget());
            IntFunction<String> name =
                step -> {
                  Decision decision =
                      task.source().decisions().get(path.evaluated(step).decision());
                  return task.source()
                      .conditions()
                      .get(decision.conditions().get(path.evaluated(step).position()))
                      .text();
                };
            assertThat(
                    new LevelTree(path)
                        .siblings().stream()
                            .map(
                                group ->
                                    group.stream()
                                        .map(name::apply)
                                        .collect(Collectors.joining(", "))))
                .containsExactly("a == 0, d == 0, f != 0", "b == 0", "a > 3", "c == 0, e == 0");
          }
        });
  }

  @Test
  void twoTestsCoverAllIndependentConditionsOfALevel() {
    String text =
        """
        int unit(int a, int b, int c, int d) {
          int n = 0;
          if (a == 11) n++;
          if (b == 22) n++;
          if (c == 33) n++;
          if (d == 44) n++;
          return n;
        }
        """;
    for (String name : List.of("levelling", "cdg")) {
      SearchedUnit unit = search(name, LevellingOptions.DEFAULT, new ConditionCriterion(), text);
      assertThat(unit.notCovered()).isEmpty();
      assertThat(unit.result().candidates()).as(name).hasSize(2);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"levelling", "cdg", "levelling-cdg"})
  void takesTheCThatTheThesisLeftOut(String name) {
    String text =
        """
        #include <stdlib.h>
        #include <string.h>
        typedef enum { IDLE, BUSY = 7 } mode;
        union word { unsigned all; unsigned char bytes[4]; };
        static int parity(unsigned x) { return (x ^ x >> 1) & 1; }
        int unit(const char *s, mode m, union word w, int grid[2][2]) {
          int *cell = malloc(sizeof *cell);
          if (!cell) return -1;
          *cell = grid[1][0];
          int n = *cell == 9 && parity(w.all);
          free(cell);
          switch (m) {
          case BUSY: if (w.bytes[2] == 'x' || (w.all & 0x80)) n++; break;
          default: if (s && strcmp(s, "go") == 0) n++;
          }
          return n;
        }
        """;
    // Levelling alone needs more than the default number of tries to match a string.
    assertThat(
            search(name, new LevellingOptions(5, 50), new MaskingMcdcCriterion(), text)
                .notCovered())
        .isEmpty();
  }

  @Test
  void theRetryLimitEndsTheSearchAndNothingIsCalledInfeasible() {
    String text =
        """
        int unit(int x, int y) {
          if (x > 5) return 0;
          if (x > 6) return 1;
          if (x > 7) return 2;
          return y == 42 ? 3 : 4;
        }
        """;
    assertThat(
            search("levelling", new LevellingOptions(5, 1), new ConditionCriterion(), text)
                .notCovered())
        .containsEntry("y == 42 true", "bound");
    assertThat(
            search("levelling", LevellingOptions.DEFAULT, new ConditionCriterion(), text)
                .notCovered())
        .isEqualTo(Map.of("x > 6 true", "bound", "x > 7 true", "bound"));
  }
}
