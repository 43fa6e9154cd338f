package org.farkas.proof;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.farkas.cfg.UncertainFloats;
import org.farkas.exec.library.LibraryModels;
import org.farkas.ir.Function;
import org.farkas.proof.query.Unit;
import org.jspecify.annotations.NullMarked;

/** Makes the proofs of a unit hold for the build's compiler and flags, not only for the IR. */
@NullMarked
public final class BuildCheck {
  private final Unit unit;
  private final List<Function> bodies;
  private final UncertainFloats floats;

  public BuildCheck(Unit unit) {
    this.unit = unit;
    this.bodies = unit.bodies();
    this.floats =
        new UncertainFloats(
            bodies.stream().filter(each -> !LibraryModels.owns(each.name())).toList(),
            unit.source().dataModel().floats());
  }

  /** Why no claim about the unit can hold for the build, if that is so. */
  Optional<String> obstacle() {
    return unit.source()
        .proofObstacle(bodies.stream().map(Function::name).collect(Collectors.toSet()));
  }

  /** The unit with any value in place of each result that may differ in the build. */
  Unit inAnyBuild() {
    return unit.with(floats.havocked(unit.module()));
  }

  /** Why a claim that holds for the IR may fail for the build, if there is such a reason. */
  public Optional<String> doubt() {
    return obstacle().or(this::floatDoubt);
  }

  /** Why a floating-point result may differ in the build, if one may. */
  public Optional<String> floatDoubt() {
    return floats.firstReason();
  }
}
