package org.farkas.testing;

import java.lang.reflect.Method;
import java.util.Optional;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

/**
 * Leaves out the tests that are not in the selected {@link Tier}, or that passed before the run was
 * stopped. JUnit loads it as a service.
 */
public final class TierFilter implements PostDiscoveryFilter {
  @Override
  public FilterResult apply(TestDescriptor test) {
    // Some tests run generated suites with a launcher of their own.
    if (testsAreNamed()
        || !(test.getSource().orElse(null) instanceof MethodSource source)
        || !source.getClassName().startsWith("org.farkas.")) {
      return FilterResult.included("not selected by tier");
    }
    Tier tier = tierOf(source.getJavaClass(), source.getJavaMethod());
    return FilterResult.includedIf(
        runs(tier, Tier.selected(), Boolean.getBoolean("farkas.tier.rest"))
            && !PassedTests.EARLIER.contains(test.getUniqueId().toString()));
  }

  /**
   * {@link RotationCondition} then chooses the gate's share of the last tier.
   *
   * @param rest whether the first tier has run already
   */
  static boolean runs(Tier test, Tier selected, boolean rest) {
    return test == Tier.FAST ? !rest : selected != Tier.FAST;
  }

  /** Returns whether {@code -Dtest} names the tests of this run. */
  static boolean testsAreNamed() {
    return Boolean.getBoolean("farkas.tier.anyTest");
  }

  static Tier tierOf(Class<?> test, Method method) {
    return Optional.ofNullable(method.getAnnotation(InTier.class))
        .or(() -> Optional.ofNullable(test.getAnnotation(InTier.class)))
        .map(InTier::value)
        .orElse(Tier.FAST);
  }
}
