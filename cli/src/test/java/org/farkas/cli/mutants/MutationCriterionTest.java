package org.farkas.cli.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.farkas.cli.CommandLineFixture;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.replay.store.StoredJson;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** {@code --criterion mutation} for C and C++. */
@WithoutLibrarySearch
class MutationCriterionTest extends CommandLineFixture {
  private static final String MAX = "int max(int a, int b) { return a > b ? a : b; }\n";

  private static final String BLIND =
      """
      #define LIMIT 3
      int count(int n) {
        int unused = 0;
        while (n > LIMIT) {
          n -= 2;
          unused++;
        }
        return n;
      }
      """;

  private int mutation(String text, String... options) throws IOException {
    return generate(
        text,
        Stream.concat(Stream.of("--criterion", "mutation", "--budget", "1s"), Stream.of(options))
            .toArray(String[]::new));
  }

  @Test
  void aMutantIsKilledOrProvedEquivalent() throws IOException {
    assertThat(mutation(MAX, "--all")).as(said()).isZero();

    assertThat(said())
        .contains("1 of 2 mutants killed, 1 equivalent, 0 open", "Equivalent (1 mutant)");
    assertThat(notCovered(result("max"))).containsExactly("a > b replaced by a >= b infeasible");
    assertThat(result("max").at("/items/1/tests")).isNotEmpty();
  }

  @Test
  @InTier(Tier.ALL)
  void certifyChecksWhichMutantAProofIsAbout() throws IOException {
    mutation(MAX, "--all");
    assertThat(farkas("certify", results().toString())).as(said()).isZero();
    Path file = results().resolve("modules/unit/result.json");
    String result = Files.readString(file);

    Files.writeString(file, result.replace("replaced by a >= b", "replaced by a == b"));
    assertThat(farkas("certify", results().toString())).as(said()).isNotZero();

    ObjectNode killed = (ObjectNode) StoredJson.mapper().readTree(result);
    ((ObjectNode) killed.at("/items/0")).put("verdict", "covered").putArray("tests").add("test_1");
    Files.writeString(file, killed.toString());
    assertThat(farkas("certify", results().toString())).isNotZero();
    assertThat(said()).contains("the mutant m0 is equivalent, but test_1 kills it");
  }

  @Test
  @InTier(Tier.ALL)
  void reportsShowSurvivorsAndTheRequirementCountsThem() throws IOException {
    assertThat(mutation(BLIND, "--require", "mutation=100", "--format", "html,lcov,junit"))
        .as(said())
        .isNotZero();

    assertThat(said()).contains("Required mutation 100 %", "not met", "survived");
    try (Stream<Path> files = Files.walk(results().resolve("report"))) {
      Path page =
          files
              .filter(each -> each.toString().matches(".*unit\\.c\\..*html"))
              .findFirst()
              .orElseThrow();
      assertThat(Files.readString(page))
          .contains(">not killed: unused++ deleted</a>", " killed</a>");
    }
    assertThat(results().resolve("report/coverage.info")).content().contains("DA:4,", "BRF:0");
    assertThat(results().resolve("report/junit.xml")).content().contains("not killed: survived");
    farkas("explain", results().toString(), "unit.c:6");
    assertThat(said())
        .contains("not killed: `unused++` deleted", "all tests pass with this change");
    assertThat(mutation(BLIND, "--require", "mutation=50")).as(said()).isZero();
  }

  @Test
  @InTier(Tier.ALL)
  void crashesAndEndlessLoopsAreKills() throws IOException {
    mutation(
        """
        int get(const int *p) { return p != 0 && *p; }
        void drain(unsigned char n) { while (n) n /= 2; }
        """,
        "--all");

    assertThat(notCoveredByFunction(result("modules/unit")))
        .noneMatch(each -> each.startsWith("get: ") || each.contains("deleted"));
  }

  @Test
  @InTier(Tier.ALL)
  void otherCriteriaKeepTheirTargetsAndOtherFilesAreLinked() throws IOException {
    Path other = Files.writeString(folder.resolve("other.c"), "int base(int n) { return n / 2; }");

    generate(
        "int base(int);\nint f(int x) { if (x > 9) return base(x); return 0; }",
        "--all",
        "--criterion",
        "mcdc,mutation",
        "--with",
        other.toString(),
        "--budget",
        "1s");

    assertThat(result("f").get("items").valueStream().map(item -> item.get("kind").asText()))
        .containsOnly("entry", "condition", "mutant");
    assertThat(notCovered(result("f"))).isEmpty();
    assertThat(farkas("replay", results().toString())).as(said()).isZero();
  }

  @Test
  @InTier(Tier.ALL)
  void probesDoNotLookAtIndeterminateValues() throws IOException {
    mutation(
        """
        int f(int ok) {
          int v[2];
          struct { unsigned flags; } s;
          s.flags = s.flags | 1;
          if (ok) v[0] = 1;
          int n = v[0];
          if (ok && n > 0) return 1;
          return 2;
        }
        """,
        "--all");

    assertThat(result("f").get("findings")).isEmpty();
  }

  @Test
  @InTier(Tier.ALL)
  void referencesAndConstantExpressionsOfCppAreNotTakenForValues() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("unit.cpp"),
            MAX
                + """
                bool first(int x, int y) { const int &r = x > y ? x : y; return &r == &x; }
                int table(bool i) { const int t[] = {3, 5}; return t[i]; }
                """);

    farkas(
        "generate",
        file.toString(),
        "--all",
        "--criterion",
        "mutation",
        "--budget",
        "1s",
        "--out",
        results().toString());

    assertThat(units()).contains("first", "table");
    assertThat(notCoveredByFunction(result("modules/unit")))
        .filteredOn(each -> each.startsWith("max: ") || each.endsWith("infeasible"))
        .containsExactly("max: a > b replaced by a >= b infeasible");
  }
}
