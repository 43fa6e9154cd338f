package org.farkas.job;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class UnitPipelineTest {
  private final UnitPipeline pipeline = new UnitPipeline(1);

  @Test
  void theNextUnitIsSearchedDuringADeliveryButDeliveredAfterIt() throws InterruptedException {
    UnitPipeline.Passage first = pipeline.enter();
    first.endSearch();
    UnitPipeline.Passage second = pipeline.enter();
    Thread delivery = Thread.ofPlatform().start(second::close);
    assertThat(settled(delivery)).isEqualTo(Thread.State.WAITING);
    first.close();
    delivery.join();
  }

  @Test
  void aUnitThatDeliversWhileItSearchesHoldsUpTheNextSearch() throws InterruptedException {
    UnitPipeline.Passage first = pipeline.enter();
    first.awaitDelivery();
    Thread search = Thread.ofPlatform().start(pipeline::enter);
    assertThat(settled(search)).isEqualTo(Thread.State.WAITING);
    first.close();
    search.join();
  }

  private static Thread.State settled(Thread thread) {
    while (thread.isAlive() && thread.getState() != Thread.State.WAITING) {
      Thread.yield();
    }
    return thread.getState();
  }
}
