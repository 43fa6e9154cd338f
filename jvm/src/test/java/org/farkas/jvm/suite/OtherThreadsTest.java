package org.farkas.jvm.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.farkas.base.Budget;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.run.ChildJvm;
import org.farkas.jvm.run.Environment;
import org.farkas.jvm.run.TestPlatform;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A test asserts no result that depends on when another thread works. */
class OtherThreadsTest extends SuiteFixture {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "CompletableFuture.runAsync(work)",
        "new Thread(work).start()",
        "Executors.newSingleThreadExecutor().execute(work)"
      })
  void theVariedRunsShowARaceUnlessTheCallWaits(String handOver) throws Exception {
    unit(
        """
        import java.util.concurrent.*;
        import java.util.concurrent.atomic.*;
        public class Unit {
          private final AtomicInteger sum = new AtomicInteger();
          private final CountDownLatch done = new CountDownLatch(1);
          public void addLater() { Runnable work = () -> { sum.addAndGet(2); done.countDown(); }; %s; }
          public int now() { return sum.get(); }
          public int finished() throws Exception { done.await(); return sum.get(); }
        }
        """
            .formatted(handOver));

    try (ChildJvm jvm = launcher(TestPlatform.of(classPath)).forCandidates(Environment.REHASHED)) {
      assertThat(resultsAfterAddLater(jvm, "finished")).containsOnly(2);
      assertThat(resultsAfterAddLater(jvm, "now")).contains(0, 2);
    }
  }

  @Test
  void aBackgroundThreadCostsNoAssertionOnAnotherResult() throws Exception {
    unit(
        """
        public class Unit {
          private volatile int beats;
          public Unit() { new Thread(() -> beats++).start(); }
          public int fee(int count) { return count > 5 ? 4711 : 815; }
          public int state() { return beats > 0 ? 1234 : 5678; }
        }
        """);

    assertThat(text(generated(TestPlatform.of(classPath))))
        .contains("assertEquals(4711, ", "assertEquals(815, ")
        .doesNotContain("assertEquals(1234, ", "assertEquals(5678, ");
  }

  private static List<Object> resultsAfterAddLater(ChildJvm jvm, String query) {
    List<Object> receiver = List.of(new Messages.Slot(0));
    List<Messages.Call> calls =
        List.of(
            new Messages.Call(Messages.Kind.CONSTRUCTOR, "Unit", "<init>", "()V", "", List.of()),
            new Messages.Call(Messages.Kind.METHOD, "Unit", "addLater", "()V", "", receiver),
            new Messages.Call(Messages.Kind.METHOD, "Unit", query, "()I", "", receiver));
    return jvm.vary(new Messages.Run(calls, 1_000_000, 3), Budget.ofMillis(0)).results().stream()
        .map(each -> each.results().get(2).value())
        .toList();
  }
}
