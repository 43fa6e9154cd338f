package org.farkas.cli.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.cli.fixtures.CertifyFixture;
import org.farkas.solve.sat.DratCheck;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** {@code farkas certify}, on what {@code farkas generate} wrote and on what others made of it. */
class CertifyCommandTest extends CertifyFixture {
  private static final String CLAMP =
      """
      static int clamp(int value, int low, int high)
      {
          if (value < low) return low;
          return value > high ? high : value;
      }
      int speed(int wanted)
      {
          int result = clamp(wanted, 0, 100);
          if (result > 100) return -1;
          return result;
      }
      """;

  @Test
  void itMayBeRunElsewhereThanGenerate() throws IOException {
    generated(CLAMP, "speed");
    // As if generate had been run beside the file, which is not where this test runs.
    edit(
        root -> {
          Path file = Path.of(root.path("basis").path("file").asText());
          String name = file.getFileName().toString();
          String beside = folder.toAbsolutePath().toString();
          ((ObjectNode) root.path("basis")).put("file", name).put("folder", beside);
          ((ObjectNode) root.path("claims").path(0)).put("at", name);
          root.put("file", name);
        });
    assertThat(certify()).as(said()).isZero();
    assertThat(out.toString()).endsWith("1 of 1 certificate confirmed\n");
    edit(root -> ((ObjectNode) root.path("claims").path(0)).put("at", "other.c"));
    assertThat(certify()).as(said()).isNotZero();
  }

  @Test
  void theFileMayBeGivenByAPathThatLeadsUpwards() throws IOException {
    generated(CLAMP, "speed");
    edit(
        root -> {
          String file = Path.of(root.path("basis").path("file").asText()).getFileName().toString();
          String below = folder.toAbsolutePath().resolve("results").toString();
          ((ObjectNode) root.path("basis")).put("file", "../" + file).put("folder", below);
          ((ObjectNode) root.path("claims").path(0)).put("at", "../" + file);
        });
    Files.createDirectories(folder.resolve("results"));
    assertThat(certify()).as(said()).isZero();
    assertThat(out.toString()).endsWith("1 of 1 certificate confirmed\n");
    edit(root -> ((ObjectNode) root.path("claims").path(0)).put("at", "../other.c"));
    assertThat(certify()).as(said()).isEqualTo(2);
    assertThat(out.toString()).contains("refused: the source has no target");
  }

  @Test
  void whatWasProvedIsConfirmedByEitherSolverAndExported() throws IOException {
    generated(CLAMP, "speed");
    assertThat(certify()).as(said()).isZero();
    assertThat(out.toString())
        .contains(
            "confirmed by z3",
            "`result > 100` true",
            "certificates assume:\n  no undefined behaviour")
        .endsWith("1 of 1 certificate confirmed\n");
    Path exported = folder.resolve("questions");
    assertThat(certify("--solver", "bitwuzla", "--export", exported.toString())).isZero();
    assertThat(out.toString()).contains("confirmed by bitwuzla");
    try (Stream<Path> files = Files.walk(exported)) {
      List<Path> scripts = files.filter(file -> file.toString().endsWith(".smt2")).toList();
      assertThat(scripts).isNotEmpty();
      assertThat(Files.readString(scripts.getFirst()))
          .startsWith("(set-logic QF_BV)\n")
          .endsWith("(check-sat)\n");
      for (Path script : scripts) {
        String name = script.getFileName().toString().replace(".smt2", "");
        assertThat(
                DratCheck.refutes(
                    script.resolveSibling(name + ".cnf"), script.resolveSibling(name + ".drat")))
            .as(name)
            .isTrue();
      }
    }
  }

  @Test
  @InTier(Tier.ALL)
  void aProgramMayAnswerInsteadAndIsTakenAtItsWord() throws IOException {
    generated(CLAMP, "speed");
    Path solver = folder.resolve("solver");
    for (String answer : List.of("unsat", "sat", "unknown", "sat\nunsat", "")) {
      Files.writeString(solver, "#!/bin/sh\ntest -s \"$1\" && printf '%s\\n' '" + answer + "'\n");
      assertThat(solver.toFile().setExecutable(true)).isTrue();
      assertThat(certify("--solver", solver.toString())).isEqualTo(answer.equals("unsat") ? 0 : 1);
    }
    assertThat(certify("--solver", "/no/such/solver")).isEqualTo(2);
    assertThat(errors.toString()).contains("[solver-not-started]");
  }

  @Test
  void aClaimAboutATargetThatIsReachedIsNotConfirmed() throws IOException {
    generated(CLAMP, "speed");
    edit(
        root -> {
          ObjectNode claim = (ObjectNode) root.get("claims").get(0);
          claim.put("outcome", "false");
          claim.put("target", claim.get("target").asText().replace("true", "false"));
        });
    assertThat(certify()).isEqualTo(1);
    assertThat(out.toString()).contains("not confirmed", "0 of 1 certificate confirmed");
  }

  @Test
  void aCertificateOfAnotherFunctionIsRefused() throws IOException {
    String text = "int g(int x) { return x; } " + CLAMP;
    generated(text, "speed");
    // It never comes to what is claimed, whoever claims it.
    edit(root -> root.put("function", "g"));
    assertThat(certify()).isEqualTo(2);
    assertThat(out.toString())
        .contains("refused: it is for 'g', but the results in its folder are for 'speed'");
  }

  @Test
  void aClaimThatTheSourceDoesNotGiveIsRefused() throws IOException {
    generated(CLAMP, "speed");
    edit(root -> ((ObjectNode) root.get("claims").get(0)).put("text", "result > 1000"));
    assertThat(certify()).isEqualTo(2);
    assertThat(out.toString()).contains("refused: the source has no target");
  }

  @Test
  void aCertificateOfAnotherSourceIsRefused() throws IOException {
    generated(CLAMP, "speed");
    Files.writeString(folder.resolve("unit.c"), CLAMP.replace("0, 100);", "0, 101);"));
    assertThat(certify()).isEqualTo(2);
    assertThat(out.toString()).contains("refused: the source, its headers or the flags");
  }

  @Test
  @InTier(Tier.ALL)
  void claimsOfAnEarlierSourceUnderTheBasisOfALaterOneAreNotConfirmed() throws IOException {
    String text = CLAMP.replace("return result;", "return result < 0 ? -2 : result;");
    generated(text, "speed");
    assertThat(certify()).as(said()).isZero();
    JsonNode before = new ObjectMapper().readTree(certificate().toFile()).get("claims");
    assertThat(before).hasSize(2);
    generated(text.replace("0, 100);", "0, 101);"), "speed");
    assertThat(certify()).as(said()).isZero();
    edit(root -> root.set("claims", before));
    assertThat(certify()).isEqualTo(1);
    assertThat(out.toString())
        .contains(
            "`result > 100` true\n    the checker found an input that may reach it",
            "(1 claim of it confirmed)");
  }

  @Test
  void otherFlagsAreAnotherProgram() throws IOException {
    generated(CLAMP, "speed");
    edit(root -> ((ObjectNode) root.get("basis")).put("wrap", true));
    assertThat(certify()).isEqualTo(2);
    edit(
        root -> {
          ((ObjectNode) root.get("basis")).put("wrap", false);
          ((ArrayNode) root.get("basis").get("flags")).add("-DX");
        });
    assertThat(certify()).isEqualTo(2);
  }

  @Test
  void rangesThatTheAssumptionsDontNameAreRefused() throws IOException {
    String text = "int f(int x) { if (x > 5) return 1; return 0; }";
    generated(text, "f", "--range", "x=0..3");
    assertThat(certify()).as(said()).isZero();
    assertThat(out.toString()).contains("\n  range of x: 0..3 (fixed by the user)");
    edit(root -> ((ArrayNode) root.get("assumptions")).removeAll());
    assertThat(certify()).isEqualTo(2);
    assertThat(out.toString()).contains("refused: it omits an assumption of its recorded options");
  }

  @Test
  @InTier(Tier.ALL)
  void assumptionsAreThoseOfTheSourceNoLessAndNoMore() throws IOException {
    String text =
        """
        #include <ctype.h>
        #include <string.h>
        int f(short *p, int *q)
        {
            int before = *q;
            *p = 1;
            if (before != *q) return 2;
            return strcmp("a", "c") + toupper(before & 127);
        }
        """;
    generated(text, "f", "--strategy", "bounded");
    assertThat(certify()).as(said()).isZero();
    String whole = Files.readString(certificate());
    int count = new ObjectMapper().readTree(whole).get("assumptions").size();
    assertThat(count).isGreaterThanOrEqualTo(4);
    for (int i = 0; i < count; i++) {
      int at = i;
      Files.writeString(certificate(), whole);
      String[] kind = new String[1];
      edit(
          root -> {
            ArrayNode assumptions = (ArrayNode) root.get("assumptions");
            kind[0] =
                assumptions.remove(at).get("kind").textValue().toLowerCase().replace('_', ' ');
          });
      assertThat(certify()).as(kind[0]).isEqualTo(2);
      assertThat(out.toString())
          .contains("refused: it omits an assumption that proofs for this source need", kind[0]);
    }
    Files.writeString(certificate(), whole);
    edit(
        root ->
            ((ArrayNode) root.get("assumptions"))
                .addObject()
                .put("kind", "CAPACITY")
                .put("subject", "p")
                .put("detail", "at most 1 element")
                .put("fixedByUser", false));
    assertThat(certify()).isEqualTo(2);
    assertThat(out.toString())
        .contains("refused: it makes an assumption that the source does not need: capacity");
  }

  @Test
  void whatOnlyARangeExcludesIsNotConfirmedWithoutIt() throws IOException {
    generated("int f(int x) { if (x > 5) return 1; return 0; }", "f", "--range", "x=0..3");
    edit(
        root -> {
          ((ObjectNode) root.get("basis").get("ranges")).removeAll();
          ArrayNode assumptions = (ArrayNode) root.get("assumptions");
          for (int i = assumptions.size() - 1; i >= 0; i--) {
            if (assumptions.get(i).get("fixedByUser").booleanValue()) {
              assumptions.remove(i);
            }
          }
        });
    assertThat(certify()).isEqualTo(1);
    assertThat(out.toString()).contains("not confirmed");
  }

  @Test
  void aRangeIsShownAsItIsAssumed() throws IOException {
    generated("int f(int x) { if (x > 5) return 1; return 0; }", "f", "--range", "x=0..3");
    edit(
        root -> {
          for (JsonNode assumption : root.get("assumptions")) {
            if (assumption.get("fixedByUser").booleanValue()) {
              ((ObjectNode) assumption).put("detail", "0..300");
            }
          }
        });
    assertThat(certify()).isEqualTo(2);
    assertThat(out.toString())
        .contains("its assumptions do not match its recorded options: range of x");
  }

  @Test
  void equalPointersAreAssumedAgain() throws IOException {
    String text = "int f(int *p, int *q) { *p = 1; *q = 2; if (*p == 1) return 1; return 0; }";
    generated(text, "f", "--alias", "p=q");
    assertThat(certify()).as(out + "" + errors).isZero();
    assertThat(out.toString()).contains("\n  sharing of p: is the same pointer as q");
    edit(
        root -> {
          ((ObjectNode) root.get("basis")).remove("aliases");
          ArrayNode assumptions = (ArrayNode) root.get("assumptions");
          for (int i = assumptions.size() - 1; i >= 0; i--) {
            if (assumptions.get(i).get("fixedByUser").booleanValue()) {
              assumptions.remove(i);
            }
          }
        });
    assertThat(certify()).as("without them").isEqualTo(1);
    assertThat(out.toString()).contains("the checker found an input that may reach it");
  }

  @Test
  void pointersThatMayShareAreNoAssumption() throws IOException {
    String text = "int f(int *p, int *q) { *p = 1; *q = 2; if (*p == 3) return 1; return 0; }";
    generated(text, "f", "--alias", "p,q");
    assertThat(certify()).as(out + "" + errors).isZero();
    edit(
        root -> {
          ObjectNode claim = (ObjectNode) root.get("claims").get(0);
          claim.put("outcome", "false");
          claim.put("target", claim.get("target").asText().replace("true", "false"));
        });
    assertThat(certify()).isEqualTo(1);
  }

  @Test
  void nothingIsConfirmedAboutNoInputs() throws IOException {
    String text =
        """
        int meant(int x) { return x > 3; }
        int f(int x) { if (x > 5) return 1; return 0; }
        """;
    generated(text, "f", "--precondition", "meant", "--range", "x=-9..5");
    assertThat(certify()).as(out + "" + errors).isZero();
    edit(
        root -> {
          ArrayNode range = (ArrayNode) root.get("basis").get("ranges").get("x");
          range.set(1, "3");
          for (JsonNode assumption : root.get("assumptions")) {
            if (assumption.get("kind").textValue().equals("RANGE")) {
              ((ObjectNode) assumption).put("detail", "-9..3");
            }
          }
        });
    assertThat(certify()).isEqualTo(1);
    assertThat(out.toString()).contains("no input satisfies the given options");
  }

  @Test
  void preconditionsAreAssumedAgain() throws IOException {
    String text =
        """
        int meant(const int *p, int n)
        {
            return p != 0 && n >= 0 && n < 8 && p[0] <= 10;
        }
        int f(const int *p, int n)
        {
            if (n > 7) return 1;
            if (*p > 10) return 2;
            return 0;
        }
        """;
    generated(text, "f", "--precondition", "meant");
    assertThat(certify()).as(said()).isZero();
    assertThat(out.toString()).contains("\n  precondition: meant does not return 0");
  }

  @Test
  @InTier(Tier.ALL)
  void loopsWithoutABoundAreConfirmedByInvariants() throws IOException {
    String text =
        """
        int f(const int *a, int n)
        {
            int sum = 0;
            for (int i = 0; i < n; i++) {
                sum += a[i] & 15;
                if (sum > 1000) sum = 1000;
                if (sum < 0) return -1;
            }
            if (sum > 1000) return -2;
            return sum;
        }
        """;
    generated(text, "f", "--strategy", "bounded");
    assertThat(certify()).as(said()).isZero();
    edit(root -> ((ObjectNode) root.get("unrolling")).putArray("loopFacts"));
    assertThat(certify()).as("without any, the checker finds them by itself").isZero();
    edit(
        root -> {
          ((ObjectNode) root.get("unrolling"))
              .putArray("loopFacts")
              .add("f#0: %2 <s %3")
              .add("f#0: %2 <=s 0")
              .add("f#0: %3 <=s 0");
          for (JsonNode claim : root.get("claims")) {
            String id = claim.get("target").asText();
            ((ObjectNode) claim).put("target", id.replace("true", "false")).put("outcome", "false");
          }
        });
    assertThat(certify()).as("false claims, with invariants that do not hold").isEqualTo(1);
    assertThat(out.toString()).doesNotContain("of it confirmed");
  }

  @Test
  void infeasibleTargetsWithoutACertificateAreNamed() throws IOException {
    generated(CLAMP, "speed");
    Files.delete(certificate());
    assertThat(certify()).isEqualTo(1);
    assertThat(out.toString()).contains("is marked infeasible, but no certificate");
  }

  @Test
  void aVerdictForTheCallsOfOneFunctionNeedsItsCertificate() throws IOException {
    String text =
        """
        static int large(int x) { if (x > 5) return 1; return 0; }
        int f(void) { return large(1); }
        int g(int x) { return large(x); }
        """;
    generated(text, "f");
    assertThat(notCovered(result("f"))).containsExactly("x > 5 true infeasible");
    assertThat(certify()).as(said()).isZero();

    Path file = results().resolve("modules/unit/result.json");
    String stored = Files.readString(file);
    assertThat(stored).contains("only calls of f");
    for (String other : List.of("only calls of g", "all calls")) {
      Files.writeString(file, stored.replace("only calls of f", other));
      assertThat(certify()).as(other).isOne();
      assertThat(said()).contains("is marked infeasible, but no certificate");
    }

    Files.writeString(file, stored);
    Files.delete(certificate());
    assertThat(certify()).as(said()).isOne();
    assertThat(said()).contains("is marked infeasible, but no certificate");
  }

  @Test
  void whatIsNoCertificateIsRefused() throws IOException {
    generated(CLAMP, "speed");
    edit(root -> root.remove("basis"));
    assertThat(certify()).isEqualTo(2);
    String whole = Files.readString(certificate());
    for (String[] damage :
        new String[][] {
          {whole, "{", "it is not valid JSON at line 1"},
          {"\"format\":3", "\"format\":4", "its format is 4, this version reads 3"},
          {"\"claims\"", "\"claim\"", "the member 'claims' is missing"},
          {"\"line\":", "\"line\":\"x\",\"other\":", "'line' is not an integer"},
          {"NO_UNDEFINED_BEHAVIOUR", "MAGIC", "it contains an invalid value"}
        }) {
      assertThat(whole).contains(damage[0]);
      Files.writeString(certificate(), whole.replace(damage[0], damage[1]));
      assertThat(certify()).isEqualTo(2);
      assertThat(out.toString())
          .contains("refused: this is not a Farkas certificate: " + damage[2]);
    }
  }

  @Test
  void aFolderWithoutResultsIsNamed() {
    assertThat(farkas("certify", folder.toString())).isEqualTo(2);
    assertThat(errors.toString()).contains("[results-missing]");
  }

  @Test
  @InTier(Tier.ALL)
  void lackOfTimeConfirmsNothing() throws IOException {
    generated(CLAMP, "speed");
    edit(CertifyFixture::turn);
    for (String timeout : List.of("1ms", "5ms", "11ms", "40ms")) {
      assertThat(certify("--timeout", timeout)).as(said()).isOne();
      assertThat(said()).contains("not confirmed").doesNotContain("confirmed by");
    }
  }

  @Test
  void questionsWithoutADratProofAreCounted() throws IOException {
    generated("int f(float x) { if (x * x < 0) return 1; return 0; }", "f");
    assertThat(certify("--solver", "bitwuzla", "--export", folder.resolve("q").toString()))
        .isZero();
    assertThat(said()).contains("1 of 1 exported queries have no DRAT proof");
  }
}
