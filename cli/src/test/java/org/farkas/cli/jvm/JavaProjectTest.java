package org.farkas.cli.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.farkas.cli.fixtures.JavaFixture;
import org.farkas.replay.store.StoredJson;
import org.farkas.report.json.JsonSchema;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** Project runs, {@code list} and {@code replay} for Java. */
class JavaProjectTest extends JavaFixture {
  private static final String SIGN =
      "package m;\npublic class Sign { public static int of(int a) { return a < 0 ? -1 : 1; } }\n";

  private JsonNode project() throws IOException {
    JsonNode project = StoredJson.mapper().readTree(results().resolve("project.json").toFile());
    assertThat(JsonSchema.validate(Path.of("../docs/formats/project.schema.json"), project))
        .isEmpty();
    return project;
  }

  @Test
  void anUnchangedClassIsReusedAndChangedBehaviourIsReported() throws IOException {
    Path root = java("m.Sign", SIGN).getParent().getParent();
    java("m.Marker", "package m; public interface Marker {}");
    assertThat(generateFor(root, "--require", "branch=100")).as(said()).isZero();
    assertThat(said()).contains(" methods ").doesNotContain("function", "feasible");
    assertThat(project().get("files"))
        .singleElement()
        .satisfies(each -> assertThat(each.get("file").asText()).isEqualTo("m/Sign.java"));
    String suite = tests("m.Sign", "Test");
    assertThat(Files.readString(results().resolve("m.Sign/subject.json")))
        .doesNotContain(folder.toString());

    assertThat(generateFor(root, "--require=branch=100", "--include=Sign", "--include=Sing"))
        .isZero();
    assertThat(said()).contains("pattern 'Sing' matches nothing").doesNotContain("pattern 'Sign'");
    assertThat(project().at("/files/0/functions/0/reused").asBoolean()).isTrue();

    java("m.Sign", SIGN.replace("-1", "-7"));
    assertThat(generateFor(root, "--require", "branch=100")).isEqualTo(1);
    assertThat(out.toString()).contains("Changed behaviour", "expected: <-1> but was: <-7>");
    assertThat(errors.toString()).contains("exit code 1, because", "changed behaviour", "--accept");
    assertThat(tests("m.Sign", "Test")).isEqualTo(suite);

    assertThat(farkas("replay", results().toString())).isEqualTo(1);
    assertThat(out.toString()).contains("m.Sign: 2 tests run, 1 changed; 1 of 2 targets covered");
  }

  @Test
  @InTier(Tier.ALL)
  void aPassingSuiteOnlyGainsTests() throws IOException {
    Path root = java("m.Sign", SIGN).getParent().getParent();
    assertThat(generateFor(root)).as(said()).isZero();
    String suite = tests("m.Sign", "Test");

    java("m.Sign", SIGN.replace("a < 0 ? -1 : 1", "Integer.signum(a) | 1"));
    assertThat(generateFor(root)).as(said()).isZero();
    assertThat(tests("m.Sign", "Test")).isEqualTo(suite);

    String more = "static int big(int a) { return a > 9 ? 1 : 0; } public static";
    java(
        "m.Sign",
        SIGN.replace("a < 0 ? -1 : 1", "Integer.signum(a) | 1").replace("public static", more));
    assertThat(generateFor(root)).as(said()).isZero();
    assertThat(tests("m.Sign", "Test"))
        .contains("Sign.big(")
        .containsSubsequence(suite.lines().toList());
  }

  @Test
  @InTier(Tier.ALL)
  void theTestsOfARemovedClassAreListedAndNeedAccept() throws IOException {
    Path source = java("m.Sign", SIGN);
    Path root = source.getParent().getParent();
    assertThat(generateFor(root)).as(said()).isZero();
    Files.delete(source);
    java("m.Signum", SIGN.replace("Sign", "Signum").replace(" of(", " from("));

    assertThat(generateFor(root)).as(said()).isOne();
    assertThat(project().get("orphanedTests").findValuesAsText("function"))
        .containsExactly("m.Sign", "m.Sign");
    assertThat(farkas("replay", results().toString())).as(said()).isOne();

    assertThat(generateFor(root, "--accept")).as(said()).isZero();
    assertThat(results().resolve("m.Sign")).doesNotExist();

    Files.writeString(results().resolve("m.Signum/module.json"), "<<<<<<< a\n=======\n>>>>>>> b\n");
    assertThat(generateFor(root)).as(said()).isEqualTo(2);
    assertThat(said()).contains("[merge-conflict]");
  }

  @Test
  void listCountsTheTargetsOfEachMethod() throws IOException {
    assertThat(farkas("list", java("m.Sign", SIGN).toString())).isZero();
    assertThat(out.toString()).containsPattern("Sign.of\\(int\\) +2 +0\n");
  }

  @Test
  void listTakesTheClassPathFromTheConfiguration() throws IOException {
    Path library =
        compiled(17, Map.of("lib/Top.java", "package lib; public class Top { public int n; }"));
    Path source =
        java(
            "m.Over",
            "package m; public class Over { public int of(lib.Top t) { return t.n > 1 ? 1 : 0; }"
                + " }");
    Files.writeString(
        source.resolveSibling("farkas.yaml"),
        "class-path: [../../%s]\n".formatted(library.getFileName()));

    assertThat(farkas("list", source.toString())).as(said()).isZero();
    assertThat(out.toString()).containsPattern("Over.of\\(Top\\) +2 ");
    assertThat(farkas("list", source.toString(), "--config", "none")).isNotZero();
  }

  @Test
  @InTier(Tier.ALL)
  void acceptRewritesTheSuiteAndANewCommentDoesNot() throws IOException {
    Path root = java("m.Sign", SIGN).getParent().getParent();
    generateFor(root);
    String suite = tests("m.Sign", "Test");

    java("m.Sign", "// a comment\n" + SIGN);
    assertThat(generateFor(root)).isZero();
    assertThat(tests("m.Sign", "Test")).isEqualTo(suite);
    assertThat(result("m.Sign").at("/items/0/line").asInt()).isEqualTo(3);

    java("m.Sign", SIGN.replace("-1", "-7"));
    assertThat(generateFor(root, "--accept")).isZero();
    assertThat(tests("m.Sign", "Test")).contains("assertEquals(-7, ");
    assertThat(farkas("replay", results().toString())).isZero();
  }

  @Test
  @InTier(Tier.ALL)
  void mavenBuildsAProjectAndNamesItsDependencies() throws IOException {
    Path root =
        Files.createDirectories(folder.resolve("maven/src/main/java"))
            .resolve("../../..")
            .normalize();
    Files.writeString(
        root.resolve("src/main/java/Names.java"),
        "public class Names { static boolean named(com.fasterxml.jackson.core.Version v) { return"
            + " v.getMajorVersion() == 7; } }");
    Files.writeString(
        root.resolve("pom.xml"),
        Files.readString(Path.of("../examples/bank/pom.xml"))
            .replace(
                "<dependencies>",
                "<dependencies><dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId><version>2.23.0</version></dependency>"));

    assertThat(generateFor(root)).as(said()).isZero();
    assertThat(project().at("/files/0/file").asText()).isEqualTo("src/main/java/Names.java");
    assertThat(tests("Names", "Test")).contains("import com.fasterxml.jackson.core.Version;");
  }
}
