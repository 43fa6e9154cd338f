package org.farkas.certificate.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.farkas.base.DiagnosticException;
import org.farkas.base.SourceSpan;
import org.farkas.certificate.Certificate;
import org.farkas.certificate.CertificateBasis;
import org.farkas.certificate.ExplorationTree;
import org.farkas.certificate.ExplorationTreeBuilder;
import org.farkas.certificate.StateVariable;
import org.farkas.ir.CodePoint;
import org.farkas.model.Assumption;
import org.farkas.model.Decision;
import org.farkas.model.RunEnd;
import org.farkas.source.FurtherArguments;
import org.farkas.source.cpp.CppOptions;
import org.farkas.testcase.ShapeOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CertificateJsonTest {
  private static final SourceSpan WHERE = new SourceSpan("größe.c", 3, 7);

  private static final CertificateBasis BASIS =
      new CertificateBasis(
          "1.0",
          "0123abc",
          "größe.c",
          "/home/someone",
          List.of("other.c"),
          List.of("-DN=3", "-I", "include"),
          true,
          "mcdc",
          Set.of(Decision.Kind.VALUE),
          "static",
          new ShapeOptions(
              Map.of("x", new ShapeOptions.Range("0", "9.5")),
              Map.of("p", 4L),
              Map.of("s", 7L),
              Set.of("b"),
              Set.of("p"),
              false),
          Optional.of("meant"),
          FurtherArguments.of("log", List.of("int", "const char *")),
          3,
          true,
          Set.of("f"),
          CppOptions.DEFAULT);

  private static Certificate certificate() {
    ExplorationTreeBuilder<String> tree = new ExplorationTreeBuilder<>();
    int root = tree.root(List.of());
    tree.set(root, new ExplorationTree.Forked(WHERE));
    tree.set(tree.child(root, List.of("t3")), new ExplorationTree.Refuted(List.of(0, 1)));
    tree.set(
        tree.child(root, List.of("t4", "t5")),
        new ExplorationTree.Ended(RunEnd.Kind.EXITED, WHERE));
    tree.set(
        tree.child(root, List.of("t6")),
        new ExplorationTree.Undefined("division by \"zero\"", WHERE));
    tree.set(
        tree.child(root, List.of("t7")),
        new ExplorationTree.Irrelevant(List.of("main:3", "f:1"), WHERE));
    return new Certificate(
        "exhaustion-1",
        "größe.c",
        "f",
        List.of(new Certificate.Claim("c0.true", WHERE, "x > 10", "true")),
        new Certificate.Exhaustion(List.of("t3 = (slt x 10)", "t4 = (not t3)"), tree.build()),
        List.of(new Assumption(Assumption.Kind.RANGE, "x", "0..9", true)));
  }

  @Test
  void whatItRestsOnIsReadAsItWasWritten() {
    String text = CertificateJson.write(certificate(), BASIS);
    assertThat(CertificateReader.readBasis(text)).isEqualTo(BASIS);
    assertThatThrownBy(() -> CertificateReader.readBasis(text.replace("basis", "other")))
        .hasMessageContainingAll("not a Farkas certificate", "basis");
  }

  @Test
  void aCertificateIsReadAsItWasWritten() {
    assertThat(CertificateReader.read(CertificateJson.write(certificate(), BASIS)))
        .isEqualTo(certificate());
  }

  @Test
  void aCertificateOfAnUnrolledFormulaIsReadAsItWasWritten() {
    Certificate unrolled =
        new Certificate(
            "unrolling-1",
            "größe.c",
            "f",
            List.of(new Certificate.Claim("c0.true", WHERE, "x > 10", "true")),
            new Certificate.Unrolling(8, List.of("f#0: %4 >=s 0")),
            List.of());
    String text = CertificateJson.write(unrolled, BASIS);
    assertThat(CertificateReader.read(text)).isEqualTo(unrolled);
    assertThat(text).contains("\"unrolling\"").doesNotContain("\"exhaustion\"");
  }

  @Test
  void aCertificateOfAnInductionIsReadAsItWasWritten() {
    Certificate induction =
        new Certificate(
            "k-induction-1",
            "größe.c",
            "f",
            List.of(new Certificate.Claim("c0.true", WHERE, "x > 10", "true")),
            new Certificate.KInduction(
                3,
                4,
                List.of(new Certificate.Havoc("f#0", WHERE, List.of("%4 i"), List.of("table"))),
                List.of("f#0: %4 >=s 0")),
            List.of());
    String text = CertificateJson.write(induction, BASIS);
    assertThat(CertificateReader.read(text)).isEqualTo(induction);
    assertThat(text).contains("\"kInduction\"").doesNotContain("\"unrolling\"");
  }

  @Test
  void anInvariantIsReadAsItWasWritten() {
    Certificate refined =
        new Certificate(
            "refinement-1",
            "größe.c",
            "f",
            List.of(new Certificate.Claim("c0.true", WHERE, "x > 10", "true")),
            new Certificate.Invariant(
                Certificate.Method.REFINEMENT,
                new LinkedHashMap<>(
                    Map.of(
                        "i",
                        new StateVariable.Register(List.of(new CodePoint("main", 3, 1)), 1),
                        "g",
                        new StateVariable.Address("g"),
                        "c",
                        new StateVariable.Condition(List.of(), 4),
                        "own",
                        new StateVariable.Cell(new StateVariable.Address("g"), "g"),
                        "any",
                        new StateVariable.Cell(
                            new StateVariable.Typed(StateVariable.Unnamed.INPUTS, 2), "i"))),
                List.of("(declare i 32)"),
                List.of(
                    new Certificate.Fact(
                        List.of(new CodePoint("main", 3, 1), new CodePoint("f", 1, 0)),
                        "(= i #x1)"))),
            List.of());
    String text = CertificateJson.write(refined, BASIS);
    assertThat(CertificateReader.read(text)).isEqualTo(refined);
    assertThat(text).contains("\"refinement\"").doesNotContain("\"unrolling\"");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "{", "[]", "{}", "{\"format\":2}", "{\"format\":1,\"exhaustion\":{}}"})
  void whatIsNoCertificateGetsOneClearMessage(String text) {
    assertThatThrownBy(() -> CertificateReader.read(text))
        .isInstanceOf(DiagnosticException.class)
        .hasMessageContaining("not a Farkas certificate");
  }

  @Test
  void aTreeThatIsNotClosedIsNoCertificate() {
    String open = CertificateJson.write(certificate(), BASIS).replace("\"refuted\"", "\"forked\"");
    assertThatThrownBy(() -> CertificateReader.read(open)).isInstanceOf(DiagnosticException.class);
  }
}
