package org.farkas.cli.certificates;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.farkas.base.json.RecordJson;
import org.farkas.cli.CommandLineFixture;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.report.json.JsonSchema;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A proof holds whatever legal callees, interrupts and callers do, unless the user says more. */
@WithoutLibrarySearch
class LegalSurroundingsTest extends CommandLineFixture {
  private static final String SCAN =
      """
      extern int errors;
      void scan(void);
      int failed(void) { errors = 0; scan(); if (errors > 0) return 77; return 0; }
      static volatile int sent;
      void tick(void) { sent = 1; }
      int done(void) { sent = 0; if (sent) return 77; return 0; }
      int pure(int x) { if (x > 5 && x < 3) return 77; return 0; }
      """;

  @Test
  void aCalleeMayChangeAllThatItCanReach() throws IOException {
    Map<String, String> gaps =
        gapsOf(
            "unit.c",
            """
            #include <stdlib.h>
            #include <string.h>
            #include <time.h>
            extern int errors;
            void scan(void);
            int external(void) { errors = 0; scan(); if (errors > 0) return 77; return 0; }
            void each(void (*visit)(void));
            static int seen;
            static void note(void) { seen = 1; }
            int called_back(void) { seen = 0; each(note); if (seen) return 77; return 0; }
            struct transfer { unsigned char *in; int length; };
            void bus(struct transfer *t);
            int deep(void) {
                unsigned char reply[2] = {0, 0};
                struct transfer t = {reply, 2};
                bus(&t);
                if (reply[0] == 0x5a) return 77;
                return 0;
            }
            struct handle { int kind; };
            struct end { struct handle base; int closed; };
            void release(struct handle *h);
            int enclosing(struct end *p) {
                p->closed = 0; release(&p->base); if (p->closed) return 77; return 0;
            }
            int *current(void);
            int returned(void) {
                int *p = current();
                errors = 0; *p = 1; if (errors) return 77; return 0;
            }
            __attribute__((weak)) int limit(void) { return 0; }
            int weak(void) { if (limit() > 0) return 77; return 0; }
            __attribute__((weak)) const int setting = 1;
            int weak_constant(void) { const int *p = &setting; if (*p == 2) return 77; return 0; }
            int pointer(void (*f)(void)) { errors = 0; f(); if (errors) return 77; return 0; }

            int local(int x) {
                int a[2] = {x, 0}; scan(); if (a[0] != x) return 77; return 0;
            }
            int weight(int) __attribute__((const));
            int sum(const int *) __attribute__((pure));
            int attributes(void) {
                errors = 0; int r = weight(1) & sum(&errors); if (errors) return 77; return r;
            }
            int library(void) { errors = 0; int r = rand(); if (errors) return 77; return r; }
            """);

    assertThat(gaps)
        .containsOnly(
            entry("returned", "local-effects(current)"),
            entry("weak_constant", "not-overridden(setting)"),
            entry("pointer", "local-callbacks(pointer)"),
            entry("local", "infeasible"),
            entry("attributes", "infeasible"),
            entry("library", "infeasible"));
    assertThat(farkas("certify", results().toString())).as(said()).isZero();
  }

  @Test
  void interruptsAndDevicesMayActAtVolatileAccessesAndBarriers() throws IOException {
    Map<String, String> gaps =
        gapsOf(
            "unit.c",
            """
            #include <stdatomic.h>
            #include <stdint.h>
            static volatile int sent;
            static atomic_int ready;
            static int data;
            void tick(void) { sent = 1; data = 1; ready = 1; }
            int flag(void) { sent = 0; if (sent) return 77; return 0; }
            int atomic(void) { ready = 0; if (atomic_fetch_add(&ready, 1)) return 77; return 0; }
            int published(void) { data = 0; int r = ready; if (data) return 77; return r; }
            int barrier(void) {
                data = 0; __asm__ volatile("" ::: "memory"); if (data) return 77; return 0;
            }
            int target_barrier(void) {
                data = 0; __asm__ volatile("dsb" ::: "memory"); if (data) return 77; return 0;
            }
            struct counter { volatile uint32_t control, reload; };
            #define COUNTER ((struct counter *)0xE000E010u)
            int narrow(void) {
                COUNTER->reload = 0xFFFFFFFFu;
                if (COUNTER->reload != 0xFFFFFFFFu) return 77;
                return 0;
            }
            int copied(volatile struct counter *c) {
                c->control = 0;
                struct counter now = *c;
                if (((uint32_t *)&now)[0]) return 77;
                return 0;
            }
            int one_read(void) { int now = sent; if (now > 5 && now < 3) return 77; return 0; }
            """,
            "--",
            "-mcpu=cortex-m3",
            "-mthumb");

    assertThat(gaps)
        .containsOnly(
            entry("published", "stable-volatile(ready)"),
            entry("barrier", "no-interrupts(barrier)"),
            entry("target_barrier", "no-interrupts(target_barrier)"),
            entry("copied", "no-interrupts(copied)"),
            entry("one_read", "infeasible"));
  }

  @Test
  void theCodeAfterAWaitingLoopIsNotDead() throws IOException {
    String text =
        """
        static volatile int sent;
        void tick(void) { sent = 1; }
        int grade(int level) { sent = 0; while (!sent) {} if (level > 90) return 77; return 0; }
        """;

    assertThat(gapsOf("unit.c", text, "--require", "mcdc=100")).isEmpty();
    assertThat(said()).doesNotContain("not met");
  }

  @Test
  void aPointerInputMayBeAnyNumberAndAnArrayMayBeNull() throws IOException {
    Map<String, String> gaps =
        gapsOf(
            "unit.c",
            """
            #include <stddef.h>
            #include <stdint.h>
            struct view { void *base; };
            int failed(struct view *v) { if (v->base == (void *)-1) return 77; return 0; }
            int gone(const char *key) { if (key == (const char *)1) return 77; return 0; }
            int number(void *p) { uintptr_t n = (uintptr_t)p; if (n == 2) return 77; return 0; }
            int aligned(const uint32_t *p) { if ((uintptr_t)p & 3) return 77; return 0; }
            static int missing(const unsigned char *key) { return key == NULL; }
            int tested(const unsigned char key[16]) { if (key == NULL) return 77; return key[0]; }
            int passed(const unsigned char key[16]) { if (missing(key)) return 77; return key[0]; }
            int longer(const int a[2], unsigned i) { int v = a[i]; if (i > 5) return 77; return v; }
            int promised(const char key[static 16]) { if (key == NULL) return 77; return key[0]; }
            """);

    assertThat(gaps)
        .containsOnly(
            entry("aligned", "valid-pointers(aligned)"),
            entry("longer", "declared-arrays(longer)"),
            entry("promised", "infeasible"));
  }

  @Test
  void theSameRulesHoldInCpp() throws IOException {
    Map<String, String> gaps =
        gapsOf(
            "unit.cpp",
            """
            extern int errors;
            void scan() noexcept;
            int external() { errors = 0; scan(); if (errors > 0) return 77; return 0; }
            int key(const unsigned char k[16]) { if (k == nullptr) return 77; return k[0]; }
            int gone(const int *p) { if (p == (const int *)1) return 77; return 0; }
            class Port {
             public:
              int idle() { busy = 0; if (busy) return 77; return 0; }
              int pure(int n) { if (n > 5 && n < 3) return 77; return level; }
             private:
              volatile int busy = 0;
              int level = 0;
            };
            """,
            "--framework=plain");

    assertThat(results().resolve("tests/test_unit.cpp"))
        .content()
        .contains("EXPECT_EQ(external(), 77)", "test_gone_returns_77");
    assertThat(gaps)
        .containsOnly(
            entry("Port::idle", "no-interrupts(Port::idle)"), entry("Port::pure", "infeasible"));
  }

  @Test
  void aFunctionRunAllowsCallbacksIntoItsHelpers() throws IOException {
    String text =
        """
        void each(int (*visit)(int));
        static int large(int x) { if (x > 5) return 1; return 0; }
        int unit(void) { each(large); return large(1); }
        """;

    assertThat(generate(text, "--function", "unit")).as(said()).isZero();
    assertThat(notCovered(result("unit"))).isEmpty();
    assertThat(suite("unit")).contains("farkas_stub_calls_back(each, ");
  }

  @Test
  void aHelperThatACallbackReachesHasNoProofFromOneCaller() throws IOException {
    String text =
        """
        void each(int (*visit)(int));
        static int large(int x) { if (x > 5) return 1; return 0; }
        static int visit(int x) { return large(x); }
        int unit(void) { each(visit); return large(1); }
        """;

    assertThat(generate(text, "--function=unit", "--budget=2s")).as(said()).isLessThan(1);

    assertThat(itemsOf(result("unit"), "large")).isNotEmpty();
    assertThat(notCovered(result("unit"))).noneMatch(it -> it.endsWith("infeasible"));
  }

  @Test
  void aMutantIsNotEquivalentIfACalleeCanShowTheDifference() throws IOException {
    String text =
        """
        extern int errors;
        void scan(void);
        int unit(void) { errors = 0; scan(); return errors > 0; }
        """;

    generate(text, "--function", "unit", "--criterion", "mutation");
    assertThat(result("unit").at("/targets/infeasible").asInt()).as(said()).isZero();

    generate(
        text, "--function=unit", "--criterion=mutation", "--assume=local-effects(scan)=tested");
    assertThat(result("unit").at("/targets/infeasible").asInt()).as(said()).isPositive();
    assertThat(said()).contains("infeasible only under accepted assumptions");
  }

  @Test
  void acceptedAssumptionsGiveProofsThatAreCountedSeparately() throws IOException {
    Path configuration = folder.resolve("farkas.yaml");
    Files.writeString(
        configuration,
        """
        assume:
          local-effects(sc*): it only <b>reads</b> the bus
          stable-volatile(sent): interrupts are off = masked
        """);

    assertThat(gapsOf("unit.c", SCAN, "--require=mcdc=100", "--format=evidence").values())
        .containsExactlyInAnyOrder("assumed", "assumed", "infeasible");
    assertThat(said()).contains("2 targets infeasible only under accepted assumptions", ": met");
    assertThat(Files.readString(results().resolve("report/evidence/index.html")))
        .contains("<code>assume</code>: 2.", "only &lt;b&gt;reads&lt;/b&gt; the bus");
    assertThat(farkas("certify", results().toString())).as(said()).isZero();
    assertThat(said().replaceAll("\\s+", " "))
        .contains("accepted as stable-volatile(sent): interrupts are off = masked");

    Files.delete(configuration);
    // Without the assumptions, their proofs no longer count, and the search finds tests.
    assertThat(gapsOf("unit.c", SCAN)).containsOnly(entry("pure", "infeasible"));
    assertThat(said())
        .contains("test_failed_returns_77", "test_done_returns_77")
        .doesNotContain("accepted assumptions");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "harmless(scan): why | there is no assumption 'harmless(scan)'",
        "local-effects: why | there is no assumption 'local-effects'",
        "local-effects(scan): ' ' | the assumption 'local-effects(scan)' has no reason"
      })
  void aBadEntryIsRefusedWithItsPlace(String entry, String message) throws IOException {
    Files.writeString(folder.resolve("farkas.yaml"), "assume:\n  " + entry + "\n");

    assertThat(generate(SCAN)).isEqualTo(2);
    assertThat(said()).contains("farkas.yaml:2", message);
  }

  /** By function: "infeasible", "assumed", or the keys that its open targets ask for. */
  private Map<String, String> gapsOf(String name, String text, String... options)
      throws IOException {
    Path file = Files.writeString(folder.resolve(name), text);
    List<String> command = new ArrayList<>(List.of("generate", file.toString()));
    command.addAll(List.of("--out", results().toString(), "--budget=1s"));
    command.addAll(List.of(options));
    assertThat(farkas(command)).as(said()).isLessThan(2);
    JsonNode project = RecordJson.tree(results().resolve("project.json"));
    assertThat(JsonSchema.validate(Path.of("../docs/formats/project.schema.json"), project))
        .isEmpty();
    Map<String, String> gaps = new TreeMap<>();
    for (JsonNode gap : project.at("/files/0/gaps")) {
      String verdict = gap.path("assumed").asBoolean() ? "assumed" : gap.get("verdict").asText();
      String said =
          gap.path("reason")
              .asText(verdict)
              .replaceFirst(".*dead only if .*\\(assume: (.*)\\)$", "$1");
      if (!verdict.equals("not in suite")) {
        gaps.merge(
            gap.get("function").asText().replaceFirst("\\(.*", ""),
            said,
            (one, other) -> one.equals(other) ? one : one + "; " + other);
      }
    }
    return gaps;
  }
}
