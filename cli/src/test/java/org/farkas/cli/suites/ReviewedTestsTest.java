package org.farkas.cli.suites;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.DeliveredSuiteFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a reviewer expects of the tests and findings for C and C++. */
class ReviewedTestsTest extends DeliveredSuiteFixture {
  private static final String PRICES =
"""
int price(int size) {
    switch (size) {
    case 2: return 20;
    case 3: return 35;
    case 4: return 45;
    case 5: return 50;
    default: return -1;
    }
}
""";

  @Test
  @WithoutLibrarySearch
  void checksFollowWhatTheCallWrote() throws Exception {
    String source =
"""
#include <errno.h>
#include <stdlib.h>
struct order { union { long all; struct { short rpm, seconds; } spin; } as; };
void spin(struct order *o) { o->as.spin.seconds = 600; }
union flags { unsigned char all; struct { unsigned char on : 1, fast : 1, rest : 6; }; };
void start(union flags *f) { if (f->fast) f->on = 1; }
int probe(void);
int refuse(void) {
    int rc = probe();
    if (rc < 0) errno = EINVAL;
    return 1;
}
struct box { int *items; int room, used; };
void box_init(struct box *b) { b->items = malloc(40); b->room = 10; b->used = 0; }
void box_take(struct box *b) { b->used += b->room; }
void box_free(struct box *b) { free(b->items); }
int scaled(unsigned short baud) { return baud / 16; }
""";
    write("unit.c", source);
    write("tests/test_own.c", "#include <cmocka.h>\nvoid test(void) { scaled(9600); }\n");
    deliver();
    assertThat(said()).contains("--framework cmocka");
    String suite = text("test_unit.c");
    assertThat(suite)
        .contains(
            "(o.as.spin.seconds), 600)",
            ".fast = 1",
            "farkas_changed_bits(f, on), 1)",
            "expect_int(errno, EINVAL)",
            "when_probe_returns_minus_1",
            "farkas_returns(probe, ",
            "scaled(9600)");
    assertThat(suite.substring(suite.indexOf("void test_box_take")).split("\n}", -1)[0])
        .contains("(b.used), 10)")
        .doesNotContain("b.room");
    assertPasses(SANITIZERS);
    write("unit.c", source.replace("f->on = 1;", "f->on = 1, f->fast = 0;"));
    assertThat(passes()).isFalse();
    assertThat(log).contains("has changed");
  }

  @Test
  @WithoutLibrarySearch
  void aTableGetsARowForANewCase() throws Exception {
    write("unit.c", PRICES);
    deliver();
    List<String> rows =
        text("test_unit.c").lines().filter(it -> it.contains("{ CASE_OF_price")).toList();
    assertThat(rows).hasSize(5);
    write("unit.c", PRICES.replace("default", "case 90: return 99; default"));
    deliver();
    assertThat(text("test_unit.c"))
        .contains(rows)
        .contains("(90, 99); }")
        .containsOnlyOnce("#define CASE_OF");
    assertPasses();
  }

  @Test
  @WithoutLibrarySearch
  void findingsAreRankedByWhatACallerCanDo() throws Exception {
    write(
        "include/unit.h",
"""
struct sample { float bar; };
short pack(const struct sample *s);
unsigned floor_to(unsigned value, unsigned step);
int word(unsigned char high);
""");
    write("src/private.h", "int inner(unsigned char n);\n");
    write(
        "src/unit.c",
"""
#include "../include/unit.h"
#include "private.h"
short pack(const struct sample *s) { return s->bar > 39 && s->bar < 99 ? s->bar * 1000 : 0; }
unsigned floor_to(unsigned value, unsigned step) { return value / step * step; }
int word(unsigned char high) { return high > 200 ? high << 24 : 0; }
int inner(unsigned char n) { return 100 / (n - 7); }
char *after(char *text, unsigned char n) { return text ? text : text + n * 0; }
""");
    deliver();
    assertThat(said().substring(said().indexOf("Faults found")))
        .contains("unit.c:3", "unit.c:5")
        .doesNotContain("unit.c:4", "unit.c:6", "unit.c:7");
    assertPasses("CC=clang-19", SANITIZERS);
  }

  @Test
  void testsAskGettersAndAreNamedAfterTheirCause() throws Exception {
    write(
        "unit.c",
        """
        #include <stdlib.h>
        struct counter { int total; };
        struct area { unsigned size; };
        int flash_write(unsigned offset, int value);
        struct counter *counter_new(void) { return calloc(1, sizeof(struct counter)); }
        void counter_add(struct counter *c, unsigned char n) { c->total += n; }
        int counter_total(const struct counter *c) { return c->total; }
        int seal(const struct area *area) {
          if (!area) return -2;
          int rc = flash_write(area->size - 16, 1);
          if (rc < 0) return -3;
          flash_write(area->size - 8, 2);
          return 0;
        }
        """);
    deliver();

    assertThat(text("test_unit_library.c"))
        .contains("ROW(show_int(seal(NULL)), \"-2\");")
        .containsPattern("show_counter\\(counter\\).*\"\\{total=[1-9]\\d*}\"");
    assertThat(text("test_unit.c"))
        .contains(
            "when_flash_write_returns_minus_1",
            "farkas_returns(flash_write, -1);",
            "expect_nth_call(flash_write, 2, farkas_with(offset, 248)")
        .doesNotContain("0xffff");
  }

  @InTier(Tier.ALL)
  @Test
  @WithoutLibrarySearch
  void cppOutputsStartEmptyAndLimitsAreInOrder() throws IOException {
    write(
        "unit.cpp",
        """
        #include <array>
        struct Plan { std::array<double, 6> times; int phases; int version = 2; };
        bool plan(int speed, int minSpeed, int maxSpeed, Plan &out) {
            if (speed > maxSpeed || speed < minSpeed) return false;
            out.times[0] = speed + 0.5;
            out.phases = out.version + 1;
            return true;
        }
        """);
    deliver("--framework=plain");

    assertThat(text("test_unit.cpp"))
        .contains("out.version = ")
        .doesNotContain("out.times = ", "out.phases = ");
    assertThat(
            Pattern.compile("FALSE\\(plan\\(-?\\d+, (-?\\d+), (-?\\d+)")
                .matcher(text("test_unit.cpp"))
                .results())
        .isNotEmpty()
        .allMatch(it -> Long.parseLong(it.group(1)) <= Long.parseLong(it.group(2)));
  }

  @InTier(Tier.ALL)
  @Test
  @WithoutLibrarySearch
  void anAssertionOfTheStandardLibraryIsAFindingWithItsLine() throws IOException {
    write(
        "unit.cpp",
"""
#include <optional>
int level(int percent) {
    std::optional<int> found;
    if (percent != 50) found = 1;
    return *found;
}
""");
    deliver("--framework=plain");
    assertThat(said()).containsPattern("Faults found\\s+unit.cpp:5");
  }

  @InTier(Tier.ALL)
  @ParameterizedTest
  @CsvSource({"doctest, cpp", "catch2, cpp", "doctest, c", "catch2, c"})
  @WithoutLibrarySearch
  void aFrameworkRunsTheSuiteAndNamesTheTestThatFails(String framework, String suffix)
      throws Exception {
    String source =
        PRICES + "void ring(int);\nint next(void) { static int n; ring(n); return ++n; }\n";
    write("unit." + suffix, source);
    assertThat(deliver("--framework=" + framework).at("/files/0/gaps")).isEmpty();
    assertThat(text("test_unit.cpp")).contains("TEST_CASE(");
    write("unit." + suffix, source.replace("35", "36"));
    assertThat(farkas("run", results().toString())).as(said()).isOne();
    assertThat(said()).contains("returns_35", "different: 1");
  }
}
