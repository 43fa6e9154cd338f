package org.farkas.jvm.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.farkas.jvm.run.TestPlatform;
import org.farkas.jvm.trial.Suite;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Inputs that application code needs, and that chance alone does not find. */
@InTier(Tier.ALL)
class ApplicationInputsTest extends SuiteFixture {
  private static final String LOOK_UPS =
      """
      public class Unit {
        enum Limit { LOW, HIGH }
        interface SettingsService {
          String text(String name);
          int limit(Limit limit);
          <T> T bean(Class<T> type);
          void each(Listener listener);
        }
        interface Listener { void opened(int port); void closed(); }
        static class Red { int size() { return 1; } }
        static class Blue { int size() { return 2; } }
        private final SettingsService settings;
        private int open;
        public Unit(SettingsService settings) { this.settings = settings; }
        public int missing() {
          int count = 0;
          for (String name : new String[] {"a", "b", "c", "d", "e", "f", "g"}) {
            count = 2 * count + (settings.text(name) == null ? 0 : 1);
          }
          return count == 2 ? 1 : 0;
        }
        public boolean pick(boolean red) {
          int size = settings.bean(Blue.class).size() + settings.bean(Red.class).size();
          return red && size > settings.limit(Limit.HIGH) - settings.limit(Limit.LOW);
        }
        public int listen() {
          settings.each(new Listener() {
            @Override public void opened(int port) { if (port == 8080) open++; }
            @Override public void closed() { if (open == 0) open--; else open = 0; }
          });
          return open;
        }
      }
      """;

  /** The suite, which must cover all branches. */
  private String suiteOf(String source, String... libraries) throws IOException {
    unit(source, libraries);
    Suite suite = generated(TestPlatform.of(classPath));
    assertThat(covered(suite)).as(text(suite)).isEqualTo(goals.targets().cardinality());
    return text(suite);
  }

  @Test
  void aBuilderGetsThePropertyThatTheCodeReads() throws IOException {
    String source =
        """
        public class Unit {
          public boolean isLarge(Order order) { return order.getAmount() == 4711; }
        }
        final class Order {
          private final int amount;
          private Order(int amount) { this.amount = amount; }
          int getAmount() { return amount; }
          static OrderBuilder builder() { return new OrderBuilder(); }
          static final class OrderBuilder {
            private int amount;
            private OrderBuilder() {}
            OrderBuilder amount(int value) { amount = value; return this; }
            OrderBuilder note(String text) { return this; }
            Order build() { return new Order(amount); }
          }
        }
        """;

    assertThat(suiteOf(source))
        .contains("Order.builder().amount(4711).build()")
        .doesNotContain(".note(");
  }

  @Test
  void aTextThatAParserRejectsIsReplacedByAWellFormedOne() throws IOException {
    String source =
        """
        public class Unit {
          public int hour(String text, boolean known) {
            var format = java.time.format.DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");
            int hour = java.time.LocalDateTime.parse(text, format).getHour();
            return known ? hour : -1;
          }
        }
        """;

    assertThat(suiteOf(source)).containsPattern("hour\\(\"\\d{4}-\\d\\d-\\d\\d \\d\\d:");
  }

  @Test
  void plainFakesAnswerByKeyAndCallListeners() throws IOException {
    assertThat(suiteOf(LOOK_UPS))
        .contains("if (\"f\".equals(", "Red.class.equals(type)", ".opened(", ".closed()");
  }

  @ParameterizedTest
  @ValueSource(strings = {"mockito4", "mockito5"})
  void mocksAnswerByKeyAndCallListeners(String mockito) throws IOException {
    assertThat(suiteOf(LOOK_UPS, mockito))
        .contains("when(settings.text(\"f\"))", ".bean(Unit.Red.class)", ".opened(");
  }

  @Test
  void aStubNamesTheConstantThatTheCodePasses() throws IOException {
    String source =
        """
        public class Unit {
          public enum Status { NEW, DONE }
          public interface Orders { int count(Status status); }
          private final Orders orders;
          public Unit(Orders orders) { this.orders = orders; }
          public boolean isBusy() { return orders.count(Status.NEW) > 3; }
        }
        """;

    assertThat(suiteOf(source, "mockito5"))
        .contains("when(orders.count(Unit.Status.NEW))")
        .doesNotContain("any()");
  }

  @Test
  void theInlineMockMakerMocksAFinalClass() throws IOException {
    String source =
        """
        public class Unit {
          private final RateClient rates;
          public Unit(RateClient rates) { this.rates = rates; }
          public boolean isHigh() { return rates.current() > 3; }
        }
        final class RateClient {
          final int current() { throw new IllegalStateException("offline"); }
        }
        """;

    assertThat(suiteOf(source, "mockito5")).contains("when(rates.current())");
  }

  @Test
  void withoutMockitoASubclassStandsInForDataThatNoCallProduces() throws IOException {
    String source =
        """
        public class Unit {
          public boolean isLate(Parcel parcel) { return parcel.getDelay() > 3; }
        }
        class Parcel {
          int getDelay() { return 0; }
        }
        """;

    assertThat(suiteOf(source)).contains("new Parcel() {");
  }
}
