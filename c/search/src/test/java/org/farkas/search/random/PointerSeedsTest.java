package org.farkas.search.random;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.farkas.criteria.BranchCriterion;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.machine.PathEnd;
import org.farkas.expr.TermContext;
import org.farkas.expr.eval.Assignment;
import org.farkas.expr.simplify.Simplifications;
import org.farkas.search.SearchedUnit;
import org.farkas.search.UnitTask;
import org.farkas.search.entry.FirstGuess;
import org.farkas.search.portfolio.Portfolio;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ShapeGuess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random inputs and the start of an exploration point a cursor and its end into one buffer. */
class PointerSeedsTest {
  private static final String CURSORS =
      """
      int unit(const char **from, const char *end, const short *to, const short *limit) {
        return (end - *from > 2) + (limit - to > 2) + **from;
      }
      """;

  @TempDir Path scratch;

  @Test
  void mostRandomInputsAndTheFirstModelReturn() {
    withTask(
        task -> {
          ShapeGuess guess = FirstGuess.of(task);
          TermContext terms = Simplifications.newContext();
          Machine machine = task.machine(terms);
          SeedVectors seeds = SeedVectors.of(task, guess, 1);
          assertThat(
                  Stream.generate(seeds::next)
                      .limit(40)
                      .map(each -> machine.runConcretely(each, 1_000).end()))
              .filteredOn(PathEnd.Returned.class::isInstance)
              .hasSizeGreaterThan(20);

          InputLayout layout = task.layout(guess);
          Assignment model = ValidPointers.model(terms, layout, guess);
          InputVector first = machine.start(layout, task.options(), model).inputs(model);
          assertThat(machine.runConcretely(first, 1_000).end())
              .isInstanceOf(PathEnd.Returned.class);
        });
  }

  private void withTask(Consumer<UnitTask> check) {
    SearchedUnit.of(
        scratch,
        CURSORS,
        new BranchCriterion(),
        60_000,
        false,
        task -> {
          check.accept(task);
          return new Portfolio(task, List.of(), 1).run();
        });
  }
}
