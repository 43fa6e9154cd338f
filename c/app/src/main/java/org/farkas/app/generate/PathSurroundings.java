package org.farkas.app.generate;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.farkas.app.CheckedProgram;
import org.farkas.app.GenerateOptions;
import org.farkas.model.NamedAssumption;
import org.farkas.model.OpenReason;
import org.farkas.proof.BuildCheck;
import org.farkas.proof.SurroundingsCheck;
import org.farkas.proof.query.Unit;
import org.farkas.strategy.allpaths.PathsFound;
import org.jspecify.annotations.NullMarked;

/**
 * Paths are enumerated in the surroundings that a test can set up, and no checker confirms their
 * infeasible prefixes. So the list is complete only if the user accepts every assumption that can
 * matter to the unit.
 */
@NullMarked
final class PathSurroundings {
  /** {@code no-interrupts} implies the first. The sizes of arrays define the inputs of paths. */
  private static final Set<NamedAssumption.Name> NOT_ASKED =
      Set.of(NamedAssumption.Name.STABLE_VOLATILE, NamedAssumption.Name.DECLARED_ARRAYS);

  private PathSurroundings() {}

  static PathsFound checked(
      PathsFound found, CheckedProgram engine, String function, GenerateOptions options) {
    if (found.infeasible() == 0) {
      return found;
    }
    Unit unit = engine.checkable(function, options.shapes(), options.precondition());
    Optional<String> doubt = new BuildCheck(unit).floatDoubt();
    if (doubt.isPresent()) {
      return found.withDoubt("some paths are impossible on this machine, but " + doubt.get());
    }
    List<NamedAssumption> missing =
        new SurroundingsCheck(unit)
            .candidates().stream()
                .filter(each -> !NOT_ASKED.contains(each.name()))
                .filter(each -> options.contract().assumed().reason(each).isEmpty())
                .toList();
    return missing.isEmpty()
        ? found
        : found.withDoubt(
            "the infeasible prefixes may be "
                + new OpenReason.Conditional(missing, List.of()).text());
  }
}
