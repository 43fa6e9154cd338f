package org.farkas.job;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WorkTest {
  @Test
  void onlyAHugeFunctionPaysItsFixedCostsFromABudgetInRealTime() {
    Work work = Work.ofMillis(10_000);
    assertThat(work.forConditions(2_000)).isEqualTo(work);
    assertThat(work.forConditions(4_000).budgetMillis()).isEqualTo(5_000);
    assertThat(work.forConditions(90_000).budgetMillis()).isEqualTo(4_000);
    Work counted = new Work(10_000, true, 1, 1, 1);
    assertThat(counted.forConditions(90_000)).isEqualTo(counted);
  }
}
