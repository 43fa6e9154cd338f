package org.farkas.cli.committed;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** Justifications count for a requirement, and are marked when their function changes. */
@InTier(Tier.ALL)
@WithoutLibrarySearch
class JustificationReviewTest extends ProjectFixture {
  /** Only tests that fault reach the divisions. */
  private static final String SOURCE =
      """
      int one(int a) {
        if (a > 5) {
          a -= 6;
          // farkas: justify: never six
          if (a == 0) return 2 / a;
        }
        return 0;
      }
      int two(int a) { if (a == 0) return 3 / a; return 0; }
      """;

  private List<String> toReview() throws IOException {
    return project()
        .get("justifications")
        .valueStream()
        .filter(each -> each.get("needsReview").asBoolean())
        .map(each -> each.get("subject").asText())
        .toList();
  }

  private String hash(int justification) throws IOException {
    return project().get("justifications").get(justification).get("hash").asText();
  }

  @Test
  void aMarkStaysUntilTheHashIsUpdated() throws IOException {
    file("a.c", SOURCE);
    file(
        "farkas.yaml",
        """
        budget: 100ms
        require: {mcdc: 100}
        justify:
          - function: two
            reason: never zero
        """);
    assertThat(run()).as(said()).isZero();
    assertThat(out.toString())
        .contains(
            "a.c:4: one: add `reviewed=%s`".formatted(hash(0)),
            "farkas.yaml:4: two: add `reviewed: ");
    edit("a.c", "int one(int a) {", "/* New. */\nint\none(int a)\n{");
    run();
    assertThat(toReview()).isEmpty();

    edit("a.c", "return 2", "return 4");
    edit("a.c", "return 3", "return 5");
    run();
    assertThat(run("--format=html")).as(said()).isZero();
    assertThat(toReview()).containsExactly("one", "two");
    assertThat(out.toString()).contains("Justifications to review");
    assertThat(output().resolve("report/index.html"))
        .content()
        .contains(
            "a.c:7: this justification needs a review",
            "[needs review: the code has changed] never zero");

    edit("a.c", "justify:", "justify reviewed=%s:".formatted(hash(0)));
    edit("farkas.yaml", "reason:", "reviewed: %s\n    reason:".formatted(hash(1)));
    run();
    assertThat(out.toString()).doesNotContain("Justifications");

    assertThat(output().resolve("justifications.json")).content().doesNotContain(hash(0));
    Files.delete(output().resolve("justifications.json"));
    edit("a.c", "return 5", "return 6");
    run();
    assertThat(toReview()).containsExactly("two");
  }

  @Test
  void aCommentCountsOnlyForItsLineAndOutcome() throws IOException {
    Path source = file("a.c", SOURCE.replace("justify:", "justify false:"));
    file("farkas.yaml", "budget: 100ms\n");
    assertThat(run(source, "--function=one", "--require=branch=100")).as(said()).isEqualTo(1);
    edit("a.c", "2 / a;", "2 / a; // farkas: justify true: the same");
    assertThat(run(source, "--function=one", "--require=branch=100")).as(said()).isZero();
    edit("a.c", "  return 0;\n", "  return 0; // farkas: justify: nothing here\n");
    assertThat(run("--require=branch=100")).as(said()).isEqualTo(1);
    assertThat(errors.toString())
        .contains("a.c:7: warning: the justification for line 7 matches no open target");
  }

  @Test
  void aCommentCountsWhenExistingTestsAreMeasured() throws IOException {
    file("a.c", "int sign(int a) {\n  if (a < 0) return -1;\n  return 1;\n}\n");
    file("tests/main.c", "int sign(int);\nint main(void) { return sign(1) != 1; }\n");
    List<String> measure =
        List.of(
            "measure",
            root().toString(),
            "--out=" + output(),
            "--run=cc a.c tests/main.c -o t && ./t",
            "--require=mcdc=100");
    assertThat(farkas(measure)).as(said()).isEqualTo(1);
    edit("a.c", "return -1;", "return -1; /* farkas: justify true: never negative */");
    assertThat(farkas(measure)).as(said()).isZero();
  }

  @Test
  void aCommentCountsInJava() throws IOException {
    file(
        "src/Gate.java",
        """
        public class Gate {
          public static int open() {
            // farkas: justify: needs the property
            if (Boolean.getBoolean("gate.open")) return 1;
            return 0;
          }
        }
        """);
    assertThat(run("--require=branch=100", "--budget=300ms")).as(said()).isZero();
    edit("src/Gate.java", "return 1;", "return 2;");
    edit("src/Gate.java", "public class", "\n\npublic class");
    assertThat(run("--require=branch=100", "--budget=300ms")).as(said()).isZero();
    assertThat(toReview()).containsExactly("Gate.open()");
    assertThat(
            run(
                root().resolve("src/Gate.java"),
                "--require=branch=100",
                "--budget=300ms",
                "--force"))
        .as(said())
        .isZero();
  }
}
