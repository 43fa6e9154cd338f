package org.farkas.cli.stubs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.farkas.cli.CommandLineFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** Weak symbols: tests define those that nobody defines, and nothing is proved from that. */
class WeakSymbolsCommandTest extends CommandLineFixture {
  private static final String UNIT =
      """
      extern int level __attribute__((weak));
      extern const int limit __attribute__((weak));
      int hook(int) __attribute__((weak));
      int (*const hooks[])(int) = {hook};
      int variable(int a) { if (&level && a > level) return 1; return 0; }
      int constant(int a) { if (a > limit) return 1; return 0; }
      int function(int a) { if (hook) return hook(a) > 3; return -1; }
      int listed(unsigned n) { if (n < 1 && hooks[n]) return 1; return 0; }
      """;

  WeakSymbolsCommandTest() {
    super(300_000);
  }

  @Test
  @InTier(Tier.ALL)
  void whetherSomebodyDefinesThemIsOpen() throws IOException {
    assertThat(notCoveredIn(UNIT, "--criterion", "mcdc"))
        .as(said())
        .containsExactly(
            "function: hook false open",
            "listed: hooks[n] false open",
            "variable: &level false open");
    assertThat(out.toString()).contains("the program defines the weak symbol hook");
  }

  @Test
  @InTier(Tier.ALL)
  void inAProgramThatDefinesThemTheyAreThere() throws IOException {
    Files.writeString(
        folder.resolve("other.c"),
        "int level = 3; const int limit = 8; int hook(int a) { return a ^ 5; }");
    assertThat(
            notCoveredIn(
                UNIT, "--criterion", "mcdc", "--with", folder.resolve("other.c").toString()))
        .as(said())
        .containsExactly(
            "function: hook false infeasible",
            "listed: hooks[n] false infeasible",
            "variable: &level false infeasible");
  }

  private static final String REPLACEABLE =
      """
      static int usual(int a) { return a > 0 ? 3 : 4; }
      int handler(int a) __attribute__((weak, alias("usual")));
      __attribute__((weak)) const int limit = 5;
      int (*const handlers[])(int) = {handler};
      int use(int a) { if (handler(a) == 7) return 1; if (limit == 6) return 2; return 0; }
      int listed(int a) { if (handlers[0](a) == 7) return 1; return 0; }
      int apart(int a) { if (a > 3 && a < 2) return 1; return 0; }
      """;

  @Test
  void thatNobodyReplacesThemIsAnAssumption() throws IOException {
    generate(REPLACEABLE, "--all", "--budget", "5s", "--criterion", "branch");
    assertThat(notCoveredOf("use"))
        .containsExactly("handler(a) == 7 true open", "limit == 6 true open");
    assertThat(itemsOf(result("use"), "use").toString())
        .contains("dead only if", "not-overridden(handler)", "not-overridden(limit)");
    assertThat(itemsOf(result("apart"), "apart").toString())
        .contains("infeasible")
        .doesNotContain("weak");
  }

  private static final String ALIASED =
      """
      static int cell = 4;
      extern int other_name __attribute__((weak, alias("cell")));
      int use(int x) { cell = x; if (other_name != x) return 1; return 0; }
      static int *const table[] = {&other_name};
      int listed(void) { if (table[0] != &cell) return 1; return 0; }
      """;

  @Test
  void anotherNameOfAVariableMayBeReplacedToo() throws IOException {
    generate(
        ALIASED,
        "--assume",
        "not-overridden(other_name)=only this file has it",
        "--all",
        "--budget",
        "5s",
        "--criterion",
        "branch");
    for (String unit : List.of("use", "listed")) {
      assertThat(itemsOf(result(unit), unit).toString())
          .contains("not-overridden(other_name)")
          .doesNotContain("dead only if");
    }
    assertThat(farkas("certify", results().toString())).as(said()).isZero();
    Path certificate =
        Files.list(functionFolder("use").resolve("certificates")).findFirst().orElseThrow();
    ObjectNode edited = (ObjectNode) new ObjectMapper().readTree(certificate.toFile());
    ArrayNode assumptions = (ArrayNode) edited.get("assumptions");
    for (int i = assumptions.size() - 1; i >= 0; i--) {
      if (assumptions.get(i).toString().contains("not-overridden")) {
        assumptions.remove(i);
      }
    }
    Files.writeString(certificate, edited.toString());
    assertThat(farkas("certify", functionFolder("use").toString())).isNotZero();
  }

  @Test
  @InTier(Tier.ALL)
  void whatAnotherFileReplacesIsItsOwn() throws IOException {
    Files.writeString(
        folder.resolve("other.c"),
        "const int limit = 6; int handler(int a) { return 7 + (a & 1); }");
    generate(
        REPLACEABLE,
        "--all",
        "--budget",
        "5s",
        "--criterion",
        "branch",
        "--with",
        folder.resolve("other.c").toString());
    assertThat(notCoveredOf("use")).containsExactly("limit == 6 false infeasible");
    assertThat(itemsOf(result("use"), "use").toString()).doesNotContain("weak");
    assertThat(notCoveredOf("listed")).isEmpty();
  }

  @Test
  @InTier(Tier.ALL)
  void ofWeakInlineFunctionsNobodyKnowsWhichRuns() throws IOException {
    String use = "int use(int a) { if (scaled(a) == 7) return 1; return 0; }\n";
    String body = "int scaled(int a) { return a > 0 ? 3 : 4; }\n";
    Path other = folder.resolve("other.c");
    List<String> options = List.of("--all", "--budget", "5s", "--criterion", "branch");
    List<String> linked = new ArrayList<>(options);
    linked.addAll(List.of("--with", other.toString()));
    for (String kind : List.of("weak", "weak, gnu_inline")) {
      String text = "inline __attribute__((" + kind + ")) " + body + use;
      Files.writeString(other, "int scaled(int a) { return 7 + (a & 1); }\n");
      assertThat(generate(text, linked.toArray(String[]::new))).as(said()).isEqualTo(2);
      assertThat(said()).contains("scaled is weak and inline in unit.c", "[defined-twice]");
      Files.writeString(other, "inline __attribute__((" + kind + ")) " + body);
      assertThat(generate(text, linked.toArray(String[]::new)))
          .as(said())
          .isEqualTo(ZERO_WITH_GAPS);
      assertThat(said()).contains("dead only if", "not-overridden(scaled)");
    }
    // An inline definition may be one for other files, which the linker would prefer.
    Files.writeString(other, "extern inline int scaled(int a) { return 7 + (a & 1); }\n");
    String weak = "__attribute__((weak)) " + body + use;
    assertThat(generate(weak, linked.toArray(String[]::new))).as(said()).isZero();
    assertThat(suite("use")).contains("farkas_returns(scaled, 7);");
  }
}
