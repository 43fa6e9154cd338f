package org.farkas.cli.searches;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import org.farkas.cli.CommandLineFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** What stands between an exploration and a test: it is overcome, or the reason names it. */
class SearchObstaclesTest extends CommandLineFixture {
  @Test
  @InTier(Tier.ALL)
  void anUnfinishedSearchNamesTheObstacle() throws IOException {
    generate(
        """
        #include <stdarg.h>
        #define MANY_PATHS for (int i = 0; i < 40; i++) { if (s[i] == 'a') n += more(); else n++; }
        int more(void);
        int fill(int k, ...);
        struct list { struct list *next; int value; };
        int stubbed(const char s[40]) {
          unsigned n = 0; int v = 0;
          MANY_PATHS
          fill(1, &v, 0);
          if (v == 7) return 1;
          return n;
        }
        int variadic(const char s[40], ...) {
          unsigned n = 0; va_list all;
          MANY_PATHS
          va_start(all, s);
          if (va_arg(all, int) == 3) return 1;
          return n;
        }
        int invalid(const char s[40], struct list *head) {
          unsigned n = 0;
          if (head) return 0;
          MANY_PATHS
          if (head->value == 3) return 1;
          return n;
        }
        """,
        "--function=stubbed",
        "--function=variadic",
        "--function=invalid",
        "--strategy",
        "explore",
        "--budget",
        "1s",
        "--strengthen",
        "off");

    assertThat(open("stubbed"))
        .as(said())
        .containsExactly(
            "CALLEE fill approximation: the stub of fill() cannot write a value that a decision"
                + " depends on");
    assertThat(open("variadic"))
        .singleElement()
        .asString()
        .contains("unsupported: the types of the variable arguments are unknown");
    assertThat(open("invalid"))
        .filteredOn(reason -> !reason.contains("only a test that faults"))
        .singleElement()
        .asString()
        .startsWith("STATE head undefined behaviour: needs a valid 'head'");
  }

  @Test
  @InTier(Tier.ALL)
  void aPathThatFaultsAfterItsTargetIsRepaired() throws IOException {
    generate(
        """
        int *slot(int number);
        int store(unsigned key) {
          if (key * 7u + 3u != 0x12345677u) return 0;
          return *slot(0) + *slot(1) + *slot(2);
        }
        """,
        "--all",
        "--strategy",
        "explore",
        "--strengthen",
        "off");

    assertThat(result("store").get("items").valueStream())
        .as(said())
        .allMatch(item -> item.get("verdict").asText().equals("covered"))
        .noneMatch(item -> item.path("notInSuite").asBoolean());
  }

  @Test
  @InTier(Tier.ALL)
  void anAddressFromANumberIsAPreconditionAndNoFault() throws IOException {
    generate(
        """
        static void put(volatile unsigned *to, unsigned value) { *to = value; }
        void passed(unsigned long base) { put((volatile unsigned *)(base + 8), 1); }
        int plain(unsigned long base) { return ((unsigned *)base)[1] & 1; }
        int aligned(int k) {
          int x = 0, *p = k == 3 ? 0 : &x;
          return *(int *)((unsigned long)p & ~3ul);
        }
        """,
        "--all",
        "--strengthen",
        "off");

    assertThat(result("aligned").get("findings"))
        .as(said())
        .extracting(it -> it.get("line").asInt())
        .containsOnly(6);
  }

  @Test
  @InTier(Tier.ALL)
  void aStateInAUnionWithItsStorageStaysSparse() throws IOException {
    generate(
        """
        struct state { unsigned table[32768]; const char *at; int level; };
        union stream { char storage[140000]; struct state state; };
        int lookup(const union stream *s, unsigned short key) {
          return s->state.level == 9 && s->state.table[key % 32768] == 77;
        }
        """,
        "--all", "--strengthen", "off");

    assertThat(notCovered(result("lookup"))).as(said()).isEmpty();
    assertThat(functionFolder("lookup").resolve("tests/inputs.json"))
        .content()
        .contains("\"sparse\"");
    assertThat(suite("lookup")).hasSizeLessThan(30_000);
    assertThat(farkas("replay", results().toString())).as(said()).isZero();
  }

  private List<String> open(String function) throws IOException {
    return itemsOf(result(function), function).stream()
        .filter(item -> item.get("verdict").asText().equals("open"))
        .map(SearchObstaclesTest::explanation)
        .distinct()
        .toList();
  }

  private static String explanation(JsonNode item) {
    return String.join(
        " ",
        item.at("/remedy/kind").asText(),
        item.at("/remedy/input").asText(),
        item.get("reason").asText());
  }
}
