package org.farkas.strategy.allpaths;

import java.util.ArrayList;
import java.util.List;
import org.farkas.model.Assumption;
import org.farkas.model.AssumptionTemplate;
import org.farkas.search.UnitTask;
import org.farkas.search.assume.VerdictAssumptions;

/** What the claim rests on that there are no other paths. */
final class PathAssumptions {
  private PathAssumptions() {}

  /** What every verdict of the unit takes for granted, and what the user said of these paths. */
  static List<Assumption> of(UnitTask task, AllPathsOptions options) {
    List<Assumption> result = new ArrayList<>(VerdictAssumptions.of(task));
    if (options.sharing() == AllPathsOptions.Sharing.FORBIDDEN) {
      result.add(AssumptionTemplate.NO_ALIASES.of());
    }
    return result;
  }
}
