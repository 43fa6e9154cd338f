package org.farkas.app.coverage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.app.GeneratedFrom;
import org.farkas.app.delivery.InputsFile;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.base.SourceSpan;
import org.farkas.criteria.Criterion;
import org.farkas.frontend.clang.MeasuredSource;
import org.farkas.frontend.clang.driver.FlagPaths;
import org.farkas.frontend.clang.instrument.HitMarks;
import org.farkas.job.output.ResultFolders;
import org.farkas.model.Decision;
import org.farkas.model.DecisionModel;
import org.farkas.model.SwitchInfo;
import org.farkas.replay.store.StoredSuite;
import org.farkas.replay.store.SuiteStore;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.report.BoardTrace;
import org.farkas.report.TestOutcome;
import org.farkas.source.language.Language;
import org.farkas.trace.DecisionRow;
import org.farkas.trace.Observations;
import org.jspecify.annotations.NullMarked;

/** The source of a stored result, read again with the flags that made it. Not for threads. */
@NullMarked
final class Reference {
  private final MeasuredSource source;
  private final HitMarks hits;

  /** What to read. The results of the functions of one file have equal requests. */
  record Request(Path file, List<String> flags, Set<Decision.Kind> marks) {
    /**
     * The request for the result in a folder.
     *
     * @throws DiagnosticException if the folder lacks its inputs, or the source is gone
     */
    static Request of(Path results, Criterion criterion) {
      Path folder =
          ResultFolders.holding(results, InputsFile.PATH).stream().findFirst().orElse(results);
      StoredSuite inputs = SuiteStore.read(folder.resolve(InputsFile.PATH));
      GeneratedFrom origin = InputsFile.origin(inputs, folder);
      Path file =
          origin
              .find(inputs.file())
              .orElseThrow(
                  () ->
                      DiagnosticException.user(
                          "file-missing", "there is no file " + inputs.file(), ""));
      return new Request(file, origin.flags(inputs.flags()), criterion.onRequest());
    }

    /**
     * The request for a source of a library suite.
     *
     * @param tests the folder in which the paths of the build start
     */
    static Request of(Path tests, SuiteBuild build, SuiteBuild.Part source, Criterion criterion) {
      return new Request(
          ProjectFiles.real(tests.resolve(source.source())),
          FlagPaths.beneath(build.flagsOf(source), tests),
          criterion.onRequest());
    }

    /** Empty if the file has neither decisions nor marks. */
    Optional<Reference> read(Path scratch) throws IOException {
      return MeasuredSource.read(
              new MeasuredSource.Request(file, Language.C, flags, marks, _ -> true, false), scratch)
          .map(Reference::new);
    }
  }

  private Reference(MeasuredSource source) {
    this.source = source;
    this.hits = new HitMarks(source.model());
  }

  MeasuredSource source() {
    return source;
  }

  DecisionModel model() {
    return source.model();
  }

  Observations read(BitSet slots) {
    return hits.read(slots);
  }

  /**
   * Describes a difference. A decision has its step when it is complete, so the steps of a function
   * that one of its conditions calls come first. If only one side makes that call, both are
   * described by the decision.
   */
  BoardTrace.PathDifference describe(
      TestOutcome test, PathComparison.Differs differs, boolean sameOutcomes) {
    List<BoardTrace.Step> host = differs.host().stream().map(this::step).toList();
    List<BoardTrace.Step> board = differs.board().stream().map(this::step).toList();
    BoardTrace.Step onHost = host.getFirst();
    BoardTrace.Step onBoard = board.getFirst();
    if (isCompound(differs.board().getFirst())) {
      onHost = otherOutcome(onBoard, host).orElse(onHost);
    }
    if (!onHost.samePlace(onBoard) && isCompound(differs.host().getFirst())) {
      onBoard = otherOutcome(onHost, board).orElse(onBoard);
    }
    return new BoardTrace.PathDifference(
        test.number(), test.title(), differs.equalSteps(), onHost, onBoard, sameOutcomes);
  }

  private static Optional<BoardTrace.Step> otherOutcome(
      BoardTrace.Step step, List<BoardTrace.Step> path) {
    return path.stream().filter(step::samePlace).findFirst().filter(each -> !each.equals(step));
  }

  private boolean isCompound(int slot) {
    return shownBy(slot).rows().stream().anyMatch(row -> row.values().size() > 1);
  }

  private Observations shownBy(int slot) {
    BitSet one = new BitSet();
    if (slot >= 0) {
      one.set(slot);
    }
    return hits.read(one);
  }

  private BoardTrace.Step step(int slot) {
    Observations shown = shownBy(slot);
    return Stream.concat(
            shown.rows().stream().map(this::step), shown.selections().stream().map(this::step))
        .findFirst()
        .orElse(BoardTrace.Step.END);
  }

  private BoardTrace.Step step(DecisionRow row) {
    Decision decision = model().decisions().get(row.decision());
    String outcome =
        switch (decision.kind()) {
          case ENTRY -> "entered";
          case STATEMENT -> "executed";
          default -> row.outcome() + (row.values().size() > 1 ? " (" + row.pattern() + ")" : "");
        };
    return step(decision.where(), decision.text(), outcome);
  }

  private BoardTrace.Step step(Observations.SwitchSelection selection) {
    SwitchInfo choice = model().switches().get(selection.switchId());
    String label = choice.cases().get(selection.caseIndex()).text();
    return step(choice.where(), "switch (" + choice.text() + ")", label);
  }

  private static BoardTrace.Step step(SourceSpan where, String text, String outcome) {
    return new BoardTrace.Step(
        ProjectFiles.name(Path.of(where.file())), where.line(), where.column(), text, outcome);
  }
}
