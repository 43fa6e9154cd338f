package org.farkas.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.farkas.trace.TraceSketch.trace;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.farkas.base.Budget;
import org.farkas.criteria.BranchCriterion;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.Scope;
import org.farkas.criteria.SuitePlan;
import org.farkas.job.output.OutputFile;
import org.farkas.job.project.UnitProject;
import org.farkas.model.Decision;
import org.farkas.model.DecisionModel;
import org.farkas.model.RunEnd;
import org.farkas.report.Report;
import org.farkas.report.SearchResult;
import org.farkas.report.json.ResultReader;
import org.farkas.trace.SourceSketch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Another language needs only a {@link Subject}. */
class SubjectTest {
  @TempDir Path out;

  private record Options(Path out) implements JobOptions {
    @Override
    public Path file() {
      return Path.of("Account.toy");
    }

    @Override
    public Scope scope() {
      return Scope.FUNCTION;
    }

    @Override
    public Criterion criterion() {
      return new BranchCriterion();
    }

    @Override
    public Work work() {
      return Work.ofMillis(1);
    }

    @Override
    public boolean force() {
      return false;
    }
  }

  /** Its search finds three tests, of which the first two cover the same branch. */
  private record ToySubject(DecisionModel model, JobOptions options) implements Subject {
    @Override
    public Collection<String> callees(String function) {
      return List.of();
    }

    @Override
    public JobOptions options(String function) {
      return options;
    }

    @Override
    public UnitOutcome search(Unit unit) {
      List<SearchResult.Test> tests = new ArrayList<>();
      for (String words : List.of("c0+", "c0+", "c0-")) {
        int number = tests.size();
        unit.ledger().credit(number, trace(words));
        SearchResult.Run run =
            new SearchResult.Run(LinkedHashMap::new, 1, false, RunEnd.Kind.RETURNED);
        tests.add(new SearchResult.Test(number, run, Optional.empty(), 10 - number, false));
      }
      return new ToyOutcome(
          unit,
          new SearchResult(
              tests,
              List.of(),
              List.of(),
              List.of(),
              Map.of(),
              Optional.empty(),
              new Report.Effort(0, 0, 0, 0, 0, 0, Optional.empty())));
    }
  }

  private record ToyOutcome(Subject.Unit unit, SearchResult found) implements UnitOutcome {
    @Override
    public SuitePlan plan() {
      return found.plan(unit.ledger(), unit.decisions(), Set.of(), Map.of(), Optional.empty());
    }

    @Override
    public Report.Header header() {
      return new Report.Header(
          "1",
          "toy",
          "Account.toy",
          "",
          "f",
          "branch",
          "script",
          1,
          Optional.empty(),
          1,
          0,
          Optional.empty(),
          Optional.empty(),
          Map.of());
    }

    @Override
    public Delivered deliver(SuitePlan plan) {
      String numbers = plan.tests().stream().map(SuitePlan.PlannedTest::test).toList().toString();
      return new Delivered(
          List.of(OutputFile.text("suite.toy", numbers, true)), Map.of(), Optional.empty());
    }
  }

  @Test
  void theSharedPipelineMinimisesDeliversAndReports() {
    Options options = new Options(out);
    DecisionModel model =
        new SourceSketch()
            .function("f", "Account.toy", false, false)
            .decision("a", "f", Decision.Kind.IF, false)
            .build();
    RecordingUser user = new RecordingUser();

    UnitFolder unit = new UnitFolder(new ToySubject(model, options), "f", user);
    ExitStatus status =
        UnitProject.run(List.of(unit), UnitRuns.options(out, 1), user, Budget.ofMillis(60_000))
            .status();

    assertThat(status).isEqualTo(ExitStatus.DECIDED);
    assertThat(out.resolve("f/suite.toy")).hasContent("[1, 2]");
    assertThat(user.reports.getFirst().totals().covered()).isEqualTo(2);
    assertThat(ResultReader.read(out.resolve("f")).orElseThrow().language()).isEqualTo("toy");
    assertThat(user.written)
        .map(path -> path.getFileName().toString())
        .containsExactly("suite.toy", "result.json");
  }
}
