package org.farkas.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.base.Resources;
import org.farkas.criteria.BranchCriterion;
import org.farkas.criteria.Target;
import org.farkas.frontend.clang.Load;
import org.farkas.frontend.clang.Program;
import org.farkas.model.Assumption;
import org.farkas.proof.query.Hints;
import org.farkas.proof.query.Outcome;
import org.farkas.solve.smt.BitwuzlaTextSolver;
import org.farkas.testing.CompleteSolver;
import org.farkas.testing.CountedWork;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** The checker confirms exactly the claims of {@code claims.c} that are marked as infeasible. */
class ClaimCasesTest {
  @TestFactory
  Stream<DynamicTest> claim(@TempDir Path folder) {
    String text = Resources.text(getClass(), "claims.c");
    Program program = Load.program(folder, text, "-w");
    return Pattern.compile("(?m)^int (\\w+)\\(.*// (.*)")
        .matcher(text)
        .results()
        .map(it -> dynamicTest(it.group(1), () -> check(program, it.group(1), it.group(2))));
  }

  private static void check(Program program, String function, String verdict) {
    Target claimed =
        new BranchCriterion()
            .targets(program.source(), Set.of(function)).stream()
                .filter(each -> each.outcome().equals("true"))
                .toList()
                .getLast();
    Outcome outcome =
        new ProofCheck(
                CheckedUnits.of(program, function),
                new CompleteSolver(new BitwuzlaTextSolver()),
                CountedWork.HANG_GUARD_MILLIS)
            .check(
                List.of(claimed),
                List.of(new Hints(2, List.of())),
                EnumSet.allOf(Assumption.Kind.class));

    assertThat(CheckedUnits.finished(outcome).whyNot().isEmpty() ? "infeasible" : "reachable")
        .as("%s: %s", function, outcome.whyNot())
        .isEqualTo(verdict);
  }
}
