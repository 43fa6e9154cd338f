package org.farkas.app.jvm.existing;

import java.util.BitSet;
import java.util.function.Supplier;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.Ledger;
import org.farkas.jvm.classes.ClassModel;
import org.farkas.jvm.generate.TestSeeds;
import org.farkas.trace.ExistingCoverage;
import org.jspecify.annotations.NullMarked;

/**
 * What the project's own tests leave of a class.
 *
 * @param goals the numbers of the targets that they miss
 * @param onlyMeasured whether the run generates no tests
 */
@NullMarked
public record ClassGap(
    ExistingCoverage coverage, BitSet goals, TestSeeds seeds, boolean onlyMeasured) {
  /** Finds the gap, and asks for the seeds if there is something to search for. */
  public static ClassGap of(
      ClassModel model,
      Criterion criterion,
      ExistingCoverage coverage,
      Supplier<TestSeeds> fromTests,
      boolean onlyMeasured) {

    BitSet goals =
        model.goalsOf(
            Ledger.of(model, criterion, model.functionNames()).without(coverage).targets());
    TestSeeds seeds = goals.isEmpty() || onlyMeasured ? TestSeeds.NONE : fromTests.get();
    return new ClassGap(coverage, goals, seeds, onlyMeasured);
  }

  public boolean needsSearch() {
    return !goals.isEmpty() && !onlyMeasured;
  }

  /** All that a suite for the gap depends on. The names of the tests only change the result. */
  public String fingerprint() {
    return goals + seeds.fingerprint();
  }
}
