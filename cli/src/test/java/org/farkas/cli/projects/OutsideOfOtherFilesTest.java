package org.farkas.cli.projects;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.farkas.cli.CommandLineFixture;
import org.farkas.model.Assumption;
import org.farkas.testing.InTier;
import org.farkas.testing.Sampled;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What only a linked file knows of the world is stubs and inputs, like that of the tested one. */
class OutsideOfOtherFilesTest extends CommandLineFixture {
  private static final String DRIVER =
      """
      #include <signal.h>
      #include <stdint.h>
      #include <stdio.h>
      #include <stdlib.h>
      #include <time.h>
      typedef enum { OK, FAILED } status;
      typedef struct { uint32_t control; uint8_t id; } bus;
      typedef struct { float x; double y; } point;
      struct odd {
        unsigned a : 3, : 2, b : 9;
        union { int i; struct { char c; short s; }; };
        struct odd *next;
        double far __attribute__((aligned(32)));
        bus two[2];
      };
      status bus_read(bus *from, uint8_t *to, uint16_t count);
      point where(void);
      struct odd make(point at);
      _Noreturn void panic(const char *why);
      extern uint32_t ticks;
      extern bus main_bus;
      void unreached(void) { struct sigaction old; sigaction(2, 0, &old); panic("x"); }
      int buffer(void) { bus b = {0}; uint8_t to[2]; return bus_read(&b, to, 2) ? 0 : to[1]; }
      int registers(void) { point p = where(); return p.x > 1 && p.y < -1 ? 7 : 0; }
      int layout(void) {
        struct odd o = make((point){1, 2});
        return o.b == 300 && o.s == 5 ? o.two[1].id : 0;
      }
      int variables(void) { return ticks > 100 ? main_bus.id : 0; }
      static int peek(void) { return ((volatile bus *)0x40002000)->id; }
      int device(void) { return peek(); }
      int chance(void) { return time(0) == 5 ? rand() : 0; }
      int environment(void) { char *e = getenv("X"); return e ? e[0] : 0; }
      int line(void) { char b[4]; return fgets(b, 4, stdin) ? b[0] : 0; }
      int file(void) { FILE *f = fopen("a", "r"); return f ? fgetc(f) : 0; }
      int memory(void) { int *p = malloc(4); if (!p) return 7; free(p); return 0; }
      """;

  private static final List<String> FUNCTIONS =
      List.of(
          "buffer registers layout variables device chance environment line file memory"
              .split(" "));

  OutsideOfOtherFilesTest() {
    super(300_000);
  }

  private String other(String name, String text) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text).toString();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "#include <stdio.h>\n#include <signal.h>\n#include <stdlib.h>\n"})
  @InTier(Tier.ALL)
  void testsSetItWhateverTheTestedFileIncludes(String headers) throws IOException {
    StringBuilder text = new StringBuilder(headers);
    FUNCTIONS.forEach(
        name ->
            text.append(
                "int %1$s(void); int by_%1$s(void) { return %1$s() == 7 ? 1 : 2; }\n"
                    .formatted(name)));
    assertThat(generate(text.toString(), "--all", "--with", other("driver.c", DRIVER)))
        .as(errors.toString())
        .isZero();
    assertThat(units()).hasSameSizeAs(FUNCTIONS);
    JsonNode result = result("by_layout");
    assertThat(notCoveredByFunction(result)).isEmpty();
    assertThat(result.get("tests").findValuesAsText("program")).containsOnly("compared");
    assertThat(farkas("replay", results().toString())).as(errors.toString()).isZero();
  }

  @Test
  void filesOfOneNameHaveObjectsOfTwo() throws IOException {
    String uses = "#include <stdlib.h>\nint %s(void) { return rand(); }";
    generate(
        "int a(void), b(void); int f(void) { return a() == 7 && b() == 8; }",
        "--all",
        "--with",
        other("x/part.c", uses.formatted("a")),
        "--with",
        other("y/part.c", uses.formatted("b")));
    assertThat(suite("f")).contains("-Drand=farkas_stub_rand -o 1_part.o", " part.o 1_part.o");
  }

  @Test
  void forcedHeadersAreReadAfterLibraryFunctionsAreRenamed() throws IOException {
    String header =
        other(
            "forced header.h",
            "#include <stdlib.h>\n#include <string.h>\nstruct die { int rand; };\nint roll(void);");
    generate(
        "int f(struct die d) { return d.rand == rand() && strerror(roll()) ? 1 : 2; }",
        "--all",
        "--criterion",
        "mutation",
        "--with",
        other("roll.c", "int roll(void) { struct die d = {.rand = rand()}; return d.rand; }"),
        "--",
        "-include",
        header);
    assertThat(notCovered(result("f"))).isEmpty();
    assertThat(suite("f")).contains("forced header.h\"\n#include");
  }

  @Test
  void proofsByTheirUnwrittenStaticsAreConfirmed() throws IOException {
    String other = other("limit.c", "static int most = 9; int limit(void) { return most; }");
    generate(
        "int limit(void); int f(void) { return limit() == 7 ? 1 : 2; }", "--all", "--with", other);
    assertThat(notCovered(result("f"))).containsExactly("limit() == 7 true infeasible");
    assertThat(farkas("certify", results().toString())).as(said()).isZero();
  }

  @Test
  @InTier(Tier.ALL)
  void aFileWhoseTestsAreAllLeftOutLinksNone() throws IOException {
    String other = other("wait.c", "int outside(void); int other(void) { return outside(); }");
    assertThat(
            generate(
                "unsigned long n; int f(_Bool x) { while (x) n++; return 0; }",
                "--all",
                "--budget",
                "2s",
                "--with",
                other))
        .as(errors.toString())
        .isZero();
    assertThat(Files.readString(results().resolve("tests/findings_unit.c")))
        .doesNotContain("wait.c");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          struct s; int hw(struct s *); | struct s { int a; }; int hw(struct s *); int g(void *p) { struct s x = {0}; hw(&x); return x.a; }
          int hw(int *);                | int hw(int a[4]); int g(void *p) { int x[4] = {0}; hw(x); return x[3]; }
          typedef int hw; enum { v };   | int hw(void); extern int v; int g(void *p) { return hw() & v; }
          ;                             | extern int v __asm__("w"); int g(void *p) { return v; }
          ;                             | static void back(void) {} int add(void (*)(void)); int g(void *p) { return add(back); }
          ;                             | struct u { float a; _Alignas(8) float b; } h(void); int g(void *p) { return h().b == 4 ? 3 : 0; }
          ;                             | typedef struct { int a; } U; extern U u; int g(void *p) { u.a = 0; ((U *)p)->a = 3; return u.a; }
          """)
  @Sampled(every = 5)
  void filesMaySeeItDifferently(String before, String other) throws IOException {
    String text =
        before
            + "typedef struct { int a; } T; int g(void *); int f(T *p) { return g(p) == 3 ? 1 : 2;"
            + " }";
    assertThat(generate(text, "--all", "--with", other("b.c", other)))
        .as(errors.toString())
        .isZero();
    assertThat(notCovered(result("f"))).isEmpty();
    assertThat(result("f").get("tests").findValuesAsText("program")).containsOnly("compared");
  }

  @Test
  void aStaticIsNotTakenForWhatTheyMean() throws IOException {
    String other = other("b.c", "extern int v; int g(void) { return v; }");
    assertThat(
            generate(
                "static int v; int g(void); int f(void) { v = 0; return g() ? 1 : v; }",
                "--all",
                "--with",
                other))
        .isEqualTo(3);
    assertThat(errors.toString()).contains("static-hides-external");
  }

  @Test
  void verdictsNameWhatTheirStaticsLeaveToTheCompiler() throws IOException {
    String other =
        """
        static int next(int *n) { return ++*n; }
        static int both(void) { int n = 0; return next(&n) - next(&n); }
        int g(void) { return both(); }
        """;
    generate(
        "int g(void); int f(void) { return g() > 0 ? 1 : 2; }",
        "--all",
        "--with",
        other("b.c", other));
    assertThat(result("f").toString()).contains(Assumption.Kind.EVALUATION_ORDER.text());
  }

  @Test
  @InTier(Tier.ALL)
  void anInputMayLeadToOneOfTheirFunctions() throws IOException {
    String other = other("b.c", "void own(void) {} int is(void (*p)(void)) { return p == own; }");
    generate(
        "int is(void (*)(void)); int f(void (*p)(void)) { return is(p) ? 1 : 2; }",
        "--all",
        "--budget",
        "3s",
        "--with",
        other);
    assertThat(notCovered(result("f"))).containsExactly("is(p) true open");
  }
}
