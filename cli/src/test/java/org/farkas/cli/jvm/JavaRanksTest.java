package org.farkas.cli.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import org.farkas.cli.fixtures.JavaFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** Only the Java findings that are likely bugs have the first rank, and are shown. */
@InTier(Tier.ALL)
class JavaRanksTest extends JavaFixture {
  private static final String SOURCE =
      """
      import java.util.*;
      public class Basket {
        public interface PriceService { Optional<Integer> find(); }
        private final List<Integer> prices = new ArrayList<>();
        public int average() { return 100 / prices.size(); }
        public static int last(int[] all) { return all.length == 0 ? 0 : all[all.length]; }
        public static char unit(String text) throws java.text.ParseException { return text.charAt(-1); }
        public static int count(String text) { return Integer.parseInt(text + "x"); }
        public static int first(int[] all) { return all[99]; }
        public static int price(PriceService service) { return service.find().filter(each -> false).get(); }
        static int share() { return 1 / new Basket().prices.size(); }
      }
      """;

  @Test
  void theRankSaysWhatAFindingNeeds() throws IOException {
    Path file = java("Basket", SOURCE);

    generateFor(file.getParent(), "--budget", "2s");

    assertThat(
            new ObjectMapper()
                .readTree(results().resolve("project.json").toFile())
                .get("findings")
                .valueStream()
                .map(each -> each.get("line") + " has rank " + each.get("rank")))
        .as(tests("Basket", "FindingsTest"))
        .containsExactly(
            "5 has rank 1",
            "6 has rank 1",
            "7 has rank 1",
            "11 has rank 2",
            "8 has rank 3",
            "9 has rank 3",
            "10 has rank 3");
    assertThat(said())
        .contains("Basket.java:5: ArithmeticException", "Less likely faults: 4;")
        .doesNotContain("NumberFormatException");
  }

  @Test
  void aTextThatAParserOrACheckLetsThroughRanksFirst() throws IOException {
    String source =
        """
        public class Codes {
          public static String parseArea(String text) { return text.substring(0, 3); }
          public static char kind(String text) { return text.isEmpty() ? '-' : text.charAt(1); }
          public static char unchecked(String text) { return text.charAt(2); }
          public static int number(String text) { return text.isEmpty() ? 0 : Integer.parseInt(text); }
        }
        """;

    generateFor(java("Codes", source).getParent(), "--budget", "2s");

    assertThat(said())
        .as(tests("Codes", "FindingsTest"))
        .contains(
            "Codes.java:2: StringIndex", "Codes.java:3: StringIndex", "Less likely faults: 2;");
  }

  @Test
  void anObjectThatIsPassedToItselfIsAnInvalidInput() throws IOException {
    String source =
        """
        public class Chain {
          private Chain next;
          public void append(Chain other) { next = other; }
          public int length() { return next == null ? 1 : 1 + next.length(); }
          public static int endless() { return endless() + 1; }
        }
        """;

    generateFor(java("Chain", source).getParent(), "--budget", "2s", "--all-findings");

    assertThat(said())
        .as(tests("Chain", "FindingsTest"))
        .contains(
            "Faults found\n  Chain.java:5: StackOverflowError\n      Shown by findings.endless",
            "Chain.java:4: StackOverflowError (needs an input that may be invalid)");
  }

  @Test
  @InTier(Tier.ALL)
  void aSingleClassListsTheLowerRanksOnRequest() throws IOException {
    generateFor(java("Basket", SOURCE), "--class", "Basket", "--budget", "2s", "--all-findings");

    assertThat(said()).contains("Less likely faults\n", "Basket.java:8: NumberFormatException");
  }

  @Test
  void aSingleClassCountsTheLowerRanksToo() throws IOException {
    generateFor(java("Basket", SOURCE), "--class", "Basket", "--budget", "2s");

    assertThat(said())
        .contains("Basket.java:5: ArithmeticException", "Less likely faults: 4;")
        .doesNotContain("For input string");
    assertThat(result("Basket").at("/findings/6/needs").asText())
        .isEqualTo("a stub that misbehaves");
  }
}
