package org.farkas.app.project.module;

import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.model.Mutant;
import org.farkas.source.SourceModel;
import org.farkas.trace.ExistingCoverage;
import org.jspecify.annotations.NullMarked;

/**
 * What library tests leave to the direct searches of a C file. Some functions are searched for
 * targets that these tests cover, because that leads to faults and surviving mutants. The suite
 * gets a test from such a search only if it covers an open target or kills a survivor.
 */
@NullMarked
final class LibraryGap {
  /** A function with so few targets is cheap to solve even if it takes arrays. */
  private static final int FEW_TARGETS = 20;

  /** The functions whose effects no library test shows. They need tests for all their targets. */
  final Set<String> unseen = new HashSet<>();

  /** The functions that are searched for all their targets. */
  final Set<String> searchedAgain = new HashSet<>();

  private final Set<Mutant> killedDirectly;

  /** The targets that are searched although they need no test. */
  private final Set<Target> covered;

  /** The mutants that direct tests are to kill. */
  private final Set<Mutant> mutants = new HashSet<>();

  /** Those of them that this run has seen survive. */
  private final Set<Mutant> survivors = new HashSet<>();

  /** The functions with targets that need a test, or with such mutants. */
  private final Set<String> needingTests = new HashSet<>();

  /**
   * Finds the gap.
   *
   * @param existing of the library tests and the project's own
   */
  LibraryGap(OpenModule module, LibraryCredit library, ExistingCoverage existing) {
    this.killedDirectly = library.kills().killedDirectly();
    SourceModel source = module.engine.source();
    LibraryKills kills = library.kills().in(module.functions);
    Ledger all = module.targets();
    Map<String, Long> sizes =
        all.without(existing, Set.copyOf(module.functions)).targets().stream()
            .collect(Collectors.groupingBy(Target::function, Collectors.counting()));
    sizes.forEach(
        (function, targets) -> {
          if (library.unseen().contains(function)) {
            unseen.add(function);
          }
          // A solver finds the overflows and divisions by zero that the library search misses.
          boolean ofNumbers =
              !module.helpers.isHelper(function)
                  && source
                      .function(function)
                      .orElseThrow()
                      .type()
                      .takesNumbers(/* orArrays= */ targets <= FEW_TARGETS);
          if (ofNumbers || unseen.contains(function) || kills.weaklyTested().contains(function)) {
            searchedAgain.add(function);
          }
        });
    Ledger gap = all.without(existing, unseen);
    this.covered = new HashSet<>(all.without(existing, searchedAgain).targets());
    gap.targets().forEach(covered::remove);
    gap.targets().forEach(it -> needingTests.add(it.function()));
    gap.pairs().forEach(it -> needingTests.add(source.decisions().get(it.decision()).function()));
    chooseMutants(module, kills, library.coverage().of(source).functions(source));
  }

  /**
   * In a function that library tests cover, only a mutant that is known to survive earns a test.
   *
   * @param executed the functions that the delivered library tests run; others have lost their
   *     tests, and so their kills, in the trial
   */
  private void chooseMutants(OpenModule module, LibraryKills kills, Set<String> executed) {
    Set<Mutant> killed = Set.copyOf(kills.killed());
    Set<Mutant> reached = Set.copyOf(kills.survivors());
    for (Mutant each : module.engine.source().mutants()) {
      Mutant key = LibraryKills.key(each, module.layout);
      if (killed.contains(key) && executed.contains(each.function())) {
        continue;
      }
      if (reached.contains(key)) {
        survivors.add(each);
      }
      if (reached.contains(key) || needingTests.contains(each.function())) {
        mutants.add(each);
      }
    }
    survivors.forEach(it -> needingTests.add(it.function()));
  }

  boolean covers(Target target) {
    return covered.contains(target);
  }

  boolean leaves(Mutant mutant) {
    return mutants.contains(mutant);
  }

  /** Whether a test that runs some of these functions can add anything to the library tests. */
  boolean needsTests(Set<String> functions) {
    return !Collections.disjoint(functions, needingTests);
  }

  /** Takes note of a mutant that a chosen direct test kills. */
  void kill(Mutant mutant, ProjectLayout layout) {
    if (survives(mutant)) {
      synchronized (killedDirectly) {
        killedDirectly.add(LibraryKills.key(mutant, layout));
      }
    }
  }

  boolean survives(Mutant mutant) {
    return survivors.contains(mutant);
  }
}
