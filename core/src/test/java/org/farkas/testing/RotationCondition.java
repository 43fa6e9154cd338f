package org.farkas.testing;

import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.engine.UniqueId;

/**
 * Skips the tests and cases whose {@link Rotation} does not have the seed of this run, and the
 * {@link PassedTests}.
 */
final class RotationCondition implements ExecutionCondition {
  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    if (context.getTestMethod().isPresent()
        && PassedTests.EARLIER.contains(context.getUniqueId())) {
      return ConditionEvaluationResult.disabled("passed before the run was stopped");
    }
    Class<?> test = context.getRequiredTestClass();
    return context
        .getTestMethod()
        .map(method -> Rotation.of(test, method, UniqueId.parse(context.getUniqueId())))
        .orElseGet(() -> Rotation.of(test))
        .filter(each -> !runs(each, Tier.selected(), TierFilter.testsAreNamed(), Rotation.seed()))
        .map(_ -> ConditionEvaluationResult.disabled("not with this seed; ./test --all runs it"))
        .orElse(ConditionEvaluationResult.enabled("runs with this seed"));
  }

  /** A test that is named runs whatever its tier, but is still sampled. */
  static boolean runs(Rotation test, Tier selected, boolean named, long seed) {
    return selected == Tier.ALL || (named && test.tier() == Tier.ALL) || test.runsWith(seed);
  }
}
