package org.farkas.app.project.module;

import java.util.List;
import java.util.Optional;
import org.farkas.job.output.OutputFile;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.report.ModuleReport;
import org.jspecify.annotations.NullMarked;

/** What the committed suite of a module says about the current source. */
@NullMarked
public interface SuiteJudge {
  /** For a module without a suite, or with one that has passed. */
  SuiteJudge PASSED =
      new SuiteJudge() {
        @Override
        public boolean hasPassed() {
          return true;
        }

        @Override
        public List<ModuleReport.Change> changes(List<OutputFile> files, Optional<SuiteBuild> of) {
          return List.of();
        }
      };

  /** Whether it is known before the search that there are no {@link #changes}. */
  boolean hasPassed();

  /** The objections to replacing the committed suite with a new one, given with its build. */
  List<ModuleReport.Change> changes(List<OutputFile> files, Optional<SuiteBuild> build);
}
