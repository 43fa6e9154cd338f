package org.farkas.job.queue;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OverbookingTest {
  @ParameterizedTest
  @CsvSource({"5000, 900, 100", "499, 900, 200", "10, 900, 300", "10, 150, 150", "10, -5, 100"})
  void aShareGrowsByWhatEarlierFilesHaveLeft(long used, long limit, long expected) {
    Overbooking shares = new Overbooking();
    assertThat(shares.grant("first", 1_000, 9_000, 0)).isEqualTo(1_000);
    shares.finish("first", used);

    assertThat(shares.grant("second", 100, limit, used)).isEqualTo(expected);
  }
}
