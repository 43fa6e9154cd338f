package org.farkas.cfg.linked;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.farkas.ir.Function;
import org.farkas.ir.Module;
import org.farkas.source.BuildDependence;
import org.farkas.source.CompilerChoices;
import org.jspecify.annotations.NullMarked;

/** Finds the functions of a linked program whose code has a {@link BuildDependence}. */
@NullMarked
public final class DependentFunctions {
  private DependentFunctions() {}

  /** They are found by their places, so lambdas and instances of templates count too. */
  public static CompilerChoices in(Module module, List<BuildDependence> dependences) {
    Map<String, String> reasons = new HashMap<>();
    for (BuildDependence each : dependences) {
      for (Function function : module.functions().values()) {
        if (!function.declaration() && each.includes(function.where())) {
          reasons.putIfAbsent(function.name(), each.cause().reason());
        }
      }
    }
    return new CompilerChoices(Set.of(), Set.of(), Set.of(), Set.of(), Set.of(), reasons);
  }
}
