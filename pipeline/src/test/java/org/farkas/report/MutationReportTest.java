package org.farkas.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.farkas.base.SourceSpan;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.SuitePlan;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.criteria.catalog.MutationCriterion;
import org.farkas.criteria.mutants.MutantRun;
import org.farkas.model.Condition;
import org.farkas.model.Decision;
import org.farkas.model.DecisionModel;
import org.farkas.model.Mutant;
import org.farkas.model.OpenReason;
import org.farkas.model.RunEnd;
import org.farkas.model.SourceFunction;
import org.farkas.model.SwitchInfo;
import org.junit.jupiter.api.Test;

class MutationReportTest {
  private static final Mutant MUTANT =
      new Mutant(0, "f", Mutant.Kind.RELATIONAL, new SourceSpan("f.c", 1, 1), "a < b", "a <= b");
  private static final Verdict PROOF = new Verdict.Infeasible("exhaustion-1", List.of());
  private static final Verdict PASSED = new Verdict.Covered(new TreeSet<>(Set.of(0)));

  private record Model(
      Path file,
      List<SourceFunction> functions,
      List<Decision> decisions,
      List<Condition> conditions,
      List<SwitchInfo> switches,
      List<Mutant> mutants)
      implements DecisionModel {
    @Override
    public Optional<SourceFunction> function(String name) {
      return Optional.empty();
    }
  }

  /** The report of a suite with the test {@code kept}, from which {@code dropped} was left out. */
  private static Report report(Verdict probe, MutantRun run) {
    Model model =
        new Model(Path.of("f.c"), List.of(), List.of(), List.of(), List.of(), List.of(MUTANT));
    Report.Effort effort = new Report.Effort(0, 0, 0, 0, 0, 0, Optional.empty());
    Report searched =
        new Report(
            new Report.Header(
                "1",
                "c",
                "f.c",
                "",
                "f",
                "mutation",
                "",
                1,
                Optional.empty(),
                1,
                0,
                Optional.empty(),
                Optional.empty(),
                Map.of()),
            false,
            List.of(
                new Report.Item(
                    "m0",
                    "",
                    "f",
                    Target.Kind.MUTANT,
                    MUTANT.where(),
                    "a < b",
                    "differs",
                    probe,
                    List.of(),
                    false,
                    List.of(),
                    Optional.empty(),
                    Optional.empty(),
                    false)),
            List.of(),
            List.of(),
            List.of(
                test("kept", Optional.empty()),
                test("dropped", Optional.of(new Remark.LeftOut("")))),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            Map.of(),
            false,
            List.of(),
            effort);
    SuitePlan plan =
        new SuitePlan(
            List.of(
                new SuitePlan.PlannedTest(0, "kept", List.of(), true),
                new SuitePlan.PlannedTest(1, "dropped", List.of(), true)),
            List.of(),
            false);
    return MutationReport.of(
        searched,
        Ledger.of(model, new MutationCriterion(), Set.of("f")),
        plan,
        Map.of(0, run),
        effort);
  }

  private static Report.TestEntry test(String name, Optional<Remark> remark) {
    return new Report.TestEntry(
        name,
        1,
        new LinkedHashMap<>(),
        RunEnd.Kind.RETURNED,
        List.of("m0"),
        true,
        Optional.empty(),
        remark,
        Optional.empty(),
        false,
        false);
  }

  @Test
  void aKillWithdrawsTheProofAndIsReported() {
    assertThat(report(PROOF, new MutantRun.Survived()).totals())
        .isEqualTo(new Totals(1, 0, 1, 0, 0, 0));

    Report report = report(PROOF, new MutantRun.Killed(Set.of("kept")));

    assertThat(report.totals()).isEqualTo(new Totals(1, 1, 0, 0, 0, 0));
    assertThat(report.replayMismatches()).singleElement().asString().contains("proof is withdrawn");
    assertThat(report.hints()).hasSize(1);
  }

  @Test
  void neitherAPassedProbeNorATestOutsideTheSuiteKills() {
    for (MutantRun run :
        List.of(new MutantRun.Survived(), new MutantRun.Killed(Set.of("dropped")))) {
      Report report = report(PASSED, run);

      assertThat(((Verdict.Open) report.items().getFirst().verdict()).kind())
          .isEqualTo(OpenReason.Kind.SURVIVED);
      assertThat(report.tests()).allMatch(test -> test.covers().isEmpty());
    }
  }
}
