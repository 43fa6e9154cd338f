package org.farkas.cli.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import org.farkas.cli.fixtures.JavaFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** Strengthening, and the criterion {@code mutation}, for Java. */
class JavaMutationTest extends JavaFixture {
  private static final String TARIFF =
      """
      public class Tariff {
        private final java.util.Map<String, Integer> prices = new java.util.HashMap<>();

        public void offer(String item, int price) { prices.put(item, price); }

        public Integer price(String item) { return prices.get(item); }

        public static int blend(int low, int high, int weight) { return low * weight + high; }

        public static int shipping(int grams) { return grams > 2000 ? 9 : 4; }

        public static int larger(int a, int b) { return a >= b ? a : b; }
      }
      """;

  private int generate(String name, String source, String options) throws IOException {
    return generateAnew(java(name, source), options.split(" "));
  }

  /** The mutants with a status, each as its text and its change. */
  private List<String> mutants(String name, String status) throws IOException {
    return result(name)
        .get("items")
        .valueStream()
        .filter(
            item ->
                item.get("kind").asText().equals("mutant")
                    && item.get("verdict").asText().equals(status))
        .map(JavaMutationTest::describe)
        .toList();
  }

  private static String describe(JsonNode item) {
    return item.get("text").asText() + " " + item.get("outcome").asText();
  }

  @Test
  void onlyTheEquivalentMutantSurvives() throws Exception {
    assertThat(generate("Tariff", TARIFF, "--criterion mutation --strengthen on --budget 2s"))
        .isEqualTo(ZERO_WITH_GAPS);

    assertThat(mutants("Tariff", "open")).containsExactly("a >= b replaced by a > b");
    assertThat(mutants("Tariff", "covered")).contains("grams > 2000 replaced by grams >= 2000");
  }

  @Test
  @InTier(Tier.ALL)
  void theDefaultSuiteFailsOnSlipsInTheSource() throws Exception {
    assertThat(generate("Tariff", TARIFF, "--strengthen on")).isZero();

    assertThat(underJunit("Tariff", TARIFF, 8).getLast()).isZero();
    for (List<String> slip :
        List.of(
            List.of("low * weight + high", "high * weight + low"),
            List.of("weight + high", "weight - high"),
            List.of("> 2000", ">= 2000"),
            List.of("> 2000", "> 2001"),
            List.of("prices.put(item, price);", ""))) {
      String changed = TARIFF.replace(slip.getFirst(), slip.getLast());
      assertThat(underJunit("Tariff", changed, 8).getLast()).as(slip.toString()).isPositive();
    }
  }

  @Test
  @InTier(Tier.ALL)
  void withoutStrengtheningTheSuiteIsOnlyMeasured() throws Exception {
    assertThat(generate("Tariff", TARIFF, "--criterion mutation --strengthen off"))
        .isEqualTo(ZERO_WITH_GAPS);

    assertThat(mutants("Tariff", "open")).contains("grams > 2000 replaced by grams >= 2000");
  }

  @Test
  @InTier(Tier.ALL)
  void aRequirementAddsTheCriterion() throws Exception {
    assertThat(
            generate(
                "Tariff", TARIFF, "--strengthen on --require mutation=90 --require branch=100"))
        .isZero();
    assertThat(farkas(List.of("replay", results().toString()))).isZero();
    assertThat(generate("Tariff", TARIFF, "--strengthen on --require mutation=100")).isNotZero();
  }

  /** The mutants of {@code guard} leave a value where no suite restores it. */
  @Test
  @InTier(Tier.ALL)
  void aMutantThatLoopsOrLeavesStateDoesNotKillOthers() throws Exception {
    String source =
        """
        public class Spill {
          private static final ThreadLocal<String> SEEN = new ThreadLocal<>();

          public static int guard(byte a) {
            if (a * a < -5) SEEN.set("broken");
            return 3;
          }

          public static int larger(int a, int b) {
            if (SEEN.get() != null) throw new IllegalStateException();
            return a >= b ? a : b;
          }

          public static int halvings(byte a) {
            int count = 0;
            for (int rest = a; rest != 0; rest /= 2) count++;
            return count;
          }

          public static void leave(byte a) {
            if (a * a < -7) System.exit(3);
          }
        }
        """;

    generate("Spill", source, "--criterion mutation --strengthen on --budget 3s");

    assertThat(mutants("Spill", "open"))
        .contains(
            "a >= b replaced by a > b",
            "(a * a) < -5 replaced by true",
            "(a * a) < -7 replaced by true");
    assertThat(mutants("Spill", "covered"))
        .contains("rest != 0 replaced by true", "a >= b replaced by true");
    assertThat(underJunit("Spill", source, 8).getLast()).isZero();
  }

  @Test
  @InTier(Tier.ALL)
  void aLongRunIsNotTakenForAKill() throws Exception {
    String source =
        """
        public class Slow {
          public static int size(int a) {
            for (int i = 0; i < 20000; i++) Math.abs(i);
            return a * 3 > 600 ? 2 : 5;
          }
        }
        """;

    generate("Slow", source, "--criterion mutation --strengthen on --budget 1s");

    assertThat(mutants("Slow", "open")).contains("i < 20000 replaced by i <= 20000");
    assertThat(mutants("Slow", "covered")).contains("(a * 3) > 600 replaced by (a * 3) >= 600");
  }

  @Test
  @InTier(Tier.ALL)
  void countedWorkGivesTheSameSuiteAgain() throws Exception {
    generate("Tariff", TARIFF, "--strengthen on");
    String first = tests("Tariff", "Test");
    generate("Tariff", TARIFF, "--strengthen on");

    assertThat(tests("Tariff", "Test")).isEqualTo(first);
  }
}
