package org.farkas.testing;

import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.engine.UniqueId;

/** Skips the cases of a {@link Sampled} test that are not in the sample. */
final class SampleCondition implements ExecutionCondition {
  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    UniqueId.Segment last = UniqueId.parse(context.getUniqueId()).getLastSegment();
    if (!last.getType().equals("test-template-invocation")) {
      return ConditionEvaluationResult.enabled("not a case");
    }
    int number = Integer.parseInt(last.getValue().substring("#".length()));
    int every = context.getRequiredTestMethod().getAnnotation(Sampled.class).every();
    return runs(number, every, Tier.selected())
        ? ConditionEvaluationResult.enabled("in the sample")
        : ConditionEvaluationResult.disabled("not in the sample; ./test --all runs it");
  }

  /** Returns whether a tier runs the case with this number, counted from 1. */
  static boolean runs(int number, int every, Tier tier) {
    return tier == Tier.ALL || (number - 1) % every == 0;
  }
}
