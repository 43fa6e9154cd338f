package org.farkas.cli.diff;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.ToolRun;
import org.farkas.base.json.RecordJson;
import org.farkas.certificate.json.CertificateDigest;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@InTier(Tier.FAST)
@WithoutLibrarySearch
class DiffCommandTest extends DiffFixture {
  private static final String COMMIT =
      "git add -A; git -c user.name=t -c user.email=t@example.invalid commit -qm t; ";
  private static final String TREE = "find . -type f | sort | xargs cksum";

  private String inProject(String command) {
    ToolRun run = shell(project(), command);
    assertThat(run.exitCode()).as(run.output()).isZero();
    return run.output();
  }

  @Test
  void aNewBranchGivesAnExampleWhoseTestFailsOnlyOnTheNewVersion() throws IOException {
    file(
        "postage.c",
        "int postage(unsigned g) { if (g > 500) return 700; «¦if (g >= 300 && g < 320) return 0;»"
            + " return 250; }");
    shell(folder.resolve("old"), "git init -q; " + COMMIT + "mv .git ../new");
    String tree = inProject(TREE);

    assertThat(since("HEAD")).as(said()).isOne();

    assertThat(said()).containsPattern("postage\\(3[01]\\d\\): was 250, now 0");
    assertThat(inProject(TREE)).isEqualTo(tree);
    Path tests = results().resolve("differences/tests");
    assertThat(shell(tests, "make test").output()).contains("not ok");
    inProject("git checkout -q .");
    assertThat(shell(tests, "make clean test").exitCode()).isZero();
    assertThat(since("HEAD")).as(said()).isZero();
    assertThat(verdicts()).isEmpty();
  }

  @Test
  void theTestOfAnAddedCallFailsOnTheOldVersion() throws IOException {
    file("bell.c", "void ring(void); void check(int a) { if (a «>¦>=» 5) ring(); }");

    assertThat(diff("--budget=1s")).as(said()).isOne();

    Path tests = results().resolve("differences/tests");
    assertThat(shell(tests, "make test").exitCode()).isZero();
    inProject("cp ../old/bell.c .");
    assertThat(shell(tests, "make clean test").output()).contains("not ok");
  }

  @Test
  @InTier(Tier.ALL)
  void aLongLoopOverResultsOfMathDoesNotHoldUpTheSearch() throws IOException {
    file(
        "sum.c",
        """
        #include <math.h>
        double sum(double n, double x) {
          double s = exp(x);
          for (double j = 0; j < n; j++) s = s * x + pow(2, s);
          return n == 3 ? «1¦2» : s;
        }
        """);

    assertThat(diff()).as(said()).isOne();

    assertThat(verdicts()).containsEntry("sum", "result");
  }

  @Test
  @InTier(Tier.ALL)
  void aLongTextShowsAMissingCheckOfItsLength() throws IOException {
    file(
        "name.c",
        """
        #include <string.h>
        int first(const char *name) {
          char copy[256];
          «if (strlen(name) >= sizeof copy) return -1;¦»
          return strcpy(copy, name)[0];
        }
        """);

    assertThat(diff()).as(said()).isOne();

    assertThat(verdicts()).containsEntry("first", "new-fault");
    assertThat(
            shell(results().resolve("differences/tests"), "make test CFLAGS=-fsanitize=address")
                .output())
        .contains("stack-buffer-overflow");
  }

  @Test
  @InTier(Tier.ALL)
  void randomSequencesWithoutCallsAreLeftOut() throws IOException {
    file(
        "a.c",
        """
        int over(void) {
          static unsigned «sum¦negated»;
          if («++sum¦-(--negated)» > 100) return 1;
          return 0;
        }
        """);

    assertThat(diff("--budget=3s", "--function=over")).as(said()).isOne();

    assertThat(verdicts()).containsEntry("over", "open");
    assertThat(said()).contains("no difference in ");
  }

  @Test
  void anUnknownRevisionAndAShallowCloneGetOneMessage() throws IOException {
    file("a.c", "int a(void) { return 1; }");
    assertThat(since("HEAD")).isEqualTo(2);
    inProject("git init -q; " + COMMIT + "echo >> a.c; " + COMMIT);
    assertThat(since("mian")).isEqualTo(2);
    assertThat(said()).containsOnlyOnce("[unknown-revision]");
    inProject("git rev-parse HEAD > .git/shallow");
    assertThat(since("HEAD~1")).isEqualTo(2);
    assertThat(said()).containsOnlyOnce("[shallow-clone]");
  }

  @Test
  void aFileThatDoesNotCompileIsAnErrorAndTheOthersAreCompared() throws IOException {
    file("a.c", "int a(void) { return «1 +¦1»; }");
    file("b.c", "int b(int x) { return «x > 0¦0 < x»; }");

    assertThat(diff()).as(said()).isEqualTo(2);

    assertThat(said()).contains("in the old version: " + project().resolve("a.c"));
    assertThat(verdicts()).isEqualTo(Map.of("b", "same"));
  }

  @Test
  void openFunctionsPassOnRequestAndSourceTextStaysText() throws IOException {
    file("```<i>.c", "extern volatile int v; /* </code><script> */ void f(void) { «v; v;¦v;» }");

    assertThat(diff("--budget=100ms")).as(said()).isOne();
    assertThat(diff("--budget=100ms", "--fail-on=different")).as(said()).isZero();

    assertThat(results().resolve("diff.html"))
        .content()
        .contains("&lt;script&gt;")
        .doesNotContain("<script", "<i>");
    assertThat(Files.readAllLines(results().resolve("diff.md")))
        .filteredOn(it -> it.contains("<i>"))
        .isNotEmpty()
        .allMatch(it -> it.startsWith("| open | `f`<br>```` ```<i>.c:1 ```` | "));
    try (InputStream schema = getClass().getResourceAsStream("/schema/sarif-schema-2.1.0.json")) {
      String sarif = Files.readString(results().resolve("diff.sarif"));
      assertThat(sarif).contains("diff/open");
      assertThat(
              SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
                  .getSchema(schema)
                  .validate(sarif, InputFormat.JSON))
          .isEmpty();
    }
  }

  @Test
  void aHeaderReachesCallersInOtherFilesDespiteTheAbsolutePathsOfADatabase() throws IOException {
    file("inc/limit.h", "#define LIMIT «5¦6»\nstatic inline int unused(void) { return LIMIT; }");
    file("a.c", "#include <limit.h>\nint limit(void) { return LIMIT; }");
    file(
        "b.c",
        "int limit(void); int over(int x) { return x > limit(); } int sign(void) { return limit() >"
            + " 0; }\n"
            + "int other(void) { return 0; }");
    file("gone.c", "«int gone(void) { return 0; }¦»");
    file("build/CMakeCache.txt", "«¦#»");
    file(
        "build/compile_commands.json",
        Stream.of("a.c", "b.c")
            .map(
                it ->
                    "{'directory': '%1$s/build', 'file': '%1$s/%2$s', 'command': 'cc -I%1$s/inc -c %1$s/%2$s'}"
                        .formatted(project(), it)
                        .replace('\'', '"'))
            .collect(Collectors.joining(",", "«¦[", "]»")));

    assertThat(diff("--total-budget=5m")).as(said()).isOne();

    assertThat(verdicts())
        .isEqualTo(
            Map.of(
                "LIMIT", "open", "limit", "result", "unused", "result", "over", "result", "sign",
                "same", "gone", "removed"));
    assertThat(farkas("certify", results().toString())).as(said()).isZero();
  }

  @Test
  @InTier(Tier.ALL)
  void eachVersionHasItsOwnFlagsAndGeneratedHeaders() throws IOException {
    file(
        "CMakeLists.txt",
        """
        cmake_minimum_required(VERSION 3.16)
        project(p C)
        set(SIZE «1¦2»)
        configure_file(size.h.in size.h)
        add_library(p a.c b.c)
        target_include_directories(p PRIVATE ${CMAKE_BINARY_DIR})
        set_source_files_properties(b.c PROPERTIES COMPILE_DEFINITIONS MODE=«1¦2»)
        """);
    file("size.h.in", "#define SIZE @SIZE@\n");
    file(
        "a.c",
        "#include <size.h>\n"
            + "int size(void) { return SIZE; } int some(int x) { return x ? SIZE * !!x > 0 : 0; }");
    file("b.c", "int mode(void) { return MODE; }");

    assertThat(diff()).as(said()).isOne();

    assertThat(verdicts()).isEqualTo(Map.of("size", "result", "mode", "result", "some", "same"));
    assertThat(farkas("certify", results().toString())).as(said()).isZero();
  }

  @Test
  void movedCodeAndAHelperOfAnotherFileAreNoDifference() throws IOException {
    String counter = "static unsigned n; unsigned next(void) { return n++; }";
    file("before.c", "«" + counter + "¦»");
    file("after.c", "«¦" + counter + "»");
    file(
        "a.c",
        "int max(int, int); int low(int x) { return «x > 3 ? x : 3¦max(x, 3)»; }\n"
            + "«int odd(int x) { return x & 1; }¦»");
    file("b.c", "«¦int odd(int x) { return x % 2 != 0; }»");
    file("max.c", "int max(int a, int b) { return a > b ? a : b; }");

    assertThat(diff()).as(said()).isZero();

    assertThat(verdicts()).isEqualTo(Map.of("low", "same", "odd", "same"));
    assertThat(report().get("added")).isEmpty();
  }

  @ParameterizedTest
  @InTier(Tier.ALL)
  @ValueSource(
      strings = {
        """
        static int «used¦left = 3»;
        int put(void) { return «used < 3 ? ++used¦left > 0 ? 3 - --left» : 0; }
        int full(void) { return «used == 3¦left <= 1»; }
        """,
        """
        struct q { int «used¦left»; };
        void q_init(struct q *q) { «q->used = 0¦q->left = 3»; }
        int put(struct q *q) { return «q->used < 3 ? ++q->used¦q->left > 0 ? 3 - --q->left» : 0; }
        int full(struct q *q) { return «q->used == 3¦q->left <= 1»; }
        """
      })
  void otherPrivateDataIsComparedThroughCalls(String text) throws IOException {
    file("a.c", text);

    assertThat(diff("--budget=3s")).as(said()).isOne();

    assertThat(verdicts()).as(said()).containsEntry("put", "open").containsEntry("full", "result");
  }

  @Test
  void certifyRejectsEditsAndProvesEachClaimAgain() throws IOException {
    String text =
        "int good(int x) { return «x > 0¦0 < x»; }\nint evil(int x) { return «x > 0¦x >= 0»; }";
    file("a.c", text);
    assertThat(diff("--function=good")).as(said()).isZero();
    assertThat(farkas("certify", results().toString(), "--solver=bitwuzla")).as(said()).isZero();
    file("a.c", text.replace("0 < x", "1 < x"));
    assertThat(farkas("certify", results().toString())).isEqualTo(2);
    file("a.c", text);

    Path certificate = results().resolve(report().at("/functions/0/certificate").asText());
    for (Path each : List.of(certificate, results().resolve("diff.json"))) {
      Files.writeString(each, Files.readString(each).replace("\"good\"", "\"evil\""));
    }
    assertThat(farkas("certify", results().toString())).isEqualTo(2);
    Files.writeString(
        certificate,
        CertificateDigest.sealed(
            ((ObjectNode) RecordJson.tree(certificate))
                .<JsonNode>without("digest")
                .toPrettyString()));

    assertThat(farkas("certify", results().toString())).as(said()).isOne();
    assertThat(said()).contains("the versions may differ");
  }
}
