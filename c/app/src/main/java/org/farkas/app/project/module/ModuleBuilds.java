package org.farkas.app.project.module;

import java.util.List;
import java.util.Set;
import org.farkas.app.c.ClangEngine;
import org.farkas.job.project.SearchTime;
import org.farkas.source.Language.Trait;
import org.jspecify.annotations.NullMarked;

/** Decides which programs of a module are built ahead of its searches, and builds them. */
@NullMarked
final class ModuleBuilds {
  /** The mutants of a C++ module may take this fraction of a total budget to build. */
  private static final int MUTANTS_DIVISOR = 10;

  /** They may always take so long. */
  private static final long LEAST_MUTANTS_MILLIS = 3_000;

  private final OpenModule module;
  private final SearchTime time;
  private final String file;

  ModuleBuilds(OpenModule module, SearchTime time) {
    this.module = module;
    this.time = time;
    this.file = module.paths.file().toString();
  }

  /** Builds what stored tests need. Without any, the searches are due, so their builds join in. */
  void makeFirst(long weight) {
    if (module.has(Trait.SLOW_BUILDS)) {
      module.status("compiling");
      // Stored tests may be in the suite only for the mutants that they kill.
      if (!module.hasStoredResults()) {
        time.shareOf(weight).ifPresent(this::limitMutants);
        makeForSearches();
      }
    }
    time.forEach(List.of(module.engine), ClangEngine::prepare);
  }

  /** Builds what the searches of a C++ module will probably need. */
  void makeForSearches() {
    if (module.hasManyConditions()) {

      time.forEach(module.engine.builds(module.progress(file)), Runnable::run);
    }
  }

  private void limitMutants(long coreMillis) {
    long allowed = Math.max(LEAST_MUTANTS_MILLIS, coreMillis / MUTANTS_DIVISOR);
    if (module.ledger(Set.copyOf(module.functions)).mutants().isEmpty()
        && module.engine.omitsMutantsBeyond(allowed)) {
      module.user.note(
          file + ": --total-budget is too short to compile mutants, so the tests may be weaker");
    }
  }
}
