package org.farkas.proof;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.farkas.criteria.BranchCriterion;
import org.farkas.criteria.Target;
import org.farkas.frontend.clang.Load;
import org.farkas.frontend.clang.Program;
import org.farkas.model.AssumptionTemplate;
import org.farkas.proof.query.Outcome;
import org.farkas.solve.smt.BitwuzlaTextSolver;
import org.farkas.testing.CompleteSolver;
import org.farkas.testing.CountedWork;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each last condition is never true in clang's IR. The checker confirms that only for the build.
 */
class BuildCheckTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '@',
      quoteCharacter = '\'',
      textBlock =
          """
          -O0 @ int f(int k) { return (__builtin_constant_p(k) & 1) == (k | 1) ? 1 : 0; } @ __builtin_constant_p
          -O0 @ int f(int k) { return __builtin_constant_p(3) + (k & 1) == 0 ? 1 : 0; } @
          -mfma @ int f(double x) { return x == 0.1 && x * 10 - 1 != 0 ? 1 : 0; } @ fuse
          -march=x86-64-v3 @ int f(double x) { double p = x * 10; return x == 0.1 && 1 - p != 0 ? 1 : 0; } @ fuse
          -march=x86-64-v2 @ int f(double x) { return x == 0.1 && x * 10 - 1 != 0 ? 1 : 0; } @
          -mfma @ int f(double x) { return x == 0.5 && (x + 1) * 2 != 3 ? 1 : 0; } @
          -m32 @ int f(float x) { return x == 1 && x + 1e-10f != 1 ? 1 : 0; } @ excess precision
          -m32 @ int f(double x) { return x > 1 && x < 0.5 ? 1 : 0; } @
          -O0 @ static int v __attribute__((noinit)); int f(int k) { return (v & 0) > (k & 1) ? 1 : 0; } @ noinit
          -O0 @ __attribute__((noipa, no_such_thing)) int f(int k) { return (k & 1) > 1 ? 1 : 0; } @
          -O0 @ __attribute__((target("fma"))) int f(double x) { return x == 0.1 && x * 10 - 1 != 0 ? 1 : 0; } @ target
          -O0 @ struct s { unsigned long b : 40; }; int f(struct s v) { return v.b + 1 == 0 ? 1 : 0; } @ bit-field
          -O0 @ int n; int up(void) { return ++n; } int f(void) { n = 0; return n + up() == 2 ? 1 : 0; } @ order
          -O0 @ int n, m; int up(void) { return ++n; } int f(void) { n = m = 0; return m + up() == 2 ? 1 : 0; } @
          -mcpu=cortex-m3 @ int f(unsigned k) { return _Generic(k, unsigned: 0, default: 1) > (k & 1) ? 1 : 0; } @ _Generic
          """)
  void aClaimHoldsOnlyIfTheBuildAgrees(String flag, String text, String construct) {
    Program program = Load.program(folder, text + "\n", "-w", flag);
    Target claimed =
        new BranchCriterion()
            .targets(program.source(), Set.of("f")).stream()
                .filter(each -> each.outcome().equals("true"))
                .toList()
                .getLast();

    Outcome outcome =
        new ProofCheck(
                CheckedUnits.of(program, "f"),
                new CompleteSolver(new BitwuzlaTextSolver()),
                CountedWork.HANG_GUARD_MILLIS)
            .check(
                List.of(claimed),
                ProofCheck.NO_FACTS,
                List.of(
                    AssumptionTemplate.NO_UNDEFINED_BEHAVIOUR.of(),
                    AssumptionTemplate.EVALUATION_ORDER.of()));

    if (construct == null) {
      assertThat(outcome.whyNot()).isEmpty();
    } else {
      assertThat(outcome.whyNot().get(claimed.id())).contains(construct, ".c:1");
    }
  }
}
