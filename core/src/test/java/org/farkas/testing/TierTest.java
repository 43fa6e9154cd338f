package org.farkas.testing;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Which tier a test gets, and which runs include it. */
class TierTest {
  static class Plain {
    void plain() {}

    @InTier(Tier.ALL)
    void large() {}
  }

  @InTier(Tier.GATE)
  static class Fixture extends Plain {}

  static final class Extending extends Fixture {}

  @InTier(Tier.FAST)
  static final class Declaring extends Fixture {}

  private static Tier tierOf(Class<?> test, String method) throws NoSuchMethodException {
    return TierFilter.tierOf(test, Plain.class.getDeclaredMethod(method));
  }

  @Test
  void theNearestAnnotationGivesTheTier() throws Exception {
    assertThat(tierOf(Plain.class, "plain")).isEqualTo(Tier.FAST);
    assertThat(tierOf(Extending.class, "plain")).isEqualTo(Tier.GATE);
    assertThat(tierOf(Declaring.class, "plain")).isEqualTo(Tier.FAST);
    assertThat(tierOf(Declaring.class, "large")).isEqualTo(Tier.ALL);
  }

  @ParameterizedTest
  @EnumSource
  void exactlyOneOfTheTwoStepsOfCiHasEachTest(Tier test) {
    assertThat(TierFilter.runs(test, Tier.FAST, false))
        .isEqualTo(test == Tier.FAST)
        .isNotEqualTo(TierFilter.runs(test, Tier.GATE, true));
    assertThat(TierFilter.runs(test, Tier.GATE, false)).isTrue();
    assertThat(TierFilter.runs(test, Tier.ALL, false)).isTrue();
  }
}
