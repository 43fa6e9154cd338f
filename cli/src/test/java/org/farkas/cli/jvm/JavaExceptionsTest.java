package org.farkas.cli.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import org.farkas.cli.fixtures.JavaFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The criterion {@code exceptions}. */
@InTier(Tier.ALL)
class JavaExceptionsTest extends JavaFixture {
  private int generateExceptions(String source, String strategy, String budget) throws IOException {
    return generateFor(
        java("Unit", source), "--criterion=exceptions", "--strategy", strategy, "--budget", budget);
  }

  private List<String> exits(String status) throws IOException {
    return result("Unit")
        .get("items")
        .valueStream()
        .filter(each -> each.get("kind").asText().equals("exception"))
        .filter(each -> each.get("reason").isNull() == status.equals("covered"))
        .map(each -> each.get("text").asText())
        .toList();
  }

  private List<String> findings() throws IOException {
    JsonNode all = result("Unit").get("findings");
    return all.valueStream()
        .map(each -> each.get("kind").asText() + ":" + each.get("line"))
        .toList();
  }

  @Test
  void jtexpertFindsTheFaultOfEachBranchAndBothOfTheThesisExample() throws IOException {
    String source =
        """
        public class Unit {
          public int pick(boolean first, boolean second, int n, String text, int[] values) {
            if (first && second) return values.length;
            if (first) return 100 / n;
            if (second) return text.length();
            return 0;
          }
          public void foo(int i, int j, java.util.ArrayList<Integer> a) { a.add(i / j); }
        }
        """;
    assertThat(generateExceptions(source, "jtexpert", "2s")).as(said()).isZero();

    assertThat(exits("covered"))
        .containsExactly(
            "values.length", "100 / n", "text.length()", "i / j; a.add(valueOf((i / j)))");
    assertThat(findings())
        .containsExactlyInAnyOrder(
            "NullPointerException:3",
            "ArithmeticException:4",
            "NullPointerException:5",
            "ArithmeticException:8",
            "NullPointerException:8");
    assertThat(said()).contains("more faults may remain; no test shows an exception of the callee");
  }

  @ParameterizedTest
  @ValueSource(strings = {"jtexpert", "portfolio", "evolve"})
  void distancesLeadToFaultsThatRandomInputsMiss(String strategy) throws IOException {
    String source =
        """
        public class Unit {
          private static final long[] SLOTS = new long[200_000];
          public long ratio(long a) { return 7 / (a - 1234 - 98765); }
          public void store(int i) { SLOTS[Math.floorMod(i - 4321, 200_001) - 1] = 5; }
          public boolean cast(Object o) { return (Comparable<?>) o != null; }
        }
        """;
    generateExceptions(source, strategy, "3s");

    assertThat(findings())
        .as(said())
        .containsExactlyInAnyOrder(
            "ArithmeticException:3", "ArrayIndexOutOfBoundsException:4", "ClassCastException:5");
  }

  @Test
  void anExceptionCoversOnlyTheBranchThatRaisesIt() throws IOException {
    String source =
        """
        public class Unit {
          long total;
          public static int sameLine(boolean c, int n) { return c ? 100 / n : 100 / (n | 1); }
          public static int caught(int n) { try { return 1 / n; } catch (ArithmeticException e) { return 0; } }
          public static void add(Unit other, long x) { try { other.total = x; } finally { x = 5 % (x | 1); } }
        }
        """;
    assertThat(generateExceptions(source, "portfolio", "500ms"))
        .as(said())
        .isEqualTo(ZERO_WITH_GAPS);

    assertThat(exits("open")).containsExactly("100 / (n | 1)", "5L % (x | 1L)");
    assertThat(exits("covered")).containsExactly("100 / n", "1 / n", "other.total");
    assertThat(findings()).containsExactly("ArithmeticException:3", "NullPointerException:5");
    assertThat(said()).contains("no input was found that makes it fail");
  }
}
