package org.farkas.cli.diff;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** {@code farkas diff} gives a function no difference that another edit may have caused. */
@WithoutLibrarySearch
class DiffCausesTest extends DiffFixture {
  @Test
  void aChangedSetUpCallDoesNotMakeTheLastCallDifferent() throws IOException {
    file(
        "Counter.java",
        """
        public class Counter {
          private int count;
          public int add() { return count += «1¦2»; }
          public int twice() { return «count * 2¦count + count»; }
        }
        """);

    assertThat(diff("--budget=1s")).as(said()).isOne();

    assertThat(verdicts().values()).containsExactlyInAnyOrder("result", "open");
  }

  @Test
  void aPrivateMethodStaysOpenIfAnotherChangeMayCauseTheDifference() throws IOException {
    file(
        "Price.java",
        """
        public class Price {
          private static int fee() { return «1¦2»; }
          private static int twice(int a) { return «a * 2¦a + a»; }
          public static int total(int a) { return twice(a) + fee(); }
        }
        """);

    assertThat(diff("--budget=1s")).as(said()).isOne();

    assertThat(verdicts())
        .containsEntry("Price.total(int)", "result")
        .containsEntry("Price.twice(int)", "open");
  }

  @Test
  @InTier(Tier.ALL)
  void anEditOfAnotherClassIsNotBlamedOnAPrivateMethod() throws IOException {
    file("Fee.java", "public class Fee { public static int fee() { return «1¦2»; } }");
    file(
        "Price.java",
        """
        public class Price {
          private static int twice(int a) { return «a * 2¦a + a»; }
          public static int total(int a) { return twice(a) + Fee.fee(); }
        }
        """);

    assertThat(diff("--budget=1s")).as(said()).isOne();

    assertThat(verdicts())
        .containsEntry("Price.total(int)", "result")
        .containsEntry("Price.twice(int)", "open");
    assertThat(results().resolve("differences/tests/PriceDiffTest.java"))
        .content()
        .contains("class PriceDiffTest");
  }

  @Test
  void anEditOfTheCallerOrOfAnotherFileIsNotBlamedOnAHelper() throws IOException {
    file("fee.c", "int fee(void) { return «1¦2»; }");
    file(
        "price.c",
        """
        int fee(void);
        static int masked(int a«¦, int mask») { return a & «5¦mask»; }
        int edited(int a) { return masked(a«¦, 5») + «1¦2»; }
        static int low(«long¦int» a) { return a & 7; }
        int total(int a) { return low(a) + fee(); }
        """);

    assertThat(diff("--budget=1s")).as(said()).isOne();

    assertThat(verdicts())
        .isEqualTo(
            Map.of(
                "fee", "result", "edited", "result", "total", "result", "masked", "open", "low",
                "open"));
  }

  @Test
  @InTier(Tier.ALL)
  void aCallerWithOtherSignsAloneCountsAsAnotherEdit() throws IOException {
    file(
        "a.cpp",
        """
        class Price {
          static int low(int a);
        public:
          static «int¦unsigned» total(int a);
        };
        int Price::low(int a) { return «a¦a ^ 256»; }
        «int¦unsigned» Price::total(int a) { return (low(a) & 255) - 300; }
        """);

    assertThat(diff("--budget=1s")).as(said()).isOne();

    assertThat(verdicts()).isEqualTo(Map.of("Price::total", "result", "Price::low", "open"));
  }

  @Test
  @InTier(Tier.ALL)
  void aFaultThatAProvedCalleeHasLostCountsAsAnotherEdit() throws IOException {
    file(
        "a.cpp",
        """
        class Price {
          static int low(int a);
          static int part(int a);
        public:
          static int total(int a);
        };
        int Price::low(int a) { return «a¦a ^ 256»; }
        int Price::part(int a) { return «¦a == 0 ? 0 :» 100 / a; }
        int Price::total(int a) { return part(a) + (low(a) & 255); }
        """);

    assertThat(diff("--budget=1s")).as(said()).isOne();

    assertThat(verdicts())
        .isEqualTo(
            Map.of("Price::total", "fixed-fault", "Price::part", "same", "Price::low", "open"));
  }
}
