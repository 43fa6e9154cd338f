package org.farkas.search.concolic;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.farkas.criteria.BranchCriterion;
import org.farkas.expr.Term;
import org.farkas.expr.eval.Assignment;
import org.farkas.search.SearchedUnit;
import org.farkas.search.portfolio.Portfolio;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.LayoutBuilder;
import org.farkas.testcase.ShapeGuess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ForeignModelTest {
  @TempDir Path scratch;

  /** The objects of a stub are made during a run, so a query may lack their constraints. */
  @Test
  void aModelMayChooseAPointerThatAStubDoesNotHave() {
    SearchedUnit.of(
        scratch,
        "int *next(void); int unit(void) { return *next(); }",
        new BranchCriterion(),
        2_000,
        false,
        task -> {
          InputLayout layout =
              LayoutBuilder.build(
                  task.source(),
                  task.function(),
                  task.variables(),
                  task.options(),
                  ShapeGuess.FIRST);
          try (ConcolicMachine machine =
              new ConcolicMachine(task, layout, false, new SolverStatistics())) {
            Map<Term, BigInteger> selectors = new HashMap<>();
            for (int object = 0; object < 4; object++) {
              selectors.put(
                  machine.terms().variable("s" + object + ".0", 8, Term.VariableKind.INPUT),
                  BigInteger.valueOf(200));
            }

            ConcolicPath path = machine.run(new Assignment(selectors, Map.of()), task.budget());

            assertThat(path.end()).isPresent();
            assertThat(selectors.keySet()).anyMatch(each -> path.model().value(each).signum() == 0);
          }
          return new Portfolio(task, List.of(), 1).run();
        });
  }
}
