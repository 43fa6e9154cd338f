package org.farkas.testing;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Which tier a test gets. */
@InTier(Tier.FAST)
class TierTest {
  @Test
  void aTestWithoutFixturesIsFast() {
    assertThat(TierFilter.tierOf(Tier.class)).isEqualTo(Tier.FAST);
  }

  @Test
  void aTestGetsTheTierOfItsBaseClass() {
    assertThat(TierFilter.tierOf(Extending.class)).isEqualTo(Tier.GATE);
  }

  @Test
  void aTestGetsTheTierOfAFixtureThatItCallsThroughAHelper() {
    assertThat(TierFilter.tierOf(Calling.class)).isEqualTo(Tier.GATE);
  }

  @Test
  void aTestThatStartsAProcessIsNotFast() {
    assertThat(TierFilter.tierOf(Starting.class)).isEqualTo(Tier.GATE);
  }

  @Test
  void theTierOfAMethodComesBeforeThatOfItsClassAndThatBeforeThoseOfFixtures() throws Exception {
    assertThat(TierFilter.tierOf(Declaring.class, Declaring.class.getDeclaredMethod("plain")))
        .isEqualTo(Tier.FAST);
    assertThat(TierFilter.tierOf(Declaring.class, Declaring.class.getDeclaredMethod("large")))
        .isEqualTo(Tier.ALL);
  }
}

// These are not nested: a nested class refers to all its siblings through the outer class.

@InTier(Tier.GATE)
class GateFixture {
  static void use() {}
}

final class Extending extends GateFixture {}

final class Helper {
  private Helper() {}

  static void help() {
    GateFixture.use();
  }
}

final class Calling {
  void test() {
    Helper.help();
  }
}

final class Starting {
  ProcessBuilder test() {
    return new ProcessBuilder("cc");
  }
}

@InTier(Tier.FAST)
final class Declaring extends GateFixture {
  void plain() {}

  @InTier(Tier.ALL)
  void large() {}
}
