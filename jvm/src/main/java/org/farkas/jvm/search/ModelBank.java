package org.farkas.jvm.search;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.base.Budget;
import org.farkas.evolve.fitness.Branch;
import org.farkas.jvm.classes.Goal;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.jvm.relaxed.Parameter;
import org.farkas.jvm.relaxed.RelaxedMethod;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Sequence;
import org.jspecify.annotations.NullMarked;

/** The relaxed models of a unit's methods, by goal. Each is built when it is first needed. */
@NullMarked
final class ModelBank {
  private final Catalog catalog;
  private final Goals goals;
  private final Budget budget;
  private final Map<MethodFacts, RelaxedMethod> models = new HashMap<>();
  private final Map<Integer, List<Parameter>> solvable = new HashMap<>();
  private final Map<Integer, Branch> hardness = new HashMap<>();

  ModelBank(Catalog catalog, Goals goals, Budget budget) {
    this.catalog = catalog;
    this.goals = goals;
    this.budget = budget;
  }

  RelaxedMethod model(int goal) {
    return models.computeIfAbsent(
        goals.method(goal), method -> RelaxedMethod.of(method.code(), budget));
  }

  /** The edges of a goal that is a branch; none for other goals. */
  List<Integer> edges(int goal) {
    return goals.ofUnit(goal).filter(Goal::isBranch).map(Goal::edges).orElse(List.of());
  }

  /** The parameters that decide a branch, if tests can call its method directly. */
  List<Parameter> solvable(int goal) {
    return solvable.computeIfAbsent(
        goal,
        _ -> {
          MethodFacts method = goals.method(goal);
          boolean accessible =
              catalog.entryPoints().nearest(method).stream()
                  .anyMatch(each -> DirectCall.calls(catalog, each, method));
          return accessible && !edges(goal).isEmpty()
              ? model(goal).influencing(edges(goal))
              : List.of();
        });
  }

  /** A test's last call of the method of a goal. */
  Optional<DirectCall> lastCall(Sequence test, int goal) {
    return DirectCall.last(catalog, test, goals.method(goal));
  }

  Branch hardness(int goal) {
    return hardness.computeIfAbsent(goal, _ -> model(goal).hardness(edges(goal), budget));
  }
}
