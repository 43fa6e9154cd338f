package org.farkas.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.farkas.app.SourceRequest;
import org.farkas.app.UnitEngine;
import org.farkas.app.c.ClangEngine;
import org.farkas.criteria.Target;
import org.farkas.criteria.catalog.Criteria;
import org.farkas.model.Assumption;
import org.farkas.proof.query.Hints;
import org.farkas.proof.query.Outcome;
import org.farkas.proof.query.Unit;
import org.farkas.proof.walk.Attempt;
import org.farkas.solve.smt.BitwuzlaTextSolver;
import org.farkas.testcase.ShapeOptions;
import org.farkas.testing.CompleteSolver;
import org.farkas.testing.CountedWork;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Given a claim about every branch, the checker's single paths confirm exactly the true ones. */
@InTier(Tier.GATE)
class CppCheckerTest {
  private static final String TEXT =
      """
      #include <new>
      #include <vector>
      struct A { virtual ~A() {} virtual int id() const { return 1; } };
      struct B { int code = 0; };
      struct C : A, B { int id() const override { return 2; } };
      int unit(unsigned char x) {
        int n = 0;
        try {
          A a;
          C c;
          c.code = x;
          A *p = x & 1 ? &c : &a;
          if (p->id() == 2) n++;
          if (p->id() == 3) n++;
          if (x == 5) throw c;
          std::vector<int> sized(x & 3);
          if (x == 2) sized[1] = 9;
          for (int each : sized) { if (each == 9) n++; if (each == 8) n++; }
          std::vector<char> large(x == 200 ? 300 : 1, 0);
          if (large.size() == 300) n++;
        } catch (const B &e) {
          if (e.code != 5) n++;
        } catch (const std::bad_alloc &) {
          if (x == 77) n++;
        }
        return n;
      }
      """;

  @TempDir Path folder;

  @Test
  void onlyUnreachableBranchesAreConfirmed() throws IOException {
    Path file = Files.writeString(folder.resolve("unit.cpp"), TEXT);
    try (UnitEngine engine =
        ClangEngine.open(new SourceRequest(file, List.of(), Set.of(), false, true))) {
      List<Target> targets =
          Criteria.named("branch").orElseThrow().targets(engine.source(), Set.of("unit"));
      Unit unit = engine.checkable("unit", ShapeOptions.DEFAULT, Optional.empty());
      Outcome outcome =
          new Attempt(
                  unit,
                  new CompleteSolver(new BitwuzlaTextSolver()),
                  new Hints(1, List.of()),
                  EnumSet.allOf(Assumption.Kind.class))
              .runByPaths(targets, CountedWork.HANG_GUARD_MILLIS);
      assertThat(targets)
          .filteredOn(each -> !outcome.whyNot().containsKey(each.id()))
          .map(each -> each.text() + " " + each.outcome())
          .containsExactlyInAnyOrder("p->id() == 3 true", "each == 8 true", "e.code != 5 true");
    }
  }
}
