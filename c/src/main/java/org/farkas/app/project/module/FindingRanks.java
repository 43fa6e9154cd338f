package org.farkas.app.project.module;

import java.util.stream.IntStream;
import org.farkas.app.generate.InputListing;
import org.farkas.report.InputValue;
import org.farkas.report.ModuleReport;
import org.farkas.search.Finding;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.jspecify.annotations.NullMarked;

/**
 * Ranks a finding by what its inputs need. They are simplified, so a value that is not zero
 * matters.
 */
@NullMarked
final class FindingRanks {
  /** Numbers from this magnitude on are extreme. */
  private static final double EXTREME = 1 << 24;

  private FindingRanks() {}

  /**
   * The rank.
   *
   * @param helper whether the test calls a static helper directly, with arguments that its callers
   *     may never pass
   */
  static ModuleReport.Rank of(Finding finding, boolean helper) {
    InputVector inputs = finding.inputs();
    if (InputListing.of(inputs).values().stream().anyMatch(FindingRanks::isExtreme)) {
      return ModuleReport.Rank.EXTREME;
    }
    int own = inputs.layout().objects().size();
    if (IntStream.range(own, inputs.objectCount())
        .anyMatch(id -> !isZero(inputs.values().get(id)))) {
      return ModuleReport.Rank.STUB;
    }
    if (helper) {
      return ModuleReport.Rank.HELPER;
    }
    boolean state =
        IntStream.range(0, own)
            .filter(id -> inputs.object(id).origin() instanceof InputObject.Global)
            .anyMatch(id -> !isZero(inputs.values().get(id)));
    return state ? ModuleReport.Rank.STATE : ModuleReport.Rank.FAULT;
  }

  private static boolean isExtreme(InputValue value) {
    return switch (value) {
      case InputValue.Whole whole -> Math.abs(whole.value().doubleValue()) >= EXTREME;
      case InputValue.Real real -> !(Math.abs(real.value()) < EXTREME);
      case InputValue.Text _, InputValue.Word _ -> false;
    };
  }

  private static boolean isZero(ObjectValue value) {
    return IntStream.range(0, value.sizeBytes()).allMatch(i -> value.byteAt(i) == 0);
  }
}
