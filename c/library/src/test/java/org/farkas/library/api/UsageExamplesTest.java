package org.farkas.library.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.farkas.testcase.scenario.Scenario;
import org.farkas.testcase.scenario.ScenarioValue;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

@InTier(Tier.FAST)
class UsageExamplesTest {
  @Test
  void callsComeInTheOrderInWhichTheyRunWithTheirLiterals() {
    UsageExamples examples = new UsageExamples(Set.of("load", "size"), Set.of("STRICT", "LOUD"));

    examples.read(
        """
        void test(void) {
          const char text[] = "[1,\\n" "\\x32]";
          check(size(load(text, STRICT | LOUD, NULL, count + 1)));
        }
        """);

    List<Scenario.Operation> order = examples.orders.iterator().next();
    assertThat(order).extracting(Scenario.Operation::name).containsExactly("load", "size");
    assertThat(order.getFirst().arguments())
        .isEqualTo(
            Map.of(
                "1",
                new ScenarioValue.Text("[1,\n2]", 0),
                "2",
                new ScenarioValue.Scalar("STRICT | LOUD"),
                "3",
                new ScenarioValue.Null()));
  }
}
