package org.farkas.app.project.module;

import java.util.List;
import java.util.Set;
import org.farkas.app.c.ClangEngine;
import org.farkas.job.queue.QueuedFile;
import org.farkas.job.queue.Rank;
import org.farkas.schedule.Progress;
import org.jspecify.annotations.NullMarked;

/** Builds the programs of a module when they are needed, outside the budgets of its functions. */
@NullMarked
record ModuleBuilds(OpenModule module, QueuedFile time) {
  /** The mutants may always take so long to build. */
  private static final long LEAST_MUTANTS_MILLIS = 3_000;

  /** Builds what stored tests need. Without any, the searches are due, so their builds join in. */
  void makeFirst(boolean committed) {
    module.status(time, "compiling");
    if (!committed && !module.hasStoredResults()) {
      makeForSearches();
    }
    if (!committed) {
      time.forEach(Rank.COMPILING, List.of(module.engine), ClangEngine::prepare);
    }
  }

  /** Builds what the sweeps need. */
  void makeForSearches() {
    if (module.isLarge()) {
      time.forEach(Rank.COMPILING, module.engine.builds(), Runnable::run);
    }
  }

  /**
   * Builds the mutants, unless that would take half of the time for strengthening.
   *
   * @param part of the time for polishing
   */
  void makeMutants(double part) {
    time.forEach(
        Rank.POLISHING,
        List.of(module.engine),
        engine -> {
          long millis = time.polishingMillis(part);

          boolean optional = module.ledger(Set.copyOf(module.functions)).mutants().isEmpty();
          long most = Math.max(LEAST_MUTANTS_MILLIS, millis / 2);
          Progress progress = module.progress(module.paths.file().toString());
          if ((optional && engine.omitsMutantsBeyond(most))
              || (millis > 0
                  && !engine.buildMutants(
                      time.untilDeliveries().filter(_ -> optional), progress))) {
            module.user.note(
                "--total-budget is too short to compile the mutants of some files, so their tests"
                    + " may be weaker");
          }
        });
  }
}
