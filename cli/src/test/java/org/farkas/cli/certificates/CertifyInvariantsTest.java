package org.farkas.cli.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.farkas.cli.fixtures.CertifyFixture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Certificates with invariants of loops, from the command line. */
class CertifyInvariantsTest extends CertifyFixture {
  private static final String QUEUE =
      """
      struct queue { unsigned used; };
      static void offer(struct queue *q) { if (q->used != 500) q->used++; }
      int run(const char *events)
      {
          struct queue q = {0};
          for (; *events; events++) offer(&q);
          return q.used > 500 ? -1 : 0;
      }
      """;

  @BeforeEach
  void generateCertificate() throws IOException {
    assertThat(
            generate(QUEUE, "--function", "run", "--scope", "function", "--strategy", "invariants"))
        .as(said())
        .isZero();
  }

  @Test
  void theReportSaysTheArgumentAndBothPercentages() {
    assertThat(said())
        .contains("by loop invariants", "80.0 % of all targets, 100.0 % of the feasible ones");
  }

  @Test
  void theQuestionsAreExportedByTheirKinds() throws IOException {
    Path export = results().resolveSibling("questions");
    assertThat(certify("--export", export.toString())).as(said()).isZero();
    try (Stream<Path> files = Files.walk(export)) {
      assertThat(files.map(file -> file.getFileName().toString()))
          .anyMatch(name -> name.matches(".*consecution.*\\.smt2"))
          .anyMatch(name -> name.matches(".*consecution.*\\.drat"));
    }
  }

  @Test
  void anEditOfTheInvariantIsRefused() throws IOException {
    editCarelessly(root -> root.withArray("/invariants/facts").removeAll());
    assertThat(certify()).isEqualTo(2);
    assertThat(said()).contains("refused: it was edited");
  }

  @Test
  void anotherLayoutOfTheFileIsNoEdit() throws IOException {
    editCarelessly(_ -> {});
    assertThat(certify()).as(said()).isZero();
  }

  @Test
  void aForgedInvariantProvesNoFalseClaim() throws IOException {
    edit(
        root -> {
          turn(root);
          root.withArray("/invariants/facts")
              .forEach(fact -> ((ObjectNode) fact).put("holds", "#b0"));
        });
    assertThat(certify()).isEqualTo(1);
    assertThat(said()).contains("its invariant is not preserved on the paths from run:0:0");
  }

  @Test
  void variablesThatTheSourceDoesNotHaveAreNamed() throws IOException {
    edit(
        root -> {
          turn(root);
          root.findParents("register")
              .forEach(variable -> ((ObjectNode) variable).put("register", 9_999));
        });
    assertThat(certify()).isEqualTo(1);
    assertThat(said()).contains("its invariant does not match the source");
  }

  @Test
  void whatZ3HelpedToFindNeedsASecondSolver() throws IOException {
    edit(root -> root.withObject("/basis").put("foundWithZ3", true));
    assertThat(certify()).as(said()).isZero();
    assertThat(said()).contains("confirmed by z3 and bitwuzla");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-fplugin=./evil.so",
        "-fpass-plugin=evil",
        "-Xclang -load",
        "@flags",
        "-I @flags",
        "-D@flags",
        "--config=./evil",
        "-Wp,-MD,out",
        "-mllvm -load",
        "-B."
      })
  void flagsThatMayRunOrWriteSomethingDoNotReachClang(String flags) throws IOException {
    edit(root -> Stream.of(flags.split(" ")).forEach(root.withArray("/basis/flags")::add));
    assertThat(certify()).isEqualTo(2);
    assertThat(said()).contains("--trust-flags");
  }

  @Test
  void aNameThatLeavesTheFolderIsRefused() throws IOException {
    edit(root -> root.put("id", "../../elsewhere"));
    assertThat(certify()).isEqualTo(2);
    assertThat(said()).contains("not a plain name");
  }

  @Test
  void resultsThatHideAnAssumptionAreNotBorneOut() throws IOException {
    Path result = results().resolve("modules/unit/result.json");
    Files.writeString(
        result, Files.readString(result).replace("no undefined behaviour", "nothing"));
    assertThat(certify()).isEqualTo(1);
    assertThat(said()).contains("no certificate matches its assumptions");
  }

  @Test
  void anInvariantIsSearchedForWhereTheArgumentIsNotEnough() throws IOException {
    edit(
        root -> {
          root.remove("invariants");
          root.putObject("unrolling").put("iterations", 1).putArray("loopFacts");
        });
    assertThat(certify()).as(said()).isZero();
  }
}
