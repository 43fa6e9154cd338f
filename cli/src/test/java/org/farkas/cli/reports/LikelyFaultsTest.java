package org.farkas.cli.reports;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** "Faults found" lists what public calls with valid arguments and the real callees reproduce. */
class LikelyFaultsTest extends ProjectFixture {
  @Test
  void onlyFaultsOfValidCallsAreListedByDefault() throws Exception {
    file(
        "a.c",
        """
        #include <assert.h>
        #include <string.h>
        #include "stack.h"
        void stack_init(struct stack *s) { s->top = 0; }
        void stack_push(struct stack *s, int x) { if (s->top <= 3) s->items[s->top++] = x; }
        struct ring { int items[4]; unsigned at; };
        void ring_init(struct ring *r) { memset(r, 0, sizeof *r); }
        void ring_put(struct ring *r, int x) { r->items[r->at] = x; r->at = (r->at + 1) % 4; }
        int half(int even) { assert(even % 2 == 0); return even / 2; }
        int second(const unsigned char *data, size_t size) { return size < 1 ? -1 : data[1]; }
        int path(const char *name) { char p[64] = "/"; strcat(p, name); return p[1]; }
        int get(int x, int *out) { if (x) { if (out) *out = 1; return 1; } *out = 0; return 0; }
        int days(unsigned month) { static const int d[] = {31, 28, 31}; return d[month - 1] > 30 ? 1 : 0; }
        int page_size(void);
        int last(void) { static const char page[8]; return page[page_size() - 1] ? 1 : 0; }
        """);
    file(
        "stack.h",
"""
struct stack { int top; int items[3]; };
void stack_init(struct stack *s), stack_push(struct stack *s, int x);
        int second(const unsigned char *data, size_t size), path(const char *name);
        int get(int x, int *out);
""");
    run("--strengthen=off", "--deterministic", "--format=sarif");
    Map<Integer, Integer> ranks = ranksByLine();
    assertThat(ranks).as(said()).containsAllEntriesOf(Map.of(5, 1, 9, 3, 10, 1, 11, 1, 12, 1));
    assertThat(ranks).containsEntry(13, 3).containsEntry(15, 3);
    assertThat(ranks.getOrDefault(8, 2)).isGreaterThan(1);
    assertThat(said())
        .contains("Faults found", "a.c:5:", "--all-findings")
        .doesNotContain("a.c:9:", "__storage");
    assertThat(text("farkas-out/report/findings.sarif"))
        .contains("out is NULL")
        .doesNotContain("even %");
    assertThat(text("farkas-out/report/index.html")).contains("an assertion rules out");

    assertThat(farkas("report", output().toString(), "--all-findings")).as(said()).isZero();
    assertThat(text("farkas-out/report/findings.sarif")).contains("even %");
  }

  @Test
  @InTier(Tier.ALL)
  @WithoutLibrarySearch
  void aFaultMustAlsoOccurWithTheRealCallee() throws Exception {
    file(
        "lib.c",
        """
        int digits(unsigned char x) { int n = 1; while (x /= 10) n++; return n; }
        int boxes(unsigned char x) { return x / 250; }
        """);
    file(
        "a.c",
        """
        int digits(unsigned char), boxes(unsigned char);
        int per_digit(unsigned char x) { if (x > 5) return 60 / digits(x); return 0; }
        int per_box(unsigned char x) { if (x > 5) return 60 / boxes(x); return 0; }
        """);
    run("--include", "a.c", "--strengthen=off", "--deterministic");
    assertThat(ranksByLine()).as(said()).containsEntry(3, 1);
    assertThat(ranksByLine().getOrDefault(2, 3)).isEqualTo(3);
  }

  private Map<Integer, Integer> ranksByLine() throws IOException {
    Map<Integer, Integer> ranks = new TreeMap<>();
    project()
        .findParents("rank")
        .forEach(
            each -> ranks.merge(each.at("/line").asInt(), each.get("rank").asInt(), Math::min));
    return ranks;
  }
}
